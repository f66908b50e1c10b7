import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { judgeViews } from './stack/views.js';

const SEEDS = 40;
const QUICK_SEEDS = 2;
const FACTS = [
  'running',
  'stopped',
  'down',
  'degraded',
  'failed',
  'unreachable',
  'unknown',
  ...['location', 'standby', 'disabled', 'failure', 'ticket', 'capacity', 'node'].map((kind) => `cause: ${kind}`),
  'a further cause',
  'failing fencing',
  'boot without quorum',
  'start works',
  'start is deferred',
  'start fails',
];

t.test('all views agree with the agents, and removing the causes that they name starts a service', async (t) => {
  const seen = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(SEEDS, QUICK_SEEDS); seed++) {
    const judged = judgeViews(seed).then((facts) => facts.map((fact) => seen.add(fact)));
    await t.resolves(judged, `SEED=${seed}`);
  }
  if (simulationSeeds(SEEDS) < SEEDS || FIRST_SEED !== 1) return;
  for (const fact of FACTS) t.ok(seen.has(fact), `some run has: ${fact}`);
});
