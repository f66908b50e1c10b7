import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { judgeSuccess } from './stack/success.js';

const SEEDS = 32;

t.test(
  'status 0 means that every service that worked before, or is new, runs or waits for what its row says',
  async (t) => {
    const seen = new Set<string>();
    for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(SEEDS); seed++) {
      const judged = judgeSuccess(seed).then((facts) => facts.map((fact) => seen.add(fact)));
      await t.resolves(judged, `SEED=${seed}`);
    }
    if (simulationSeeds(SEEDS) < SEEDS) return;
    for (const fact of ['old failure', 'unrelated commit', 'wait', 'rollbackOnFailure', 'ending rule: success'])
      t.ok(seen.has(fact), `some run has: ${fact}`);
  },
);
