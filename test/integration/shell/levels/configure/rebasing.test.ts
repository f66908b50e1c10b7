/** What a session in `configure` sees and commits while others change the cluster. */
import { readFileSync, writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import type { LiveClient } from '../../../../../lib/clients/cib/client.js';
import { type BenchOptions, bench } from '../../../../shell/harness.js';
import { startSite } from '../../../lib/editing/shadow/site.js';

const { home, env, crm, copy, refused, show } = await startSite(t);

await crm('configure property stonith-enabled=false maintenance-mode=false');
await crm('configure primitive a lsb:a params x=1');
await crm('configure primitive b lsb:b');
await crm('cib new start');

/** A session in `configure` on the initial configuration. Each call runs lines, and returns what they printed. */
async function operator(t: Test, options: BenchOptions = {}) {
  await crm('cib commit start replace');
  const shell = bench(home, { env, ...options });
  t.teardown(() => shell.session.disconnect());
  await shell.run('configure', 'show');
  shell.output();
  const type = async (...lines: string[]): Promise<string> => {
    await shell.run(...lines);
    return shell.output();
  };
  return { ...shell, type };
}

t.test('with nothing staged, every command sees the present configuration', async (t) => {
  const { type } = await operator(t);
  await crm('configure property maintenance-mode=true');
  t.match(await type('save -'), 'maintenance-mode=true');
  await crm('configure property maintenance-mode=false');
  t.match(await type('get_property maintenance-mode'), /^false/);
  await crm('configure property maintenance-mode=true');
  await type('property maintenance-mode=false', 'commit');
  t.match(await show(), 'maintenance-mode=false');
});

t.test('staged edits are rebased, and can still be undone and redone', async (t) => {
  const { type, session } = await operator(t);
  await type('set a.x 2', 'rename b z');
  await crm('configure primitive c lsb:c');
  await crm('resource stop b');
  t.equal(await type('order o c z'), '');
  await crm('configure rename a y');
  const steps = [];
  for (const step of ['show', 'undo', 'undo', 'undo', 'redo', 'redo', 'redo']) {
    await type(step);
    await crm(`resource meta c set priority ${steps.length}`);
    const shown = await type('show');
    t.match(shown, `priority=${steps.length}`);
    steps.push(shown.match(/(?<=^primitive )\w|x=\d|^order/gm)?.join(' '));
  }
  const states = ['b c y x=1', 'b c y x=2', 'c y x=2 z', 'c y x=2 z order'];
  t.same(
    steps,
    [3, 2, 1, 0, 1, 2, 3].map((at) => states[at]),
  );
  t.equal(session.openWorkspace?.steps, 3);
  await type('commit');
  t.match(await show(), /primitive y .*x=2.*primitive z .*Stopped.*order o c z/s);
});

t.test('edits that were committed concurrently are no longer staged', async (t) => {
  const { type } = await operator(t);
  await type('set a.x 2');
  await crm('configure set a.x 2');
  t.match(await type('diff'), /^INFO: the cluster now has all staged edits/);
});

t.test('a conflict is shown once when it arises, and again by commands that preview the commit', async (t) => {
  const { type, result } = await operator(t);
  await type('set a.x 2');
  await crm('configure set a.x 3', { CIB_comment: 'more room' });
  const conflict = /primitive a: attribute x: was 1, mine is 2, theirs is 3 \(.*, revision [\d.]+: "more room"\)/;
  t.match(await type('show a'), conflict);
  t.notMatch(await type('set a.x 2', 'primitive c lsb:c', 'show a'), 'conflict');
  t.match(await type('impact'), conflict);
  t.match(await type('diff'), new RegExp(`${conflict.source}.*x=3.*x=2`, 's'));
  t.match(await type('verify'), conflict);
  t.notOk(result().ok);
  t.match(await type('rebase theirs'), 'discarding your change: primitive a: attribute x');
  t.match(await type('show'), /x=3.*primitive c/s);
  t.notMatch(await show(), 'primitive c', 'a rebase writes nothing');
});

t.test('staging their value ends a conflict', async (t) => {
  const { type, session } = await operator(t);
  await type('set a.x 2', 'delete b');
  await crm('configure set a.x 3');
  await type('set a.x 3', 'show');
  t.equal(session.conflict, undefined);
});

t.test('a draft is rebased when it is resumed, and has kept its rename', async (t) => {
  const first = await operator(t, { answers: [false] });
  await first.type('rename b z', 'up');
  const { type } = await operator(t, { answers: [] });
  await crm('configure location l b 1: n1');
  t.match(await type('resume', 'show l'), 'location l z 1: n1');
  await type('resume drop');
});

/** A terminal on which conflicts are resolved by writing a wrong timeout, and the commit is then declined. */
async function resolvingInEditor(t: Test) {
  const edit = (file: string) =>
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^(\s*params x=)2/m, '$19 op monitor interval=often'));
  const shell = await operator(t, { answers: [false], edit });
  shell.session.console.prompt = async () => 'edit';
  return shell;
}

