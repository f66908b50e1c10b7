import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { repository } from '../harness/repository.js';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { PLAIN } from './stack/features.js';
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

t.test('the operator switches on a remote node that start-up fencing has left off', { timeout: 0 }, async (t) => {
  const nodeSettings = Array.from({ length: PLAIN.nodes }, () => ({ PCMK_node_start_state: 'standby' }));
  const run = new Run(1, { ...PLAIN, remote: 'movable', nodeSettings });
  run.faults.rebootsFencedNodes = false;
  await t.resolves(run.play(async () => {}));
  t.equal(run.site.bootOf(run.site.remote.name), 2);
});

t.test('the tolerated limits are documented', async (t) => {
  const page = readFileSync(join(repository(import.meta.dirname), 'docs', 'limits-reference.md'), 'utf8');
  for (const words of Object.values(KNOWN_LIMITS)) t.ok(page.includes(words), words);
});
