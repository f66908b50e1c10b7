import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { refreshEach } from './stack/refreshes.js';

t.test('a cleanup or refresh in a healthy cluster stops nothing', async (t) => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(10); seed++)
    t.ok((await refreshEach(seed)) > 0, `SEED=${seed}`);
});
