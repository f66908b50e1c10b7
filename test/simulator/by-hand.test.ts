import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { operateByHand } from './stack/by-hand.js';

t.test('after changes by hand, the cluster starts no second copy and interrupts nothing else', async (t) => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(14); seed++)
    await t.resolves(operateByHand(seed), `SEED=${seed}`);
});
