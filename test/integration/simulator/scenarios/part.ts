/** One file for all scenarios would come close to the runner's time limit. */
import type { Test } from 'tap';
import { FIRST_SEED, seedsOr } from '../../../simulator/seeds.js';
import { playScenario, SCENARIOS } from '../../../simulator/stack/scenarios.js';

const PARTS = 3;

export function playPart(t: Test, part: number): void {
  for (const name of Object.keys(SCENARIOS).filter((_, at) => at % PARTS === part - 1))
    t.test(name, { timeout: 0 }, async (t) => {
      for (let seed = FIRST_SEED; seed < FIRST_SEED + Math.ceil(seedsOr(20) / 20); seed++)
        await t.resolves(playScenario(name, seed), `SEED=${seed}`);
    });
}
