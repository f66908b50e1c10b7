/**
 * For any CIB, the scheduler calculates a transition or reports a configuration error.
 *
 *   SEED=n   run only this seed
 *   CIBS=n   the number of CIBs
 */

import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import { Element } from '../../../../cib/xml/element.js';
import { serializePretty } from '../../../../cib/xml/serialize.js';
import type { Context } from '../../../../lib/command/context.js';
import { dotGraph } from '../../../../lib/scheduler/graph/dot.js';
import { graphXml } from '../../../../lib/scheduler/graph/graph-xml.js';
import { statusText } from '../../../../lib/status/text/status.js';
import { prepare } from '../../../../tools/crm_simulate/input.js';
import { type SimulationOptions, type SimulationResult, simulate } from '../../../../tools/crm_simulate/simulate.js';
import { simulationText } from '../../../../tools/crm_simulate/text.js';
import { repository } from '../../../harness/repository.js';
import { scaled } from '../../../harness/scale.js';
import { NO_INJECTIONS } from '../../../lib/scheduler/cases.js';
import { FIRST_SEED } from '../../../simulator/seeds.js';

const SEED = process.env['SEED'];
const FIRST = FIRST_SEED;
const COUNT = SEED ? 1 : Number(process.env['CIBS'] ?? scaled(2000));
const NOW = new Date(1_700_000_000_000);
/** The number of mutations of each base CIB. */
const ROW = 10;

const generators = join(repository(fileURLToPath(import.meta.url)), 'test', 'compare');
const load = (path: string) => import(pathToFileURL(join(generators, path)).href);

const context = { program: 'test', env: {}, verbosity: 0, warn() {}, log() {} } as unknown as Context;

const OPTIONS: SimulationOptions = {
  quiet: true,
  process: true,
  execute: true,
  scores: false,
  utilization: false,
  sanitized: true,
  sections: ['attributes', 'failcounts', 'failures'],
  date: undefined,
  injections: NO_INJECTIONS,
  failures: [],
};

/** Calculates and simulates a transition, sometimes with all output enabled. */
function play(root: Element, printed = false): SimulationResult {
  const result = simulate(
    root,
    { ...OPTIONS, quiet: !printed, scores: printed, utilization: printed },
    {
      now: NOW,
      problem() {},
      log() {},
      show: (cluster, view) => ({ text: statusText(cluster, view) }),
      decided(cluster, graph) {
        if (!printed) return;
        dotGraph(cluster);
        serializePretty(graphXml(cluster, graph));
      },
    },
  );
  if (printed) simulationText({ parts: result.parts, fancy: true });
  return result;
}

interface Tally {
  decided: number;
  refused: number;
  readonly crashed: string[];
}

async function run(): Promise<Tally> {
  const { Dice } = await load('dice.mjs');
  const { synthesize } = await load('synthesis/cib.mjs');
  const { ANYWHERE, CONFIGURATION, STATUS, damage, Mutant } = await load('damage/damage.mjs');

  /** A generated base CIB, possibly after a transition. Consecutive seeds share it. */
  let origin: Element | undefined;
  function original(seed: number): Element {
    if (origin && seed % ROW !== 0) return origin;
    const dice = new Dice(seed - (seed % ROW));
    origin = synthesize(dice, Element, { size: 2, nodes: 3, past: dice.chance(0.5) }) as Element;
    if (dice.chance(0.4)) origin = play(origin).cib;
    return origin;
  }

  const outcome: Tally = { decided: 0, refused: 0, crashed: [] };
  for (let seed = FIRST; seed < FIRST + COUNT; seed++) {
    try {
      const root = original(seed).clone();
      const dice = new Dice(seed);
      damage(new Mutant(root, dice, Element), [CONFIGURATION, ANYWHERE, STATUS], 6);
      play(await prepare(root, context), dice.chance(0.1));
      outcome.decided++;
    } catch (error) {
      if (error instanceof CibError) outcome.refused++;
      else outcome.crashed.push(`SEED=${seed}: ${(error as Error).stack}`);
    }
  }
  return outcome;
}

t.setTimeout(600_000);

// Runs outside a test, because tap's promise tracking would take longer than the scheduler.
const { decided, refused, crashed } = await run();

t.test('mutated CIBs', async (t) => {
  t.same(crashed.slice(0, 5), [], `${crashed.length} crash`);
  if (!SEED) t.ok(decided > COUNT / 2, `${decided} are decided upon, ${refused} refused`);
});
