import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { repository } from '../harness/repository.js';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { KNOWN_LIMITS } from './stack/known-limits.js';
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
    for (let seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
      const run = new Run(seed, hasFencing);
      await t.resolves(run.play(), `SEED=${seed}`);
      for (const limit of run.oracle.limitsMet)
        t.pass('no violation', { skip: `SEED=${seed} meets a documented limit: "${limit}"` });
    }
  });

t.test('the tolerated limits are documented', async (t) => {
  const page = readFileSync(join(repository(import.meta.dirname), 'docs', 'limits-reference.md'), 'utf8');
  for (const words of Object.values(KNOWN_LIMITS)) t.ok(page.includes(words), words);
});
