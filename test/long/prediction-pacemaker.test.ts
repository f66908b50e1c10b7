/**
 * Draws clusters, asks `mcrm audit` about a failure, causes it on Debian's Pacemaker, and compares the prediction with
 * the agents' records. The failures of a seed add up, so later ones hit a cluster that is already degraded.
 *
 * An idle DC can have actions left for its next recheck, which the prediction plays at once. So the test causes those
 * rechecks before each failure, and after one whose predicted outage has not come yet.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { Consequence } from '../../lib/prediction/audit.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { debianImage } from '../harness/debian/image.js';
import { PACKAGES } from '../harness/debian/pacemaker.js';
import { Random } from '../simulator/random.js';
import { FIRST_SEED } from '../simulator/seeds.js';
import { REMOTE_PACKAGES, type Running, WitnessCluster } from './prediction/cluster.js';
import { drawLayout } from './prediction/layouts.js';
import { prepareReference, Schedulers } from './prediction/schedulers.js';

const FAILURES = Number(process.env['FAILURES'] ?? 20);
const SPLITS = Number(process.env['SPLITS'] ?? 20);
const FAILURES_PER_SEED = 4;
const MAX_RECHECKS = 4;

const total = {
  failures: 0,
  splits: 0,
  doubleRuns: 0,
  outages: 0,
  missed: 0,
  falseAlarms: 0,
  otherNode: 0,
  otherFencing: 0,
  otherRestarts: 0,
  lateOutages: 0,
  skipped: 0,
};

interface Bench {
  readonly cluster: WitnessCluster;
  readonly schedulers: Schedulers;
}

/**
 * Causes rechecks until Pacemaker's own scheduler has no more actions.
 * @returns whether it came to that
 */
async function settle({ cluster, schedulers }: Bench): Promise<boolean> {
  for (let rechecks = 0; ; rechecks++) {
    const unsettled: string[] = [];
    for (const [node = ''] of cluster.sides)
      if (await schedulers.hasActions(await cluster.cibOn(node))) unsettled.push(node);
    if (unsettled.length === 0) return true;
    if (rechecks === MAX_RECHECKS) return false;
    for (const node of unsettled) await cluster.recheck(node);
  }
}

/** The nodes of each service, and of its promoted role. */
function placesOf(running: readonly Running[]): Map<string, string[]> {
  const places = new Map<string, string[]>();
  for (const { service, node, isPromoted } of running) {
    for (const name of isPromoted ? [service, `${service}:Promoted`] : [service])
      places.set(name, [...(places.get(name) ?? []), node]);
  }
  return places;
}

/** Whether the services that run are where the audit said. Of a clone that loses instances it gives only the number. */
function isPlacedAsPredicted(
  { moved, promoted, fewer }: Consequence,
  before: Map<string, string[]>,
  after: Map<string, string[]>,
): boolean {
  const shifts = [...moved, ...promoted.map((shift) => ({ ...shift, resource: `${shift.resource}:Promoted` }))];
  return [...before].every(([name, nodes]) => {
    const real = after.get(name);
    const shrunk = fewer.find(({ resource }) => resource === name);
    if (!real) return true;
    if (shrunk) return shrunk.after === real.length;
    const shift = shifts.find(({ resource }) => resource === name);
    return [...nodes.filter((node) => !shift?.from.includes(node)), ...(shift?.to ?? [])].sort().join() === real.join();
  });
}

function cause(cluster: WitnessCluster, failure: Consequence['failure']): Promise<void> {
  cluster.hosts.fenced.length = 0;
  if (failure.kind === 'node') return cluster.failNode(failure.node);
  if (failure.kind === 'isolation') return cluster.isolate(failure.node);
  return cluster.failService(failure.resource.replace(/:\d+$/, ''), failure.node);
}

/** The services that have lost their last instance, or their primary. */
function outagesSince(before: Map<string, string[]>, cluster: WitnessCluster): string[] {
  const after = placesOf(cluster.running());
  return [...new Set([...before.keys()].filter((name) => !after.has(name)).map((name) => name.replace(/:.*/, '')))];
}

