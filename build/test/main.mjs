/** `main.mjs SUITE [NAME…]`: build, then run the suite's test files, or those whose path contains a NAME. */
import { readdirSync, readFileSync } from 'node:fs';
import { at, bootstrap } from '../bootstrap.mjs';
import { buildExecutables, generate } from '../compile.mjs';
import { buildJs } from '../typescript.mjs';
import { startsProcesses } from './imports.mjs';
import { SUITES } from './suites.mjs';

const [suiteName = 'default', ...names] = process.argv.slice(2);
const suite = SUITES[suiteName];
const compiled = (path) => at('dist', 'js', 'test', path);

function filesOf({ includes }) {
  return readdirSync(compiled('.'), { recursive: true })
    .filter((path) => path.endsWith('.test.js') && (names.length === 0 || names.some((name) => path.includes(name))))
    .filter((path) => includes(path, readFileSync(compiled(path), 'utf8')))
    .sort()
    .map(compiled);
}

bootstrap();
if (suite === SUITES.default && names.length === 0) await import('../check.mjs');
buildJs();

const files = filesOf(suite);
if (files.length === 0) {
  const other = Object.values(SUITES).find((each) => filesOf(each).length > 0);
  const hint = other ? `; try: ${other.command} -- ${names.join(' ')}` : '';
  console.error(`No test file of this suite matches '${names.join(' ')}'${hint}`);
  process.exit(1);
}

if (startsProcesses(files)) {
  await buildExecutables();
  await generate();
}

// Imported late: it needs the dependencies that bootstrap() installs.
const { runTests } = await import('./run.mjs');
process.exit((await runTests(files, suite)) ? 0 : 1);
