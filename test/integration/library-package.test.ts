/** The library as the npm package has it, without any other package nearby. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CRM } from '../harness/crm.js';
import { matchGolden } from '../harness/golden.js';
import { startLab } from '../harness/lab-shell.js';
import { testExamples } from '../harness/library-examples.js';
import { repository } from '../harness/repository.js';

const ROOT = repository(import.meta.dirname);
const LIBRARY = join(ROOT, 'dist', 'library');
const needsBun = { skip: !existsSync(join(ROOT, 'dist', 'koffi')) && 'the library is bundled by Bun' };

function createProject(t: Test): string {
  const cwd = mkdtempSync(join(tmpdir(), 'project-'));
  t.teardown(() => rmSync(cwd, { recursive: true }));
  for (const path of ['package.json', 'dist/build.json', 'dist/library', 'dist/koffi'])
    cpSync(join(ROOT, path), join(cwd, 'node_modules', 'metronome', path), { recursive: true });
  return cwd;
}

t.test('the interface is the committed one, and refers to nothing internal', needsBun, async (t) => {
  const files = readdirSync(LIBRARY).filter((name) => name.endsWith('.d.ts'));
  const read = (name: string): string => readFileSync(join(LIBRARY, name), 'utf8').replace(/^ *\/\*\*.*?\*\/\n/gms, '');
  // The commands' schemas have tests of their own.
  const declarations = files
    .filter((name) => name !== 'command-results.d.ts')
    .sort()
    .map((name) => `// ${name}\n${read(name)}`)
    .join('\n');
  const names = Object.keys(await import(join(LIBRARY, 'index.js')));
  matchGolden(t, 'library-interface.txt', `// index.js exports ${names.join(', ')}\n\n${declarations}`);
  const imported =
    files
      .map(read)
      .join('')
      .match(/(?<=(?:from |import[ (]|<reference \w+=)['"])[^'"]+/g) ?? [];
  t.same(
    imported.filter((path) => !files.includes(path.replace(/^\.\/(.*)\.js$/, '$1.d.ts'))),
    [],
  );
});

t.test("the package's other files resolve, but not the library's chunks", needsBun, async (t) => {
  const { resolve } = createRequire(join(createProject(t), 'program.js'));
  for (const path of ['package.json', 'dist/build.json']) t.ok(resolve(`metronome/${path}`));
  t.throws(() => resolve('metronome/dist/library/index.js'), { code: 'ERR_PACKAGE_PATH_NOT_EXPORTED' });
});

const TYPED_PROGRAM = `
import { type Answer, type Cluster, type CommitOptions, type Message, open, type Remarks } from 'metronome';
import type { Results, Value, Variables } from 'metronome';
type Same<A, B> = [A, B] extends [B, A] ? (0 extends 1 & A ? false : true) : false;
const isA = <Wanted,>() => <Given,>(_: Answer<Given>, ..._same: Same<Given, Wanted> extends true ? [] : [never]) => {};
declare const name: string, words: Value[], frozen: readonly string[], options: CommitOptions;
const cluster: Cluster = await open();

const holds: boolean | undefined = (await cluster.run(['expect', name, 'started'], options)).result?.holds;
const online: boolean | undefined = (await cluster.run(['get', 'nodes', ...words])).result?.[0]?.online;
const id: string | undefined = (await cluster.run(['node', 'standby'], { dryRun: true })).result?.plan_id;
isA<Results['cib log']>()(await cluster.run(['cib', 'log', 5]));
isA<Results['configure xpath']>()(await cluster.run(['configure', 'xpath', 'show', name] as const));
isA<unknown>()(await cluster.run(['configure', 'apply', name, '--dry-run']));
isA<unknown>()(await cluster.run(['cib', name]));
isA<unknown>()(await cluster.run(['desc', name]));
isA<unknown>()(await cluster.run(words));
isA<unknown>()(await cluster.run(frozen));
// @ts-expect-error
(await cluster.run(['expect', 'quorum'])).result?.hold;

// As written for 0.6.0
const answer: Answer = await cluster.run(['status']);
(await cluster.run(['expect', 'quorum'])).result as { holds: boolean };
(await cluster.run(['status'])).result as Record<string, unknown>;
(await cluster.run(['audit'])).result as { down: string[] }[];
const run: (words: readonly Value[], options?: CommitOptions) => Promise<Answer> = cluster.run;
const ids: Parameters<Cluster['get']> = ['nodes', name];
`;

t.test('results have types, and programs for the untyped ones still compile', needsBun, async (t) => {
  const cwd = createProject(t);
  writeFileSync(join(cwd, 'program.mts'), TYPED_PROGRAM);
  const args = '--noEmit --strict --exactOptionalPropertyTypes --module nodenext --target es2022 program.mts'.split(
    ' ',
  );
  const { status, stdout } = spawnSync(join(ROOT, 'node_modules', '.bin', 'tsc'), args, { cwd, encoding: 'utf8' });
  t.same({ status, stdout }, { status: 0, stdout: '' });
});

const SLOPPY_AGENT = `#!/bin/sh
echo '<resource-agent name=A><longdesc>1 < 2</longdesc><parameters><parameter name=colour /></parameters></resource-agent>'
`;

/** Running the agent needs koffi, its metadata xmldom, and the invalid CIB libxml2. */
const PROGRAM = `
import assert from 'node:assert';
const state = () => [
  process.eventNames(), process.cwd(), process.umask(), { ...process.env }, process.exitCode, Error.stackTraceLimit,
  [globalThis, Reflect, Object.prototype, Array.prototype, String.prototype].map(Object.getOwnPropertyNames),
];
await new Promise(setImmediate);
const before = state();
const { open } = await import('metronome');
const cib = (resources) => \`<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config/><nodes/><resources>\${resources}</resources><constraints/></configuration><status/></cib>\`;
async function create(xml, parameter) {
  const transaction = await (await open({ xml })).transaction();
  await transaction.update('property stonith-enabled=false\\nprimitive a ocf:test:A params ' + parameter);
  await transaction.commit();
}
await create(cib(''), 'colour=red');
await assert.rejects(create(cib(''), 'color=red'), /colour/);
await assert.rejects(create(cib('<surplus/>'), 'colour=red'), { name: 'MetronomeError', message: /surplus/ });
assert.deepStrictEqual(state(), before);
`;

