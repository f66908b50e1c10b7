import t from 'tap';
import { bench, SMALL } from '../harness.js';
import { clusterBench, installAgent } from '../levels/cluster.js';

for (const lines of [['modgroup g remove b', 'plan'], ['modgroup g remove b --dry-run']])
  for (const isTerminal of [true, false])
    t.test(
      `${lines.at(-1)}: warnings ${isTerminal ? 'follow the plan on a terminal' : 'come first in a pipe'}`,
      async (t) => {
        const directory = t.testdir();
        installAgent(directory);
        const { run, output } = clusterBench(directory, { options: { force: true }, ...(isTerminal && { rows: 24 }) });
        await run('configure', 'order o g vip', 'commit', ...lines.slice(0, -1));
        output();
        await run(...lines.slice(-1));
        t.same(
          output().match(/~ group|side effect/g),
          isTerminal ? ['~ group', 'side effect'] : ['side effect', '~ group'],
        );
      },
    );

t.test('the warnings of a plan against a snapshot follow it too', async (t) => {
  const directory = t.testdir({ 'a.crm': 'property stonith-enabled=false owner-of-cluster=stop', 'saved.xml': SMALL });
  const { run, output } = bench(directory, { rows: 24, options: { force: true } });
  await run(`configure apply ${directory}/a.crm --plan --snapshot ${directory}/saved.xml`);
  t.match(output(), /\+ +owner-of-cluster=stop.*WARNING/s);
});
