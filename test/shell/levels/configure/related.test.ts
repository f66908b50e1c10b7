import t from 'tap';
import { clusterBench } from '../cluster.js';

for (const [setup, line, printed] of [
  ['location l g 5: beta', 'show related:beta', /^node 2: beta\nlocation l g 5: beta\n$/],
  ['location l /^v/ 5: beta', 'show related:vip', /location l /],
  ['order o both g', 'show related:vip', /order o /],
  ['location l g 5: beta', 'show related:a', /^primitive a Thing\ngroup g a b\nlocation l g 5: beta\n$/],
  ['order o p:promote vip', 'delete p', /o: e is not promotable, so vip waits for a promotion that never comes/],
  ['show vip', 'help migration-threshold', /\[INFINITY\]/],
  ['show vip', 'help on-fail', /Allowed values: ignore, block/],
] as const) {
  t.test(line, async (t) => {
    const { run, output } = clusterBench(t.testdir(), { options: { force: true } });
    await run(`configure ${setup}`);
    output();
    await run(`configure ${line}`);
    t.match(output(), printed);
  });
}