/** @param isSettled Pacemaker has no actions left before the failure */
async function compare(t: Test, bench: Bench, predicted: Consequence, isSettled: boolean): Promise<void> {
  const { cluster, schedulers } = bench;
  const { failure } = predicted;
  const before = placesOf(cluster.running());
  const seen = cluster.log.length;
  const start = { name: 'the CIB before the failure', cib: await cluster.cibOn(cluster.members[0] as string) };
  const startedAt = Date.now();
  await cause(cluster, failure);
  const expected = [...predicted.down, ...predicted.unpromoted];
  // An outage counts even if a recheck ends it.
  const immediate = outagesSince(before, cluster);
  if (expected.some((name) => !immediate.includes(name))) await settle(bench);
  const real = [...new Set([...immediate, ...outagesSince(before, cluster)])];
  const after = placesOf(cluster.running());
  const wrong = [...expected, ...real].filter((name) => expected.includes(name) !== real.includes(name));
  let skip: string | undefined;
  if (wrong.length > 0)
    skip = isSettled
      ? await schedulers.olderDecision([start, ...(await cluster.schedulerInputs(startedAt))], wrong)
      : `Pacemaker still had actions after ${MAX_RECHECKS} rechecks before the failure`;
  const fenced = new Set(cluster.hosts.fenced.map((line) => line.split(' ')[1]));
  const restarted = [...before].flatMap(([name, nodes]) =>
    nodes.some((node) => after.get(name)?.includes(node) && cluster.log.includes(`${node} ${name} Stopped`, seen))
      ? name
      : [],
  );
  const announced = predicted.restarted.map(({ resource }) => resource).filter((name) => before.has(name));
  const twice = failure.kind === 'isolation' ? cluster.doubleRuns(['cache', 'db']) : [];
  const found = {
    failures: failure.kind !== 'isolation',
    splits: failure.kind === 'isolation',
    doubleRuns: twice.length > 0,
    outages: real.length > 0,
    missed: real.some((name) => !expected.includes(name)),
    falseAlarms: expected.some((name) => !real.includes(name)),
    otherNode: !isPlacedAsPredicted(predicted, before, after),
    otherFencing: [...fenced].sort().join() !== predicted.fenced.toSorted().join(),
    otherRestarts: restarted.sort().join() !== announced.sort().join(),
    lateOutages: real.length > immediate.length,
    skipped: skip !== undefined,
  };
  const names = (Object.keys(found) as (keyof typeof total)[]).filter((name) => found[name]);
  for (const name of names) total[name]++;
  t.comment(
    JSON.stringify({ names, predicted, before: [...before], after: [...after], restarted, fenced: [...fenced] }),
  );
  const title = `outages after the failure of ${Object.values(failure).join(' ')}`;
  if (skip === undefined) t.same(expected.sort(), real.sort(), title);
  else t.pass(title, { skip });
  if (failure.kind !== 'isolation') return;
  t.same(
    twice.filter((name) => !predicted.twice.some(({ resource }) => resource === name)),
    [],
    'no double run is missed',
  );
  t.same([...fenced].sort(), predicted.fenced.toSorted(), 'the fenced nodes');
}

/** Isolates a node of a new cluster. A delay decides any race, so that there is one result to compare. */
async function playSplit(t: Test, bench: Bench, seed: number): Promise<void> {
  const { cluster } = bench;
  const random = new Random(seed);
  let layout = drawLayout(random);
  // A remote node would be on one side here, but the prediction lets both reach it.
  while (layout.hasRemote) layout = drawLayout(random);
  const [node = '', ...others] = random.shuffle(Object.keys(layout.votes));
  const delays = random.pick([[node], others]).map((name) => `${name}:20s`);
  const statements = layout.statements.map((line) =>
    line.replace('pcmk_host_list', `pcmk_delay_base="${delays.join(';')}" $&`),
  );
  if (random.chance(0.25)) statements.push('property unsafe: stonith-enabled=false');
  t.comment(JSON.stringify({ ...layout, statements }));
  await cluster.start({ ...layout, statements });
  const isSettled = await settle(bench);
  const all: Consequence[] = JSON.parse(await cluster.sh('mcrm -o json audit nodes')).result;
  await keep(cluster, `${seed}-split`);
  const predicted = all.find(({ failure }) => failure.kind === 'isolation' && failure.node === node) as Consequence;
  await compare(t, bench, predicted, isSettled);
}

async function playSeed(t: Test, bench: Bench, seed: number): Promise<void> {
  const { cluster } = bench;
  const random = new Random(seed);
  const layout = drawLayout(random);
  t.comment(JSON.stringify(layout));
  await cluster.start(layout);
  for (let step = 0; step < FAILURES_PER_SEED && total.failures < FAILURES && cluster.members.length > 0; step++) {
    const isSettled = await settle(bench);
    const all: Consequence[] = JSON.parse(await cluster.sh('mcrm -o json audit')).result;
    const kind = random.chance(0.45) && cluster.members.length > 1 ? 'node' : 'resource';
    const choices = all.filter(
      ({ failure }) => failure.kind === kind && !('resource' in failure && failure.resource.startsWith('power')),
    );
    if (choices.length === 0) return;
    const predicted = random.pick(choices);
    await keep(cluster, `${seed}-${step}-before`);
    await compare(t, bench, predicted, isSettled);
    await keep(cluster, `${seed}-${step}-after`);
    if (predicted.unfenced.length > 0 || predicted.losesQuorum) return;
  }
}

async function keep(cluster: WitnessCluster, name: string): Promise<void> {
  const directory = process.env['PREDICTION_CIBS'];
  if (directory === undefined) return;
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, `${name}.xml`), await cluster.sh('cibadmin -Q'));
  writeFileSync(
    join(directory, `${name}.log`),
    (await cluster.sh('grep -E "notice|warning|error" /var/log/pacemaker/pacemaker.log')) + cluster.log,
  );
}

function prepareImages(): void {
  debianImage(REMOTE_PACKAGES);
  prepareReference();
}

if (withDebianHosts(PACKAGES, prepareImages)) {
  const schedulers = new Schedulers(PACKAGES);
  const cluster = await WitnessCluster.create();
  const bench = { cluster, schedulers };
  try {
    const lastSeed = FIRST_SEED + (process.env['SEED'] === undefined ? FAILURES : 0);
    for (let seed = FIRST_SEED; seed <= lastSeed && total.failures < FAILURES; seed++)
      await t.test(`SEED=${seed}`, (t) => playSeed(t, bench, seed));
    for (let seed = FIRST_SEED; seed < FIRST_SEED + (process.env['SEED'] === undefined ? SPLITS : 1); seed++)
      await t.test(`a split, SEED=${seed}`, (t) => playSplit(t, bench, seed));
    t.comment(JSON.stringify(total));
    t.ok(total.failures + total.splits > 0, 'failures were caused');
  } finally {
    await cluster.hosts.end();
  }
}
