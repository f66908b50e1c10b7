/** Random faults amid actions of minutes, in the clusters that `stack.test.ts` draws rarely or never. */
import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { Run } from './stack/run.js';
import { drawShape, SHAPES } from './stack/slow-shapes.js';

/** A seed takes several seconds, so `npm test` runs only this shape. */
const QUICK_SHAPE = 'two nodes';

for (const shape of SHAPES)
  t.test(`the cluster is safe and recovers amid slow actions: ${shape}`, { timeout: 0 }, async (t) => {
    const seeds = simulationSeeds(5, shape === QUICK_SHAPE ? 1 : 0);
    for (let seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
      const run = new Run(seed, drawShape(shape, seed));
      await t.resolves(run.play(), `SEED=${seed}`);
      for (const limit of run.oracle.limitsMet)
        t.pass('no violation', { skip: `SEED=${seed} meets a documented limit: "${limit}"` });
    }
  });
