// @ts-check
/** Compiles TypeScript to dist/js, and checks types. These are separate steps, since only the first is quick. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { at, findBun, run } from './bootstrap.mjs';
import { step } from './progress.mjs';

const PROJECTS = ['.', 'web/page', 'build', 'build/bun'];

/** @param {string[]} args */
export const tsc = (...args) =>
  run(process.execPath, [at('node_modules', 'typescript', 'bin', 'tsc'), ...args], { stdio: ['ignore', 2, 2] });

/**
 * Unlike the modification time, this also advances when a file is moved into place.
 * @param {string} path
 */
const changedAt = (path) => statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0;

/** @param {string} directory */
const filesIn = (directory) => readdirSync(directory, { recursive: true, encoding: 'utf8' });

function sourceFiles() {
  /** @type {{ include: string[], exclude: string[] }} */
  const { include, exclude } = JSON.parse(readFileSync(at('tsconfig.json'), 'utf8'));
  return include
    .flatMap((entry) => (entry.endsWith('.ts') ? [entry] : filesIn(at(entry)).map((name) => `${entry}/${name}`)))
    .filter((path) => /(?<!\.d)\.ts$/.test(path) && !exclude.some((directory) => path.startsWith(`${directory}/`)));
}

/** The output of a source that has moved would still be tested, and could be imported. */
function removeStaleOutput() {
  for (const name of filesIn(at('dist', 'js'))) {
    const [, stem] = /^(.*)\.js(?:\.map)?$/.exec(name) ?? [];
    if (stem !== undefined && !existsSync(at(`${stem}.ts`))) rmSync(at('dist', 'js', name));
  }
}

/** Compiles the files that have changed. `isolatedModules` makes each output depend on its own source only. */
export function buildJs() {
  mkdirSync(at('dist', 'js'), { recursive: true });
  removeStaleOutput();
  const configuredAt = Math.max(changedAt(at('tsconfig.json')), changedAt(at('package-lock.json')));
  const changed = sourceFiles().filter(
    (path) => Math.max(configuredAt, changedAt(at(path))) >= changedAt(at('dist', 'js', path.replace(/ts$/, 'js'))),
  );
  if (changed.length === 0) return;
  const project = at('dist', 'tsconfig.changed.json');
  const compilerOptions = { noCheck: true, noResolve: true, incremental: false, tsBuildInfoFile: null, types: [] };
  const files = changed.map((path) => at(path));
  writeFileSync(project, JSON.stringify({ extends: at('tsconfig.json'), compilerOptions, files, include: [] }));
  step('Compiling for Node', () => tsc('-p', project));
}

/**
 * The types of the library's results are generated from the commands' shapes. Bun reads the source, which is quicker.
 * @param {string} directory
 */
export function writeResultTypes(directory) {
  const bun = findBun();
  if (!bun) buildJs();
  const module = bun ? './completions/library-types.ts' : './dist/js/completions/library-types.js';
  const script = `import('${module}').then((types) => types.writeResultTypes(${JSON.stringify(directory)}))`;
  run(bun ?? process.execPath, ['--eval', script]);
}

export function checkTypes() {
  // tsconfig.json merges this directory with shell/library.
  writeResultTypes(at('dist', 'result-types'));
  step('Checking types', () => {
    // Each further checker would resolve the shared types again, which costs more CPU time than it saves in waiting.
    for (const project of PROJECTS) tsc('-p', project, '--noEmit', '--checkers', '1');
  });
}
