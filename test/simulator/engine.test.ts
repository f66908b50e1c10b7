import t from 'tap';
import { judge } from '../daemon/membership/checks.js';
import { Story } from '../daemon/membership/story.js';
import { scaled } from '../harness/scale.js';
import { FIRST_SEED as FIRST, simulationSeeds } from './seeds.js';

const SEEDS = simulationSeeds(scaled(50));
const MINUTES = Number(process.env['MINUTES'] ?? 1);

t.test('whatever happens, engines keep their promises', { timeout: 0 }, async (t) => {
  t.comment(`${SEEDS} stories of ${MINUTES} minutes, from SEED=${FIRST}`);
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const wrong = judge(new Story(seed), MINUTES);
    if (wrong.length > 0) t.fail(`SEED=${seed} SEEDS=1 MINUTES=${MINUTES}`, { wrong });
  }
});
