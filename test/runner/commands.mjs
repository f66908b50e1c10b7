// @ts-check
/** Records which commands succeed during a test run. test/integration/coverage/ compares them with the command tables. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { at } from '../../build/bootstrap.mjs';

export const COMMANDS_CHECK = 'every command has succeeded in a test';
const LOG = at('dist', `successes-${process.pid}.jsonl`);

/** @param {string} name */
const moduleUrl = (name) => pathToFileURL(at('dist', 'js', 'test', 'integration', 'coverage', `${name}.js`)).href;

/** @returns the environment that preloads the recorder into Node.js processes */
export function recordCommands() {
  writeFileSync(LOG, '');
  process.on('exit', () => rmSync(LOG, { force: true }));
  // A process that a test starts as another user may be unable to read the checkout.
  const preload = `await import(${JSON.stringify(moduleUrl('recorder'))})
    .then(({ record }) => record(${JSON.stringify(LOG)}), () => {})`;
  const option = `--import=data:text/javascript;base64,${Buffer.from(preload).toString('base64')}`;
  return { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} ${option}`.trim() };
}

/** @returns {Promise<{ summary: string[], neverRun: string[], problems: string[] }>} */
export async function commandCoverage() {
  const lines = new Set(readFileSync(LOG, 'utf8').split('\n').slice(0, -1));
  const { assess } = await import(moduleUrl('assess'));
  return assess([...lines].map((line) => JSON.parse(line)));
}

const RUNS_COMMANDS =
  /^(?:integration\/)?(?:docs|lib\/(?:editing|health|history|hosts|lab|setup)|shell|tools|exercises|web)\//;
/** These run only if the cases are available, so no command may depend on them. */
const LACKS_FETCHED_DATA = /scheduler-cases/;

/**
 * Fails for a command that no test has run, unless a test that might have run it was skipped or failed.
 * @param {readonly { name: string, failed: number, skips: string[] }[]} results
 * @param {boolean} isWhole whether all files have run
 */
export async function checkCommands(results, isWhole) {
  if (!isWhole) return { skips: ['the check of commands needs a whole run of npm run test:integration'] };
  const { problems } = await commandCoverage();
  if (problems.length === 0) return { passed: 1 };
  const incomplete = results
    .filter((file) => RUNS_COMMANDS.test(file.name))
    .find(({ failed, skips }) => failed > 0 || skips.some((reason) => !LACKS_FETCHED_DATA.test(reason)));
  if (incomplete) return { skips: [`${incomplete.name} did not run in full; ${problems.join('; ')}`] };
  const hint = 'Only runs on Node.js count: see "Coverage" in CONTRIBUTING.md.';
  return { failed: problems.length, problem: [...problems, hint].join('\n') };
}
