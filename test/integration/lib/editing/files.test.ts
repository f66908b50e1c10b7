/** What files do to the states of operators, and to the changes of colleagues. */
import t from 'tap';
import { isChange } from '../../../../cib/operations/table.js';
import { withCall } from '../../../../lib/clients/cib/forced.js';
import { inProcessDaemons } from '../../../../lib/clients/in-process.js';
import { cluster, definition } from './files-site.js';

const APPLY = 'crm configure apply $HOME/f';
const UPDATE = 'crm configure load update $HOME/f';
const STOP = 'crm resource stop db';
const STARTED = 'meta target-role=Started';

for (const [operation, state] of [
  [STOP, 'target-role=Stopped'],
  ['crm resource ban db beta', 'cli-ban-db'],
  ['crm node standby alpha', 'standby=on'],
  ['crm maintenance on', 'maintenance-mode=true'],
] as const)
  t.test(`files keep the state of ${operation}`, async (t) => {
    const { must, write, show } = await cluster(t);
    await must(operation);
    write(definition('', 2));
    t.match(await must(APPLY), 'Left in place');
    write(definition('', 3));
    await must(UPDATE);
    for (const part of [state, 'size=3']) t.match(await show(), part);
    t.match(await must(`${APPLY} --end-operations`), 'this ends');
    t.notMatch(await show(), state);
  });

t.test('apply ends a state only by a value that is new', async (t) => {
  const { must, write, show } = await cluster(t);
  await must(STOP);
  write(definition(STARTED));
  await must(`${APPLY} --keep-operations`);
  t.match(await show(), 'Stopped');
  await must(APPLY);
  t.notMatch(await show(), 'Stopped');
  await must(STOP);
  write(definition(STARTED, 2));
  await must(APPLY, 'pcs resource enable db', 'pcs resource disable db', APPLY);
  t.match(await show(), 'Stopped');
  write(`${definition(STARTED, 2)}property maintenance-mode=false\n`);
  await must('crm resource start db', APPLY, 'crm maintenance on', APPLY);
  t.match(await show(), 'maintenance-mode=true', 'a value that had no effect when it was added is not new');
});

for (const command of [APPLY, UPDATE])
  t.test(`${command} ends the stop that the file has dropped`, async (t) => {
    const { must, write, show } = await cluster(t);
    write(definition('meta target-role=Stopped'));
    await must(command);
    write(definition());
    await must(command);
    t.notMatch(await show(), 'Stopped');
  });

t.test('load update sets a stated value, and names the state that it ends', async (t) => {
  const { must, write, show } = await cluster(t);
  await must(STOP);
  write(definition(STARTED, 2));
  t.match(await must(UPDATE), /this ends the stop of db.*db: meta target-role .*crm resource stop db/s);
  t.notMatch(await show(), 'Stopped');
});

