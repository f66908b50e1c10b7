import t from 'tap';
import { bench, CONFIGURE } from '../../harness.js';

const CLONED = ['primitive db Dummy params a=1', 'clone c db', 'order o Mandatory: c web', 'tag t db web'];
const GROUPED = ['primitive a Dummy', 'primitive b Dummy', 'group g a b', 'location l a 1: alpha', 'role r read ref:a'];

/** What is configured, the edit, and the `rename` that has the same result. */
const RENAMES: readonly (readonly [before: readonly string[], edit: string, rename: string])[] = [
  [CLONED, "'sed s/primitive.db/primitive\\ new/'", 'db new'],
  [CLONED, "'sed s/db/new/' db", 'db new'],
  [CLONED, "'sed s/db/new/'", 'db new'],
  [CLONED, `'sed /primitive/s/db/new/' xml`, 'db new'],
  [CLONED, "'sed s/clone.c/clone\\ new/'", 'c new'],
  [CLONED, "'sed s/order.o/order\\ new/'", 'o new'],
  [GROUPED, "'sed s/primitive.a/primitive\\ new/' type:primitive", 'a new'],
  [GROUPED, "'sed s/group.g/group\\ new/'", 'g new'],
];

async function staged(directory: string, ...lines: string[]) {
  const made = bench(directory);
  made.session.stack.push(CONFIGURE);
  const ok = await made.run(...lines);
  const said = made.output();
  await made.run('show');
  return { ...made, ok, said, shown: made.output() };
}

t.test('an edit that changes only an id is a rename', async (t) => {
  const directory = t.testdir();
  for (const [before, edit, rename] of RENAMES) {
    const { ok, said, shown, run, output } = await staged(directory, ...before, `filter ${edit}`);
    t.ok(ok, edit);
    t.match(said, new RegExp(`INFO: renamed \\w+:${rename.replace(' ', ' to ')}\n`), edit);
    t.equal(shown, (await staged(directory, ...before, `rename ${rename}`)).shown, edit);
    await run('undo', 'show');
    t.equal(output().replace(/^INFO.*\n/, ''), (await staged(directory, ...before)).shown, 'and one step of undo');
  }
});

t.test('a rename may come with other changes, and fails with them', async (t) => {
  const directory = t.testdir();
  const good = await staged(
    directory,
    ...CLONED,
    "filter 'sed s/primitive.db/primitive\\ new/\\;s/10.0.0.1/10.0.0.2/'",
  );
  t.match(good.shown, /10\.0\.0\.2.*\nclone c new/s);
  const bad = await staged(directory, ...CLONED, "filter 'sed s/primitive.db/primitive\\ new/\\;s/c.web/c\\ none/'");
  t.notOk(bad.ok);
  t.notMatch(bad.said, 'renamed');
  t.equal(bad.shown, (await staged(directory, ...CLONED)).shown);
});

t.test('an edit needs force to change the objects that its text does not show, and then reports them', async (t) => {
  const directory = t.testdir();
  const edit = "filter 'sed s/db/new/\\;s/a=1/a=2/' db";
  const refused = await staged(directory, ...CLONED, edit);
  t.same([refused.ok, refused.shown], [false, (await staged(directory, ...CLONED)).shown]);
  t.same(refused.said.match(/(?<=would also )\w+ \w+ \w+/g)?.sort(), [
    'change tag t',
    'delete clone c',
    'delete order o',
  ]);
  t.equal(refused.said.match(/--yes/g)?.length, 1, refused.said);
  t.match(await staged(directory, ...CLONED, `--yes ${edit}`), { ok: true, shown: 'primitive new' });
  const replaced = await staged(directory, ...CLONED, `--force ${edit}`);
  t.notMatch(replaced.said, 'renamed');
  t.match(replaced.said, 'hanging clone:c deleted');
  t.match(replaced.said, 'hanging order:o deleted');
  t.match(replaced.said, 'tag:t updated: its references to deleted objects were removed');
  const grouped = await staged(directory, "--force filter 'cat; echo group g vip web' vip");
  t.match(grouped.said, 'hanging colocation:web-with-vip deleted');
  const remade = await staged(directory, ...GROUPED, 'tag t g', "filter 'sed s/group.g.a.b/group\\ h\\ a/\\;s/g$/h/'");
  t.match(remade.shown, 'tag t h');
  t.notMatch(remade.said, 'deleted', 'and nothing that stays');
});

t.test('a statement adds to an option set that the text did not show', async (t) => {
  const before = ['rsc_defaults resource-stickiness=100', ...CLONED];
  const { shown } = await staged(t.testdir(), ...before, "filter 'cat; echo rsc_defaults priority=3' db");
  t.match(shown, /resource-stickiness=100.*priority=3/s);
  for (const part of ['', 'type:rsc_defaults db']) {
    const edit = `filter 'sed s/resource-stickiness/priority/\\;s/a=1/a=2/' ${part}`;
    const edited = await staged(t.testdir(), ...before, edit);
    t.same([edited.shown.match(/\S+=100/g), edited.said], [['priority=100'], ''], 'a shown set is replaced');
  }
});

t.test('an option set that the text did not show keeps its place', async (t) => {
  const before = ['rsc_defaults resource-stickiness=100', 'rsc_defaults second: resource-stickiness=5'];
  const edited = await staged(t.testdir(), ...before, "filter 'cat; echo rsc_defaults priority=1' second");
  const typed = await staged(t.testdir(), ...before, 'rsc_defaults priority=1');
  t.same([edited.shown, edited.said], [typed.shown, typed.said]);
});

t.test('a new option set does not push a shown one behind another', async (t) => {
  const before = ['rsc_defaults one: priority=1 migration-threshold=3', 'rsc_defaults two: migration-threshold=9'];
  const { shown } = await staged(t.testdir(), ...before, "filter 'echo rsc_defaults zero: priority=0; cat' one");
  t.same(shown.match(/(?<=^rsc_defaults )\w+/gm), ['zero', 'one', 'two']);
});

t.test('the XML of a member shows its container and the other members', async (t) => {
  const edit = `filter "sed '/id=.b. /s/Dummy/Stateful/'" xml a`;
  const { ok, shown } = await staged(t.testdir(), ...GROUPED, edit);
  t.ok(ok);
  t.match(shown, /primitive b \S*Stateful/);
});

t.test('the constraints outside the text pass to a new container, if the user agrees', async (t) => {
  const directory = t.testdir();
  const before = ['primitive db Dummy', 'order o Mandatory: db web'];
  const edit = "filter 'cat; echo group g db' db";
  const answering = async (answer: boolean) => {
    const made = bench(directory, { answers: [answer] });
    made.session.stack.push(CONFIGURE);
    await made.run(...before, edit);
    t.match(made.output(), 'Outside the text, this edit changes order o. Do you want to go on');
    await made.run('show');
    return made.output();
  };
  t.equal(await answering(true), (await staged(directory, ...before, 'group g db')).shown);
  t.equal(await answering(false), (await staged(directory, ...before)).shown);
  t.match(await staged(directory, ...before, edit), { ok: true, said: 'also changes order o' }, 'a script is warned');
  const deleted = await staged(directory, ...before, "filter 'grep -v db' db vip");
  t.match(deleted, { ok: true, said: 'also deletes order o' });
});
