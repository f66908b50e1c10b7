/**
 * Runs random scenarios by prediction and on real daemons. Every fourth seed takes one of Pacemaker's scheduler inputs,
 * and the others a generated configuration. The comparison ends where the engines have chosen different nodes.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import { defaultVotes, type QuorumVotes, totalVotes } from '../../lib/corosync/votes.js';
import { planCopy } from '../../lib/lab/copy/plan.js';
import { observeScenario } from '../../lib/lab/scenarios/run.js';
import { advance, firstBranch } from '../../lib/scenarios/branches.js';
import { CONFORMANCE, NEEDS_CASES, repository } from '../harness/repository.js';
import { baselineOf } from '../lib/prediction/baseline.js';
import { clusterOf } from '../lib/scenarios/cluster.js';
import { Random } from '../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';
import { compare } from './prediction/harms.js';
import { drawLayout } from './prediction/layouts.js';
import { drawSteps } from './prediction/scenarios.js';

const INPUTS = join(CONFORMANCE ?? '', 'xml');
const MAX_NODES = 5;
const MAX_PRIMITIVES = 40;
const NOW = Date.UTC(2026, 0, 1);
const directory = t.testdir();
const total = { scenarios: 0, inputs: 0, events: 0, missed: 0, falseAlarms: 0, otherNode: 0, skipped: 0 };

// A lab runs the program that starts it, and the executable needs much less CPU time than Node.js.
process.execPath = join(repository(import.meta.dirname), 'dist', 'metronome');

interface Subject {
  readonly name: string;
  readonly cib: Element;
  readonly votes?: QuorumVotes;
}

const EXTRAS = [
  'rsc_ticket granted site: c loss-policy=stop',
  'primitive ping ocf:pacemaker:ping params host_list=gate dampen=0 op monitor interval=10s\nclone pings ping\nlocation online a rule -inf: not_defined pingd or pingd lt 1',
  'primitive flag ocf:pacemaker:attribute params name=ready op monitor interval=10s\nlocation flagged b rule -inf: ready ne 1',
  'property unsafe: stonith-enabled=false',
  'rsc_defaults expiry: failure-timeout=30m',
];

async function generated(random: Random): Promise<Subject> {
  const layout = drawLayout(random);
  const statements = [...layout.statements, ...EXTRAS.filter(() => random.chance(0.2))]
    .join('\n')
    .replace(/^node .*/gm, (line) => `${line} attributes site=${random.pick(['east', 'west'])}`);
  const nodes = Object.entries(layout.votes).map(([name, votes]) => ({ name, votes }));
  const votes = {
    ...defaultVotes([]),
    nodes,
    expected: totalVotes(nodes),
    twoNode: layout.twoNode,
    waitForAll: layout.twoNode,
  };
  const configured = parseXml((await clusterOf(directory, statements, { nodes: 0 })).saved());
  const { cib, stalled } = baselineOf(configured, votes);
  return stalled === undefined ? { name: 'generated', cib: cib.clone(), votes } : generated(random);
}

/** One that is small, that a lab can copy, and that runs something. */
async function upstream(random: Random): Promise<Subject> {
  for (const name of random.shuffle(readdirSync(INPUTS).sort())) {
    try {
      const cib = (await upgradeConfigured(parseXml(readFileSync(join(INPUTS, name), 'utf8')))).root;
      const { cluster, lostState } = await planCopy(cib, NOW);
      if (cluster.nodes.length > MAX_NODES || primitivesOf(cluster).length > MAX_PRIMITIVES || lostState.length > 0)
        continue;
      const { placement, stalled } = baselineOf(cib);
      if (stalled === undefined && [...placement.values()].flat().length > 0) return { name, cib };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
    }
  }
  throw new Error(`${INPUTS} has no usable input`);
}

function keep(name: string, text: string): void {
  const kept = process.env['PREDICTION_CIBS'];
  if (kept === undefined) return;
  mkdirSync(kept, { recursive: true });
  writeFileSync(join(kept, name), text);
}

async function playSeed(t: Test, seed: number): Promise<void> {
  const random = new Random(seed);
  const { name, cib, votes } = await (seed % 4 === 0 ? upstream : generated)(random);
  let branches = [firstBranch(baselineOf(cib, votes))];
  const steps = branches.flatMap((first) => drawSteps(random, first));
  t.comment(`${name}: ${steps.map(({ text }) => text).join('; ')}`);
  keep(`${seed}.xml`, serializePretty(cib));
  const lab = await observeScenario(await planCopy(cib, NOW, votes), { name, line: 1, steps }, { env: process.env });
  keep(`${seed}.json`, JSON.stringify({ votes, steps, ...lab }));
  total.scenarios++;
  if (name !== 'generated') total.inputs++;
  for (const [at, step] of [undefined, ...steps].entries()) {
    const facts = lab.observations[at]?.facts;
    if (!facts && lab.skipped) total.skipped++;
    if (!facts)
      return void t.fail(`the lab did not run ${step?.text}: ${lab.skipped ?? lab.failures[0]?.problem}`, {
        skip: lab.skipped ?? false,
      });
    if (step) branches = branches.flatMap((branch) => advance(branch, step.event));
    if (step) total.events++;
    const results = branches.map((branch) => ({ branch, ...compare(branch.current, facts) }));
    // An expectation must hold for every predicted result, so a harm is missed only if none has it.
    const [missed = [], falseAlarms = []] = (['missed', 'falseAlarms'] as const).map((kind) =>
      results[0]?.[kind].filter((harm) => results.every((each) => each[kind].includes(harm))),
    );
    branches = results.filter(({ predicted, real }) => predicted === real).map(({ branch }) => branch);
    t.ok(missed.length === 0, `${step?.text ?? 'pending actions'}: missed ${missed.join(', ') || 'nothing'}`, {
      diagnostic: false,
    });
    if (missed.length > 0) total.missed++;
    if (falseAlarms.length > 0) total.falseAlarms++;
    if (falseAlarms.length > 0) t.comment(`false alarms: ${falseAlarms.join(', ')}`);
    if (branches.length > 0) continue;
    t.comment(`predicted ${results[0]?.predicted}\nreal      ${results[0]?.real}`);
    total.otherNode++;
    return;
  }
}

t.jobs = Number(process.env['LABS'] ?? 2);
const seeds = Array.from({ length: seedsOr(40) }, (_, at) => FIRST_SEED + at);
const skipOf = (seed: number) => seed % 4 === 0 && !CONFORMANCE && NEEDS_CASES;
await Promise.all(
  seeds.map((seed) =>
    t.test(`SEED=${seed}`, { skip: skipOf(seed), timeout: 0, buffered: true }, (t) => playSeed(t, seed)),
  ),
);
t.comment(JSON.stringify(total));
