/** Every figure in docs/measurements.md has a command in the repository. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT, readPage } from '../../harness/examples.js';

const PAGE = readPage('docs/measurements.md');
const NPM_SCRIPTS = Object.keys(JSON.parse(readPage('package.json')).scripts);
const TESTS = readdirSync(join(CHECKOUT, 'test'), { recursive: true, encoding: 'utf8' }).filter((path) =>
  path.endsWith('.test.ts'),
);
const COMMAND = /`(?:[A-Z_]+=\S+ )*((?:npm|node) [^`]+)`/g;

const commandsIn = (text: string): string[] => [...text.matchAll(COMMAND)].map(([, command = '']) => command);
const exists = (path: string): boolean => existsSync(join(CHECKOUT, path));

/** The words of a command that name a script, a benchmark or a test that does not exist. */
function unknownNames(command: string): string[] {
  const [program, script = '', ...args] = command.replace(/^npm run /, 'npm ').split(' ');
  if (program === 'node') return exists(script.replace(/^dist\/js\/(.*)\.js$/, '$1.ts')) ? [] : [script];
  if (!NPM_SCRIPTS.includes(script)) return [script];

  const firstOption = args.findIndex((word) => /^--\w/.test(word));
  const operands = args.slice(1, firstOption === -1 ? undefined : firstOption);
  if (script === 'bench:cluster') return operands.filter((part) => !exists(`bench/cluster/${part}.mjs`));
  if (/^test(?::(?:integration|system|long))?$/.test(script))
    return operands.filter((filter) => !TESTS.some((path) => path.includes(filter)));
  return [];
}

t.test('each section with figures names a command', async (t) => {
  for (const section of PAGE.split(/^#{2,} /m).slice(1)) {
    const [title = '', ...lines] = section.split('\n');
    if (/\d/.test(lines.join('\n'))) t.not(commandsIn(section).length, 0, title);
  }
});

t.test('the scripts, benchmarks and tests that the commands name exist', async (t) => {
  for (const command of commandsIn(PAGE)) t.same(unknownNames(command), [], command);
});

t.test('unknown names are found', async (t) => {
  for (const [command, name] of [
    ['node bench/missing.mjs --runs 3', 'bench/missing.mjs'],
    ['node dist/js/test/long/missing.test.js', 'dist/js/test/long/missing.test.js'],
    ['npm run missing', 'missing'],
    ['npm run bench:cluster -- load missing --runs 2', 'missing'],
    ['npm run test:long -- long/kills long/missing', 'long/missing'],
  ] as const)
    t.same(unknownNames(command), [name], command);
});
