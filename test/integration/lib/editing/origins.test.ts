/** The journal records who has written each value, and the rules for files follow that record. */
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { inProcessDaemons } from '../../../../lib/clients/in-process.js';
import { cluster, definition } from './files-site.js';

const APPLY = 'crm configure apply $HOME/f';
const UPDATE = 'crm configure load update $HOME/f';
const SAVE = 'crm configure save $HOME/f';
const PUSH = 'pcs cluster cib-push $HOME/f --config';
const STOPPED = 'meta target-role=Stopped';
const PORT = /(?<=port=|"port" value=")\d/;
const SIZE = /(?<=size=|"size" value=")\d/;

type Site = Awaited<ReturnType<typeof cluster>>;

const undo = async ({ must }: Site): Promise<string> =>
  must(`crm cib undo 0.${/ epoch="(\d+)"/.exec(await must('cibadmin --query'))?.[1]}.0`);

const inShadow = (name: string, ...lines: string[]): string =>
  [`crm cib new ${name}`, ...lines, `cib commit ${name}`].join('\n');

for (const [save, write] of [
  [SAVE, UPDATE],
  ['pcs cluster cib $HOME/f', PUSH],
] as const)
  t.test(`${write} writes its edit again after an undo, and takes it back after the undo of that`, async (t) => {
    const site = await cluster(t);
    const { must, edit, show } = site;
    await must(save);
    edit(PORT, '2');
    await must(write);
    await undo(site);
    await must(write);
    t.match(await show(), 'port=2');
    await undo(site);
    await undo(site);
    await must('crm resource param db set size 9');
    edit(PORT, '1');
    await must(write);
    t.match(await show(), /port=1.*size=9/s);
  });

t.test('a file is written again after the cluster has rolled it back', async (t) => {
  const { must, edit, show, expire } = await cluster(t);
  await must(SAVE);
  edit(PORT, '2');
  await must('crm configure\nload update $HOME/f\ncommit confirm 5');
  await expire();
  t.match(await show(), 'port=1');
  await must(UPDATE);
  t.match(await show(), 'port=2');
});

t.test('an undo that leaves some values gives only the others back', async (t) => {
  const { run, must, edit, show } = await cluster(t);
  await must(SAVE);
  edit(PORT, '2');
  edit(SIZE, '2');
  await must(UPDATE, 'crm resource param db set size 9', 'crm cib undo 0.3.0 theirs');
  const { code, output } = await run(UPDATE);
  t.equal(code, 1);
  t.match(output, /size: mine is 2, theirs is 9/);
  t.notMatch(output, 'port');
  await must(`${UPDATE} theirs`);
  t.match(await show(), /port=2.*size=9/s);
  await must(`${UPDATE} mine`);
  t.match(await show(), /port=2.*size=2/s);
});

t.test('a command that sets a loaded value back conflicts with the next load', async (t) => {
  const { run, must, edit } = await cluster(t);
  await must(SAVE);
  edit(PORT, '2');
  await must(UPDATE, 'crm resource param app set port 1');
  t.match(await run(UPDATE), { code: 1, output: /port: mine is 2, theirs is 1.*param app set port 1/s });
});

t.test('a load takes back only what it covers', async (t) => {
  const { must, read, write, edit, show } = await cluster(t);
  await must(SAVE);
  const saved = read();
  write(`primitive added Thing\n${saved}`);
  await must(UPDATE);
  write(saved);
  await must(UPDATE);
  t.match(await show(), 'primitive added');
  await must('crm configure load replace $HOME/f');
  t.notMatch(await show(), 'primitive added');

  await must('pcs cluster cib $HOME/f');
  edit(PORT, '2');
  edit('<constraints/>', '<constraints><rsc_location id="l" rsc="db" node="alpha" score="5"/></constraints>');
  await must('pcs cluster cib-push $HOME/f scope=resources', 'pcs cluster cib-push $HOME/f scope=constraints');
  t.match(await show(), /port=2.*location l/s);
});

t.test("a second load keeps a colleague's part of what the first one has written", async (t) => {
  const { run, must, read, write, show } = await cluster(t);
  await must('crm configure primitive ip Thing', 'crm configure group g db app', SAVE);
  const saved = read();
  const edited = (port: number): string =>
    `primitive added Thing params x=1\n${saved.replace('group g db app', 'group g db app added').replace(PORT, `${port}`)}`;
  write(edited(2));
  await must('crm configure modgroup g add ip before db', 'crm configure load replace $HOME/f');
  await must('crm resource param added set x 7');
  write(edited(3));
  t.match(await run('crm configure load replace $HOME/f'), { code: 1, output: 'x: mine is 1, theirs is 7' });
  await must('crm configure load replace $HOME/f theirs');
  t.match(await show(), /x=7.*port=3.*group g ip db app added/s);
  write(saved);
  t.match(await run('crm configure load replace $HOME/f'), { code: 1, output: 'primitive added' });
});

for (const commit of ['crm cib commit copy', 'crm_shadow --commit copy --force'])
  t.test(`${commit} writes its edit again after an undo`, async (t) => {
    const site = await cluster(t);
    await site.must('crm cib new copy\nresource param app set port 2', commit);
    await undo(site);
    await site.must('crm resource param db set size 9', commit);
    t.match(await site.show(), /port=2.*size=9/s);
  });

t.test('a shadow copy takes back an edit whose rollback was undone', async (t) => {
  const site = await cluster(t);
  await site.must('crm cib new copy\nresource param app set port 2', 'crm cib commit copy confirm 5');
  await site.expire();
  await undo(site);
  await site.must('crm cib use copy\nresource param app set port 1', 'crm cib commit copy');
  t.match(await site.show(), 'port=1');
});

t.test('crm_shadow --diff shows what the commit would write', async (t) => {
  const { run, must } = await cluster(t);
  await must('crm cib new copy\nresource param app set port 2', 'crm configure location theirs db 10: beta');
  const diff = () => run('crm_shadow --diff', { CIB_shadow: 'copy' });
  const { output } = await diff();
  t.match(output, /app-instance_attributes-port.*value=2/);
  t.notMatch(output, 'theirs');
  await must('crm_shadow --commit copy --force');
  t.same(await diff(), { code: 0, output: '' });
});

for (const [name, load] of [
  ['through a shadow copy', (at: number) => inShadow(`s${at}`, 'configure load update $HOME/f')],
  ['beside a typed edit', (at: number) => `crm configure\nload update $HOME/f\nset db.meta.priority ${at}\ncommit`],
] as const)
  t.test(`a load ${name} is still the file's`, async (t) => {
    const { must, edit, show } = await cluster(t);
    await must(SAVE);
    for (const [at, port] of ['2', '3', '1'].entries()) {
      edit(PORT, port);
      edit(SIZE, `${at + 5}`);
      await must(load(at));
      t.match(await show(), new RegExp(`port=${port}.*size=${at + 5}`, 's'));
    }
  });

t.test('two loads before one commit can take an edit back', async (t) => {
  const { must, edit, show } = await cluster(t);
  await must(SAVE, 'crm resource param db set size 9');
  edit(PORT, '2');
  await must('crm cib new copy\nconfigure load update $HOME/f');
  edit(PORT, '1');
  await must('crm cib use copy\nconfigure load update $HOME/f\ncib commit copy');
  t.match(await show(), /port=1.*size=9/s);
});

const OTHER = 'crm configure load update $HOME/stopped';
const TYPED = 'set db.meta.target-role Stopped\ncommit';

for (const [name, stop, endedBy] of [
  ['apply', 'crm configure apply $HOME/stopped', [APPLY, UPDATE]],
  ['the update of another file', OTHER, [UPDATE]],
  ['an update through a shadow copy', inShadow('first', 'configure load update $HOME/stopped'), [UPDATE]],
  ['load replace', 'crm configure load replace $HOME/stopped', []],
  ['a command with the words of apply', "crm resource stop db --comment 'until configure apply is fixed'", []],
  ['an edit that is committed with a load', `crm configure\nload update $HOME/larger\n${TYPED}`, []],
  ['an edit that replaces an undone load', `crm configure\nload update $HOME/stopped\nundo\n${TYPED}`, []],
  ['a command after a load', `${OTHER}\nresource start db\nresource stop db`, []],
] as const)
  for (const command of [APPLY, UPDATE, inShadow('second', 'configure load update $HOME/f')]) {
    const isEnded = (endedBy as readonly string[]).includes(command === APPLY ? APPLY : UPDATE);
    t.test(`${command.replaceAll('\n', '; ')} ${isEnded ? 'ends' : 'keeps'} the stop by ${name}`, async (t) => {
      const { must, write, show } = await cluster(t);
      write(definition(STOPPED), 'stopped');
      write(definition('', 2), 'larger');
      await must(stop);
      write(definition('', 3));
      t.match(await must(command), isEnded ? 'this ends the stop of db' : /left in place: the stop of db/i);
      t.equal((await show()).includes('Stopped'), !isEnded);
    });
  }

t.test("a load after staged edits keeps an operator's stop, and is still the file's", async (t) => {
  const { must, write, show } = await cluster(t);
  write('primitive first Thing\n', 'first');
  write(`${definition('', 2)}primitive idle Thing ${STOPPED}\n`);
  await must('crm resource stop db', 'crm resource param app set port 9');
  const output = await must('crm configure\nload update $HOME/first\nload update $HOME/f\ncommit');
  t.match(output, 'left in place: the stop of db\n');
  t.match(output, 'reverts a change of primitive app: port');
  write(`${definition('', 2)}primitive idle Thing\n`);
  t.match(await must(UPDATE), 'this ends the stop of idle\n');
  t.match(await show(), /size=2 \\\s+meta target-role=Stopped/);
});

for (const [save, write] of [
  [SAVE, UPDATE],
  ['pcs cluster cib $HOME/f', PUSH],
  ['crm cib new copy', 'crm cib commit copy'],
] as const)
  t.test(`${write} follows a colleague's renames`, async (t) => {
    const site = await cluster(t);
    const { run, must, read, show } = site;
    const file = write.endsWith('copy') ? 'shadow.copy' : 'f';
    const load = async (port: string, id: string): Promise<void> => {
      site.write(read(file).replace(PORT, port), file);
      await must(write);
      t.match(await show(), new RegExp(`primitive ${id} Thing \\\\\\s+params port=${port}`));
    };
    await must(save, 'crm configure rename app web');
    await load('2', 'web');
    await load('1', 'web');
    await load('3', 'web');
    await must('crm configure rename web shop');
    await load('4', 'shop');
    await must('crm configure rename shop store');
    await undo(site);
    await load('1', 'shop');
    await load('5', 'shop');
    await must('crm resource param shop set port 7');
    t.match(await run(write), { code: 1, output: 'port: mine is 5, theirs is 7' });
  });

t.test('a file does not create a resource again that a colleague has renamed', async (t) => {
  const { must, edit, show } = await cluster(t);
  await must(SAVE);
  edit(/^/, 'primitive added Thing params x=1\ncolocation c 10: added db\n');
  await must(UPDATE, 'crm configure rename added other', UPDATE);
  edit('x=1', 'x=2');
  await must(`${UPDATE} mine`);
  t.match(await show(), /primitive other Thing \\\s+params x=2.*colocation c 10: other db/s);
  t.notMatch(await show(), 'added');
});

t.test('the export of a shadow copy lacks a loaded password that the copy no longer has', async (t) => {
  const { must, read, write } = await cluster(t);
  write(definition('password=sesame', 2));
  await must('crm cib new copy\nconfigure load update $HOME/f\nresource param db delete password');
  await must('crm cib export copy $HOME/exported');
  t.match(read('exported'), 'primitive db: size');
  t.notMatch(read('exported'), 'sesame');
});

t.test('an undone start gives a stop back to the file that has written it', async (t) => {
  const site = await cluster(t);
  site.write(definition(STOPPED), 'stopped');
  await site.must(OTHER, 'crm resource start db');
  await undo(site);
  t.match(await site.must(UPDATE), 'this ends the stop of db');
});

for (const dissolve of ['crm configure delete g', inShadow('copy', 'configure delete g')])
  t.test(`after ${dissolve.replaceAll('\n', '; ')}, a load ends the members' stop, but no other state`, async (t) => {
    const { must, show } = await cluster(t);
    await must('crm configure group g db app meta maintenance=true', 'crm resource meta g set target-role Stopped');
    await must(dissolve);
    t.match(await must(APPLY), 'Left in place: the stop of');
    await must(UPDATE);
    t.notMatch(await show(), 'Stopped');
    t.match(await show(), /maintenance=true.*maintenance=true/s);
  });

t.test('a script can stop everything, and then load its edited file', async (t) => {
  const { must, write, show } = await cluster(t);
  write(definition('', 2));
  await must('crm configure property stop-all-resources=true', 'crm configure load replace $HOME/f');
  t.notMatch(await show(), 'stop-all-resources');
});

t.test('a pipe names what it reverts of an earlier pipe, and a file not what it takes back', async (t) => {
  const { must, piped, write } = await cluster(t);
  const load = async (size: number, isPiped: boolean): Promise<string> => {
    write(definition('', size));
    return isPiped ? (await piped('crm configure load update $FILE', 'f')).output : must(UPDATE);
  };
  await load(2, false);
  t.notMatch(await load(1, false), 'revert');
  await load(3, true);
  t.match(await load(1, true), 'reverts a change of primitive db: size');
});

t.test("the push of an unedited file is not refused for an agent's change, and keeps it", async (t) => {
  const { run, must, show } = await cluster(t);
  await must('pcs cluster cib $HOME/f');
  const client = await inProcessDaemons.find?.()?.openCib('crm_attribute', undefined);
  const input = parseXml('<nvpair id="db-instance_attributes-size" value="9"/>');
  await client?.call({ operation: 'modify', input, note: { origins: [{ kind: 'agent' }] } });
  await must(PUSH);
  t.match(await show(), 'size=9');
  await must('crm resource param app set port 2');
  t.match(await run(PUSH), { code: 1, output: 'no new edits' });
});

t.test('origins name values, but contain none, and do not list those of a load', async (t) => {
  const { must, write } = await cluster(t);
  write(definition('password=sesame', 2));
  await must('crm configure\nload update $HOME/f\nset app.params.port 7\ncommit');
  const client = await inProcessDaemons.find?.()?.openCib('test', undefined);
  const entry = (await client?.history({ last: 1 }))?.[0];
  t.matchOnly(entry?.origins, [
    { kind: 'load', method: 'update', place: /:\/.*\/f$/ },
    { kind: 'command', values: ['primitive app: port'] },
  ]);
});
