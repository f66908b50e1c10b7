import t from 'tap';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { playScenario, SCENARIOS } from '../../simulator/stack/scenarios.js';

for (const name of Object.keys(SCENARIOS))
  t.test(name, { timeout: 0 }, async (t) => {
    for (let seed = FIRST_SEED; seed < FIRST_SEED + Math.ceil(seedsOr(20) / 20); seed++)
      await t.resolves(playScenario(name, seed), `SEED=${seed}`);
  });