t.test('a resolution that was written in the editor stays staged if the commit is declined', async (t) => {
  const { type, session } = await resolvingInEditor(t);
  await type('set a.x 2');
  await crm('configure set a.x 3');
  t.match(await type('commit'), /their change: primitive a: attribute x=3.*your change: primitive a: attribute x=2/s);
  t.match(await show('a'), 'x=3');
  t.match(await type('show a'), 'x=9');
  t.equal(session.conflict, undefined);
});

t.test('a resolution that was written in the editor is kept in a shadow copy', async (t) => {
  const { type } = await resolvingInEditor(t);
  await crm('cib new s force');
  await copy('configure set a.x 2');
  await crm('configure set a.x 3');
  await type('cib commit s');
  t.match(await show('a'), 'x=3');
  t.match(await copy('configure show a'), 'x=9');
  t.notMatch(await crm('cib status s'), /conflict/i);
});

t.test('a rename that leaves no trace is known from the record of a copy, and from the journal', async (t) => {
  const edits = ['configure rename b z', 'resource meta z set priority 1'];
  for (const [renamer, other] of [
    [copy, crm],
    [crm, copy],
  ] as const) {
    await crm('cib commit start replace');
    await crm('cib new s force');
    for (const line of edits) await renamer(line);
    await other('configure location l b 1: n1');
    await crm('cib commit s');
    t.match(await show(), /primitive z .*priority=1.*location l z/s);
    await crm('cib commit start replace');
    await crm('cib new s force');
    for (const line of edits) await renamer(line);
    await other('configure delete b');
    t.match(await refused('cib commit s'), /(mine|theirs) is deleted/, 'it does not return under its new name');
  }
});

t.test('an undo shows what it reverts, and asks if the history has several changes as one', async (t) => {
  const { type, session } = await operator(t, { rows: 50, answers: [false, false] });
  await crm('configure set a.x 2');
  t.match(await type('cib undo'), /- params x=2\n +\+ params x=1\nNothing will .*\nUndo the last change, /);
  const client = (await session.cib()) as LiveClient;
  const history = client.history.bind(client);
  client.history = async (range) => (await history(range)).map((entry) => ({ ...entry, revisions: 10 }));
  const [revision] = /\d+\.\d+\.0/.exec(await crm('cib log 1')) ?? [];
  t.match(await type(`cib undo ${revision}`), /reverts 10 changes.*x=1\nNothing will .*\nUndo all 10 changes/s);
  t.match(await show('a'), 'x=2');
  await type(`cib undo ${revision} force`);
  t.match(await show('a'), 'x=1');
});

t.test('the undo of a named revision shows its diff once', async (t) => {
  const { type } = await operator(t, { rows: 50, answers: [] });
  await crm('configure set a.x 2');
  const [revision] = /\d+\.\d+\.0/.exec(await crm('cib log 1')) ?? [];
  t.equal((await type(`cib undo ${revision}`)).match(/- params x=2/g)?.length, 1);
  t.match(await show('a'), 'x=1');
});