t.test(
  'the bundle finds what it loads on demand, prints nothing, and leaves the process as it was',
  needsBun,
  async (t) => {
    const cwd = createProject(t);
    mkdirSync(join(cwd, 'resource.d', 'test'), { recursive: true });
    writeFileSync(join(cwd, 'resource.d', 'test', 'A'), SLOPPY_AGENT, { mode: 0o755 });
    writeFileSync(join(cwd, 'program.mjs'), PROGRAM);
    const env = { HOME: cwd, METRONOME_DIR: cwd, OCF_ROOT: cwd };
    for (const runtime of [process.execPath, join(ROOT, 'node_modules', '.bin', 'bun')]) {
      const { status, stdout, stderr } = spawnSync(runtime, ['program.mjs'], { cwd, env, encoding: 'utf8' });
      t.same({ status, stdout, stderr }, { status: 0, stdout: '', stderr: '' }, runtime);
    }
  },
);

t.test('without its addon, the bundle says so, and does not blame the agent', needsBun, async (t) => {
  const cwd = createProject(t);
  rmSync(join(cwd, 'node_modules', 'metronome', 'dist', 'koffi'), { recursive: true });
  mkdirSync(join(cwd, 'resource.d', 'test'), { recursive: true });
  writeFileSync(join(cwd, 'resource.d', 'test', 'A'), SLOPPY_AGENT, { mode: 0o755 });
  const program = `const { check } = await import('metronome');
    for (const _ of [1, 2])
      await check('primitive a ocf:test:A params typo=1').catch((error) => console.log(error.code, error.message));`;
  writeFileSync(join(cwd, 'program.mjs'), program);
  const env = { HOME: cwd, METRONOME_DIR: cwd, OCF_ROOT: cwd };
  const { stdout } = spawnSync(process.execPath, ['program.mjs'], { cwd, env, encoding: 'utf8' });
  t.match(stdout, /^(?:failed cannot load .*koffi\.node.*external\n){2}$/);
});

t.test('the examples run on a lab', needsBun, async (t) => {
  const { env, sh } = await startLab(t, 3);
  t.match(await sh('crm -w configure primitive power stonith:fence_lab'), { status: 0 });
  await testExamples(t, { cwd: createProject(t), crm: CRM[0], env });
});
