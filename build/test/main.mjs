/** `main.mjs SUITE [NAME…]`: lint, build, then run the suite's test files, or those whose path contains a NAME. */
import { readdirSync, readFileSync } from 'node:fs';
import { at, bootstrap, run } from '../bootstrap.mjs';
import { buildExecutables, buildJs, generate } from '../compile.mjs';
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
if (suite === SUITES.default) {
  run(process.execPath, [at('node_modules', '@biomejs', 'biome', 'bin', 'biome'), 'check', '.']);
  run(process.execPath, [at('node_modules', 'typescript', 'bin', 'tsc'), '-p', 'build/bun']);
}
buildJs();

const files = filesOf(suite);
if (files.length === 0) {
  const other = Object.values(SUITES).find((each) => filesOf(each).length > 0);
  const hint = other ? `; try: ${other.command} -- ${names.join(' ')}` : '';
  console.error(`No test file of this suite matches '${names.join(' ')}'${hint}`);
  process.exit(1);
}

await buildExecutables();
await generate();

// Imported late: it needs the dependencies that bootstrap() installs.
const { runTests } = await import('./run.mjs');
process.exit((await runTests(files, suite)) ? 0 : 1);
