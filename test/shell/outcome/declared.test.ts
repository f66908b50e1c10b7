/** A followed command is judged by the state that it asks for. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';
import { shop } from './cluster.js';

const DUMMY = 'ocf:pacemaker:Dummy';

/** @returns a function that applies statements, and deletes nothing */
function deployer(t: Test): [SteppedCluster, (...lines: string[]) => ReturnType<SteppedCluster['run']>] {
  const home = t.testdir();
  const cluster = new SteppedCluster(home, onlineCib({}));
  const file = join(home, 'site.crm');
  const apply = (...lines: string[]) => {
    writeFileSync(file, `${lines.join('\n')}\n`);
    return cluster.run(`crm --follow configure apply ${file} type:alert`);
  };
  return [cluster, apply];
}

t.test('a failed apply also fails when it is repeated, or changes something else', async (t) => {
  const [cluster, apply] = deployer(t);
  const web = `primitive web ${DUMMY}`;
  cluster.failing.add('start web');
  t.match(await apply(web), { status: 3, output: /was written, but failed/ });
  t.match(await apply(web), { status: 3, output: /Nothing was changed, but .*still not running: web/s });
  const { status, output } = await apply(web, `primitive db ${DUMMY}`);
  t.equal(status, 3);
  t.match(output, /has worked, but .*still not running: web/s);
  t.notMatch(output, 'cib undo');
  t.match(await apply(`primitive db ${DUMMY}`), { status: 0 }, 'other files do not answer for it');
});

t.test('a node in standby does not excuse failures on the others', async (t) => {
  const [cluster, apply] = deployer(t);
  await cluster.run('crm -w node standby n2');
  cluster.failing.add('start web');
  await apply(`primitive web ${DUMMY}`);
  t.match(await apply(`primitive web ${DUMMY}`), { status: 3 });
});

for (const [hold, command, statement] of [
  ['a ticket', '', 'rsc_ticket held site: web'],
  ['a time rule', '', 'location held web rule -inf: date lt 2999-01-01'],
  ['standby', 'node standby n2', 'location held web -inf: n1'],
  ["a node's maintenance", 'node maintenance n2', 'location held web -inf: n1'],
  ['maintenance mode', 'maintenance on', ''],
] as const) {
  t.test(`a resource that ${hold} holds does not count`, async (t) => {
    const [cluster, apply] = deployer(t);
    if (command) await cluster.run(`crm -w ${command}`);
    for (const run of ['first', 'second'])
      t.match(await apply(`primitive web ${DUMMY}`, statement), { status: 0 }, run);
  });
}

t.test('enabling a resource that can run nowhere has failed', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm -w resource stop other');
  await cluster.run('crm -w configure location racks other rule -inf: not_defined rack');
  t.match(await cluster.run('crm --follow configure set other.meta.target-role Started'), {
    status: 3,
    output: /not running: other/,
  });
});

t.test('a resource whose stop has failed may still run', async (t) => {
  const cluster = shop(t);
  cluster.failing.add('stop other');
  const { output } = await cluster.run('crm --follow resource move other n2');
  t.match(output, /blocked on n1, and may still run: other/);
  t.notMatch(output, 'not running');
});
