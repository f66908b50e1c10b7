/** The steps of a build: the executables, completions and man pages. */
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { at, bootstrap, findBun, root, run } from './bootstrap.mjs';
import { identifyBuild } from './identity.mjs';
import { buildLibrary } from './library.mjs';
import { writeLicences } from './package/licences.mjs';
import { buildPage } from './page.mjs';
import { step } from './progress.mjs';
import { disableUnsafeVariables, requireReviewedVariables } from './runtime-variables.mjs';
import { buildJs } from './typescript.mjs';

/** Commands that are not in `tools/registry.ts`. */
const OTHER_COMMANDS = [
  'corosync',
  'crm',
  'crm_report',
  'metronome',
  'metronome-postgresql',
  'pacemaker-attrd',
  'pacemaker-based',
  'pacemaker-execd',
  'pacemaker-remoted',
  'pacemaker-controld',
  'pacemaker-schedulerd',
  'pacemaker-fenced',
  'pcs',
  'pcsd',
];

/** Writes commands that run on Node, with these variables set. */
function writeNodeScripts(names, env = {}) {
  const exports = Object.entries(env).map(([name, text]) => `export ${name}='${text.replaceAll("'", "'\\''")}'\n`);
  for (const name of names) {
    const file = at('dist', 'bin', name);
    const script = `#!/bin/sh
${exports.join('')}here=$(dirname "$(readlink -f "$0")")
METRONOME_ARGV0=${name} exec node "$here/../js/main.js" "$@"
`;
    rmSync(file, { force: true });
    writeFileSync(file, script);
    chmodSync(file, 0o755);
  }
}

/** @param options see build/bun/compile.js */
export function compileExecutable(bun, options) {
  const runtime =
    options.cross?.executablePath ?? execFileSync(bun, ['--print', 'process.execPath'], { encoding: 'utf8' }).trim();
  requireReviewedVariables(readFileSync(runtime));
  run(bun, [at('build', 'bun', 'compile.js'), JSON.stringify(options)], { stdio: ['ignore', 'ignore', 2] });
  const content = readFileSync(options.outfile);
  // An executable that cannot be patched must not remain.
  rmSync(options.outfile);
  disableUnsafeVariables(content);
  writeFileSync(options.outfile, content, { mode: 0o755 });
}

/** The executable loads koffi's addon from its own directory (build/bun/native.js). */
function copyNativeAddon() {
  for (const libc of ['linux', 'musl']) {
    const part = join(`${libc}_${process.arch}`, 'koffi.node');
    const from = at('node_modules', '@koromix', `koffi-linux-${process.arch}`, part);
    if (existsSync(from)) cpSync(from, at('dist', 'koffi', part));
  }
}

const SOURCES = [
  'main.ts',
  'package-lock.json',
  'agents',
  'build',
  'cib',
  'completions',
  'daemon',
  'lib',
  'shell',
  'tools',
  'web',
];

/** The latest modification time in a file tree. */
function lastChange(path) {
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  return Math.max(stat.mtimeMs, ...readdirSync(path).map((name) => lastChange(join(path, name))));
}

function isUpToDate(name) {
  const marker = at('dist', name);
  return existsSync(marker) && statSync(marker).mtimeMs >= Math.max(...SOURCES.map((source) => lastChange(at(source))));
}

/** Runs `build` unless its marker is newer than the sources. */
async function buildIfStale(name, build) {
  if (isUpToDate(name)) return;
  const marker = at('dist', name);
  const startedAt = new Date();
  await build();
  writeFileSync(marker, '');
  utimesSync(marker, startedAt, startedAt);
}

/** Marker files for the two kinds of executable. Cross builds always use bytecode, which Bun's JIT compiles. */
const MACHINE_CODE = '.compiled';
const BYTECODE = '.bytecode';
const DEFAULT_KIND = process.env.METRONOME_BYTECODE === '1' ? BYTECODE : MACHINE_CODE;

function invalidateExecutable() {
  for (const marker of [MACHINE_CODE, BYTECODE]) rmSync(at('dist', marker), { force: true });
}

export const buildExecutables = (kind = DEFAULT_KIND) => buildIfStale(kind, () => compileExecutables(kind));

/** Reuses an up-to-date ahead-of-time build, and otherwise builds bytecode. */
export const buildExecutablesQuickly = () => buildExecutables(isUpToDate(MACHINE_CODE) ? DEFAULT_KIND : BYTECODE);

/** Bun reads the source, so that the executable does not need dist/js. */
async function toolNames(bun) {
  if (!bun) return Object.keys((await import('../dist/js/tools/registry.js')).TOOLS);
  const names = `JSON.stringify(Object.keys(require('./tools/registry.ts').TOOLS))`;
  return JSON.parse(execFileSync(bun, ['--print', names], { cwd: root, encoding: 'utf8' }));
}

async function compileExecutables(kind) {
  bootstrap();
  const bun = findBun();
  if (!bun) buildJs();
  invalidateExecutable();
  buildPage();
  rmSync(at('dist', 'agents'), { recursive: true, force: true });
  cpSync(at('agents'), at('dist', 'agents'), { recursive: true });
  const names = [...(await toolNames(bun)), ...OTHER_COMMANDS];
  rmSync(at('dist', 'bin'), { recursive: true, force: true });
  mkdirSync(at('dist', 'bin'), { recursive: true });
  const identity = identifyBuild();
  writeFileSync(at('dist', 'build.json'), JSON.stringify({ ...identity, commands: names }));
  if (bun) {
    const aot = kind === MACHINE_CODE;
    step(`Compiling the executable to ${aot ? 'machine code' : 'bytecode'}`, () =>
      compileExecutable(bun, { outfile: at('dist', 'metronome'), identity, aot }),
    );
    step('Bundling the library', () => buildLibrary(bun, identity));
    copyNativeAddon();
    writeLicences(at('dist', 'licences'));
    for (const name of names) symlinkSync('../metronome', at('dist', 'bin', name));
  } else {
    console.error('Bun is missing: the commands will run on Node.');
    writeNodeScripts(names);
  }
}

/** Replaces the executable with scripts for Node, until the next build. */
export function runCommandsOnNode(env) {
  invalidateExecutable();
  rmSync(at('dist', 'metronome'), { force: true });
  const names = readdirSync(at('dist', 'bin'));
  writeNodeScripts(names, env);
  process.on('exit', () => writeNodeScripts(names));
}

/** Completions for bash, zsh and fish, and man pages, from the tables of the commands. */
export const generate = () =>
  buildIfStale('.generated', async () => {
    const { writeGenerated } = await import('../dist/js/completions/main.js');
    await writeGenerated(at('dist', 'share'));
  });

/** Brings all of dist/ up to date. */
export async function buildAll() {
  bootstrap();
  buildJs();
  await buildExecutables();
  await generate();
}

/** Makes a complete build that is identified by the current commit. Recompiles even if only the commit has changed. */
export async function buildRelease() {
  const file = at('dist', 'build.json');
  const isCurrent = existsSync(file) && JSON.parse(readFileSync(file, 'utf8')).commit === identifyBuild().commit;
  if (!isCurrent) invalidateExecutable();
  await buildAll();
}
