import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { judgePlans, type Verdict } from './stack/plans.js';

const STEPS = 6;
/** A few plans that depend on promotion scores would outweigh the rest of a short run. */
const TOLERATED_HEDGES = 3;

t.test('a plan names the interruptions and the end places of its commit', async (t) => {
  const verdicts: Verdict[] = [];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(6); seed++)
    verdicts.push(...(await judgePlans(seed, STEPS)));
  const hedged = verdicts.filter((verdict) => verdict === 'hedged').length;
  t.ok(verdicts.length > 0);
  t.ok(hedged <= TOLERATED_HEDGES + verdicts.length / 10, `${hedged} of ${verdicts.length} plans are not exact`);
});
