import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { Run } from './stack/run.js';

const SUITES = [
  {
    name: 'the cluster is safe under random faults, and recovers from them',
    seeds: simulationSeeds(15),
    hasFencing: true,
  },
  {
    name: 'without fencing, partitions converge after a merge',
    seeds: Math.ceil(simulationSeeds(15) / 10),
    hasFencing: false,
  },
];

for (const { name, seeds, hasFencing } of SUITES)
  t.test(name, { timeout: 0 }, async (t) => {
    for (let seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++)
      await t.resolves(new Run(seed, hasFencing).play(), `SEED=${seed}`);
  });
