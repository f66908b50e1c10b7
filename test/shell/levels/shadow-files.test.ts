import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { saveEdits } from '../../../shell/drafts/offer.js';
import { CHECKOUT } from '../../harness/examples.js';
import { bench, SMALL } from '../harness.js';

const FIXTURE = join(CHECKOUT, 'test/golden/stores/export-1.draft');
const EDIT = ['cib new a', 'resource meta web set priority 7', 'cib use live'];
const site = (home: string, cib = SMALL) => ({
  ...bench(home, { cib, answers: [], env: { CIB_shadow_dir: home, HOME: home } }),
  file: join(home, 'b.draft'),
});

for (const isStored of [false, true]) {
  t.test(`${isStored ? 'format 1' : 'an export'} merges after an import`, async (t) => {
    const { run, output, file } = site(t.testdir());
    t.ok(await run(...EDIT, `cib export a ${file}`, 'cib delete a', 'resource meta vip set priority 3'), output());
    t.equal(statSync(file).mode & 0o777, 0o600);
    t.ok(await run(`cib import ${isStored ? `${FIXTURE} b` : file}`, 'cib use live', 'cib commit b force'), output());
    await run('configure show');
    t.match(output(), /priority=3.*priority=7/s);
  });
}

t.test('a damaged, newer or foreign export is refused', async (t) => {
  const { run, output, file } = site(t.testdir(), SMALL.replace(/alpha|beta/g, '$&2'));
  const text = readFileSync(FIXTURE, 'utf8');
  for (const [content, error] of [
    [text.slice(0, 300), 'damaged'],
    [text.replace('nginx', 'other'), 'damaged'],
    [text.replace('"format": 1', '"format": 2'), 'format 2 is newer'],
    [text, 'another cluster, with the nodes alpha'],
  ] as const) {
    writeFileSync(file, content);
    t.notOk(await run(`cib import ${file}`));
    t.match(output(), error);
    t.notOk(await run('cib use b'));
  }
});

for (const verb of ['delete', 'reset']) {
  t.test(`at the prompt, ${verb} asks only about edits`, async (t) => {
    const { run, session } = site(t.testdir());
    await run('cib new clean', ...EDIT);
    const answers = ['n', 'y'];
    session.prompter = async () => answers.shift() ?? 'n';
    t.ok(await run(`cib ${verb} clean`));
    t.notOk(await run(`cib ${verb} a`));
    t.ok(await run(`cib ${verb} a`));
    t.same(answers, []);
  });
}

t.test('errors point to the copy', async (t) => {
  const { run, output, session } = site(t.testdir());
  for (const line of ['cib new a', 'cib log', 'configure', 'undo', 'property batch-limit=3']) await run(line);
  await saveEdits(session);
  session.dropWorkspace();
  await run('cib use live', 'resume');
  t.match(output(), /shadow copy has no change history.*cib reset a.*shadow copy a has saved edits/s);
});
