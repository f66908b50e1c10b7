import t from 'tap';
import { complete } from '../../../../shell/complete/complete.js';
import { operandLength } from '../../../../shell/levels/cib/restore.js';
import { bench } from '../../harness.js';

const SETUP = [...[...'abcd'].map((id) => `primitive ${id} lsb:x`), 'group g a b', 'clone k d', 'commit'];

/** The edits, the ids to undo, and either the edits that remain or the error. */
const CASES: [string, string, string | RegExp][] = [
  ['set a.meta.priority 1; set b.meta.priority 2', 'a', 'set b.meta.priority 2'],
  ['set a.meta.priority 1; set c.meta.priority 2; modgroup g add c', 'g', 'set c.meta.priority 2'],
  ['primitive n lsb:x; modgroup g add n; modgroup g remove a', 'g', ''],
  ['set a.meta.priority 1; set c.meta.priority 2', '[ab]', 'set c.meta.priority 2'],
  ['primitive n1 lsb:x; delete c; set a.meta.priority 1', 'n* c*', 'set a.meta.priority 1'],
  ['set a.meta.priority 1; set c.meta.priority 2', 'type:group', 'set c.meta.priority 2'],
  ['tag t c; commit; set a.meta.priority 1; set c.meta.priority 2', 'tag:t', 'set a.meta.priority 1'],
  ['delete a', 'a', ''],
  ['delete g', 'g', ''],
  ['clone n g', 'n', ''],
  ['group n c; clone m n', 'm', ''],
  ['tag n a c', 'n', ''],
  ['delete vip', 'web-with-vip vip vip-on-alpha', ''],
  ['delete web', 'web', ''],
  ['delete web vip', 'vip', 'delete web'],
  ['order o c g k; tag t g c; commit; delete -r g', 'g', ''],
  ['order o c g k; tag t g c; commit; delete g a b', 'g', ''],
  ['order o c g; location cli-ban-g-on-alpha g -inf: alpha; commit; delete g', 'g', ''],
  ['tag t c; order o t g; commit; delete c', 'c', ''],
  ['order o c g k web; commit; delete c web', 'c', 'delete web'],
  ['tag t c g; commit; delete c; modgroup t add k', 'c', 'modgroup t remove c; modgroup t add k'],
  ['tag t c; order o t g; commit; delete c; primitive t lsb:x', 'c', 'delete t; primitive t lsb:x'],
  ['rename vip ip; set ip.meta.priority 1', 'ip', ''],
  ['rename vip ip', 'vip', ''],
  ['rename vip ip; delete vip-on-alpha', 'vip-on-alpha', 'rename vip ip'],
  ['property batch-limit=3; set alpha.attributes.rack 1', 'alpha cib-bootstrap-options', ''],
  ['fencing_topology alpha: c', 'fencing_topology', ''],
  ['delete vip', 'vip-on-alpha', /location vip-on-alpha would refer to the missing vip/],
  ['primitive n lsb:x; order o n c', 'n', /order o would refer to the missing n/],
  ['primitive n lsb:x; clone m n', 'n', /clone m would have 0 members/],
  ['delete d', 'd', /name k too/],
  ['modgroup g remove a; group h a c', 'g', /a is now in group h/],
  ['modgroup g remove a; group h a c', 'h', /a was in group g/],
  ['modgroup g remove a; group h a c', 'g h', ''],
  ['delete c; rename web c', 'c', /ambiguous/],
  ['delete c', 'web', /no staged edit of web/],
  ['delete c', 'nope', /nope does not exist/],
];

for (const [edits, ids, expected] of CASES) {
  t.test(`${edits}; undo ${ids}`, async (t) => {
    const { run, output, session } = bench(t.testdir(), { options: { force: true } });
    const shown = async (...lines: string[]): Promise<string> => {
      t.ok(await run(...lines.filter(Boolean)), output());
      await run('show');
      return output();
    };
    const staged = await shown('configure', ...SETUP, ...edits.split('; '));
    if (expected instanceof RegExp) {
      t.notOk(await run(`undo ${ids}`));
      t.match(output(), expected);
      t.equal(await shown('diff'), staged);
      return;
    }
    const result = await shown(`undo ${ids}`);
    t.equal(session.openWorkspace?.isChanged, expected !== '');
    t.equal(await shown('undo'), staged);
    t.equal(result, await shown('refresh', ...expected.split('; ')));
  });
}

t.test('a dropped deletion warns of its constraints, and merges with a later change', async (t) => {
  const { run, output, session } = bench(t.testdir(), { options: { force: true } });
  await run('configure', 'delete web vip');
  t.match(JSON.stringify(await complete(session, 'undo w')), '"web"');
  await run('undo web');
  t.match(output(), 'web returns without web-with-vip');
  await session.runTool('crm_resource', ['-r', 'web', '--meta', '-p', 'priority', '-v', '4']);
  t.ok(await run('commit', 'show web'));
  t.match(output(), /^(?!.*conflict).*priority=4/s);
});

t.test('a resource that stays in or out of a group is reported', async (t) => {
  const { run, output } = bench(t.testdir(), { options: { force: true } });
  await run('configure', ...SETUP, 'modgroup g add c', 'modgroup g remove a', 'set c.meta.priority 1');
  t.ok(await run('undo c a'));
  t.match(output(), /c stays in group g: name g too.*a stays outside group g: name g too/s);
});

t.test('ids are not taken for a part of a time', async (t) => {
  const splitTime = (words: string[]) => {
    const length = operandLength(words, new Date(2026, 10, 22));
    return { when: words.slice(0, length).join(' '), ids: words.slice(length) };
  };
  for (const when of [
    '0.1.0',
    '14:30',
    '14:30 today',
    '2 pm Today',
    '1 hour ago',
    '1.5 hours ago',
    '1.5h ago',
    '1.5 days',
    '2 hours',
    '23 aug',
    'yesterday 06:50',
    'fri 18:00',
    '18:00 friday',
    'draft',
    'Aug 23 14:30 UTC',
  ])
    for (const ids of [[], ['mongo'], ['mon'], ['ms'], ['t'], ['z'], ['web*'], ['mariadb1', 'd']])
      t.same(splitTime([...when.split(' '), ...ids]), { when, ids });
  for (const when of ['0.1.0', '1 hour ago', 'yesterday'])
    t.same(splitTime([...when.split(' '), 'today']), { when, ids: ['today'] });
});