const PUSH = 'pcs cluster cib-push $HOME/f --config';
const REPLACE = 'cibadmin --replace --scope configuration --xml-file $HOME/f';
const COMMIT = 'crm cib commit copy';
const CHANGE = 'crm resource param db set size 9';
const PORT = /(?<=port=|"port" value=")\d/;

for (const [save, write] of [
  ['crm configure show > $HOME/f', UPDATE],
  ['pcs cluster cib --config > $HOME/f', PUSH],
  ['cibadmin --query --scope configuration > $HOME/f', REPLACE],
  ['cibadmin --query > $HOME/f', COMMIT],
] as const)
  for (const [name, port, change] of [
    ['reverts a command', '2', CHANGE],
    ['restores a backup', '1', CHANGE],
    ['reverts the load of another file', '2', 'crm configure load update $HOME/other'],
  ] as const)
    t.test(`without a base, ${write} ${name}, and names that change and its undo`, async (t) => {
      const site = await cluster(t);
      await site.must(save);
      site.edit(/ cib-last-written="[^"]*"/, '');
      site.edit(PORT, port);
      site.write(definition('', 9), 'other');
      await site.must(change, ...(write === COMMIT ? ['crm cib import $HOME/f copy'] : []));
      site.clock.now += 30 * 24 * 3_600_000;
      const output = await site.must(write);
      t.match(output, `reverts a change of primitive db: size (root by '${change}'`);
      t.match(await site.show(), new RegExp(`port=${port}.*size=1`, 's'));
      await site.must(/crm cib undo [\d.]+/.exec(output)?.[0] ?? output);
      t.match(await site.show(), /port=1.*size=9/s);
    });

for (const save of ['pcs cluster cib $HOME/f', 'cibadmin --query > $HOME/f', 'crm configure save xml $HOME/f'])
  for (const write of [PUSH, REPLACE, COMMIT])
    t.test(`${write} merges after ${save}`, async (t) => {
      const { must, edit, show } = await cluster(t);
      if (!save.startsWith('cibadmin') && write !== COMMIT) await must('cibadmin --bump');
      await must(save, CHANGE);
      for (const port of ['2', '1']) {
        edit(PORT, port);
        await must(...(write === COMMIT ? ['crm -F cib import $HOME/f copy'] : []), write);
        t.match(await show(), new RegExp(`port=${port}.*size=9`, 's'));
      }
    });

const SIZE = /(?<=size=|"size" value=")\d/;
const PIPED = 'cibadmin --replace --scope configuration --xml-pipe < $HOME/f';
const ofOther = (line: string): string => line.replace('$HOME/f', '$HOME/other');

for (const [save, write] of [
  ['crm configure save $HOME/f', UPDATE],
  ['pcs cluster cib $HOME/f', PUSH],
  ['pcs cluster cib $HOME/f', REPLACE],
  ['cibadmin --query > $HOME/f', PIPED],
] as const) {
  t.test(`${write} keeps the edit of a colleague who has exported the same revision`, async (t) => {
    const { must, edit, show } = await cluster(t);
    await must(save);
    edit(SIZE, '9', 'other');
    await must(save.replace('$HOME/f', '$HOME/mine'), 'crm node standby alpha', ofOther(write));
    edit(PORT, '2');
    await t.rejects(must(write), /primitive db: attribute size: mine is 1, theirs is 9/, 'a copy conflicts');
    await must(write === PIPED ? save : 'cat $HOME/mine > $HOME/f');
    edit(PORT, '2');
    await must(write);
    t.match(await show(), /port=2.*size=9/s);
  });

  if (write !== PIPED)
    t.test(`${write} of a copy can go on from an edit, but not take it back`, async (t) => {
      const { must, edit, show } = await cluster(t);
      await must(save, CHANGE);
      const load = (port: string): Promise<string> => {
        edit(PORT, port, `copy${port}`);
        return must(write.replace('$HOME/f', `$HOME/copy${port}`));
      };
      await load('2');
      await load('3');
      await t.rejects(load('1'), /port: mine is 1, theirs is 3/);
      t.match(await show(), /port=3.*size=9/s);
    });
}

for (const write of ['cibadmin --replace --xml-file $HOME/f', 'pcs cluster cib-push $HOME/f'])
  t.test(`${write} keeps a change that arrives before any of its requests`, async (t) => {
    const { run, must, edit, show } = await cluster(t);
    const find = inProcessDaemons.find as NonNullable<typeof inProcessDaemons.find>;
    let before = async (_isWrite: boolean): Promise<void> => {};
    inProcessDaemons.find = () => {
      const found = find() as NonNullable<ReturnType<typeof find>>;
      const openCib: typeof found.openCib = async (...given) => {
        const client = await found.openCib(...given);
        return withCall(client, (request) => before(isChange(request.operation)).then(() => client.call(request)));
      };
      return { ...found, openCib };
    };
    for (let at = 0, isLast = false; !isLast; at++) {
      await must('crm resource param db set size 1', 'cibadmin --query > $HOME/f');
      edit(/ cib-last-written="[^"]*"/, '');
      edit(PORT, String(at + 2));
      edit(/ epoch="\d+"/, ` epoch="${(at + 1) * 100}"`);
      let requests = 0;
      before = async (isWrite) => {
        if (requests++ < at && !isWrite) return;
        isLast = isWrite;
        before = async () => {};
        await must(CHANGE);
      };
      const { output } = await run(write);
      // This one is in the history that the command reads.
      if (at === 0) t.match(output, 'reverts a change of primitive db: size');
      else t.match(await show(), 'size=9', `request ${at}`);
    }
    await must('cibadmin --query > $HOME/f');
    edit(/ cib-last-written="[^"]*"/, '');
    edit(PORT, '1');
    edit(/ epoch="\d+"/, ' epoch="5000"');
    await must(write);
    t.match(await must('cibadmin --query'), / epoch="500[0-2]"/, 'alone, it brings its version');
  });

for (const [save, write] of [
  ['crm configure save $HOME/f', 'crm configure load replace $HOME/f'],
  ['cibadmin --query > $HOME/f', 'crm configure load xml replace $HOME/f'],
  ['pcs cluster cib $HOME/f', `${PUSH} --force`],
  ['cibadmin --query --scope configuration > $HOME/f', REPLACE],
  ['cibadmin --query --scope constraints > $HOME/f', REPLACE.replace('configuration', 'constraints')],
] as const)
  t.test(`${write} restores no temporary constraint after ${save}`, async (t) => {
    const { must, show } = await cluster(t);
    const scores = { 'cli-prefer-db': '1000001', 'cli-ban-app-on-beta': '-1000000', 'cli-prefer-app': 'INFINITY' };
    const each = (command: string): string[] =>
      Object.entries(scores).map(
        ([id, score]) =>
          `cibadmin ${command} --scope constraints --xml-text '<rsc_location id="${id}" rsc="${id.split('-')[2]}" node="alpha" score="${score}"/>'`,
      );
    await must(...each('--create'), save, ...each('--delete'), write);
    t.same((await show()).match(/cli-\S+/g), ['cli-prefer-app']);
  });

t.test('a root that fits two revisions is no base', async (t) => {
  const { run, must, edit, clock } = await cluster(t);
  await must('crm resource param db set size 2', 'cibadmin --query > $HOME/f');
  clock.now -= clock.stepMs;
  clock.stepMs = 0;
  await must(CHANGE);
  edit(PORT, '2');
  edit(/ epoch="\d+"/, ' epoch="99"');
  t.match(await run(PUSH), { code: 0, output: 'reverts a change of primitive db: size' });
});

t.test('a script can delete a resource, and load another version of it', async (t) => {
  const { must, write, show } = await cluster(t);
  write(definition('', 2));
  await must('crm configure delete db', UPDATE);
  t.match(await show(), 'size=2');
});

t.test('show omits the hold of a removal, so STOPPED in a text is a stop', async (t) => {
  const { must, write, show } = await cluster(t);
  const pair = 'id="r.held-for-removal-7-was-Started" name="target-role" value="STOPPED"';
  await must(
    `cibadmin --modify --xml-text '<primitive id="db"><meta_attributes id="m"><nvpair ${pair}/></meta_attributes></primitive>'`,
  );
  const shown = await show();
  t.match(shown, 'the temporary stop of db is not shown: it belongs to a deletion or rename');
  t.notMatch(shown + (await must('pcs resource config')), 'STOPPED');
  await must(`cibadmin --delete --xml-text '<meta_attributes id="m"/>'`);
  write(definition('meta target-role=STOPPED'));
  await must(UPDATE);
  t.match(await show(), 'STOPPED');
});

t.test('no force stores a mask in the cluster', async (t) => {
  const { run, write, show } = await cluster(t);
  for (const mask of ['****', '******']) {
    write(`primitive new${mask.length} Thing params password=${mask}`);
    t.match(await run(UPDATE.replace('crm', 'crm -F')), { code: 1, output: 'the value of password is' });
    t.notMatch(await show(), 'primitive new');
  }
});

t.test('a generated file may omit a value with which its resource was created', async (t) => {
  const { must, write, show } = await cluster(t);
  await must('crm configure primitive vip Thing params ip=1 nic=lo op monitor interval=10s');
  write('primitive vip Thing params ip=2\n');
  t.notMatch(await must(UPDATE), 'revert');
  t.match(await show(), 'ip=2');
});
