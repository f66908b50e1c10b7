/** `main.mjs SUITE [NAME…]`: build, then run the suite's test files, or those whose path contains a NAME. */
import { readdirSync, readFileSync } from 'node:fs';
import { at, bootstrap } from '../../build/bootstrap.mjs';
import { buildExecutables, buildExecutablesQuickly, buildIfStale, generate } from '../../build/compile.mjs';
import { buildJs } from '../../build/typescript.mjs';
import { checkCommands, commandCoverage, recordCommands } from './commands.mjs';
import { startsProcesses } from './imports.mjs';
import { lineCoverage, recordLines, recordLinesOfCommands } from './lines.mjs';
import { SUITES } from './suites.mjs';

const [suiteName = 'default', ...names] = process.argv.slice(2);
const suite = SUITES[suiteName];
const measuresCoverage = suite === SUITES.coverage;
const checksCommands = suite === SUITES.integration && names.length === 0;
const compiled = (path) => at('dist', 'js', 'test', path);

function filesOf({ includes }) {
  return readdirSync(compiled('.'), { recursive: true })
    .filter((path) => path.endsWith('.test.js') && (names.length === 0 || names.some((name) => path.includes(name))))
    .filter((path) => includes(path, readFileSync(compiled(path), 'utf8')))
    .sort()
    .map(compiled);
}

bootstrap();
if (suite === SUITES.default && names.length === 0) await import('../../build/check.mjs');
buildJs();

const files = filesOf(suite);
if (files.length === 0) {
  const other = Object.values(SUITES).find((each) => filesOf(each).length > 0);
  const hint = other ? `; try: ${other.command} -- ${names.join(' ')}` : '';
  console.error(`No test file of this suite matches '${names.join(' ')}'${hint}`);
  process.exit(1);
}

if (measuresCoverage || startsProcesses(files)) {
  await (suite.needsMachineCode ? buildExecutables() : buildExecutablesQuickly());
  await buildIfStale('.generated', generate);
}

// Imported late: it needs the dependencies that bootstrap() installs.
const { runTests } = await import('./run.mjs');
if (checksCommands || measuresCoverage) recordCommands();
if (measuresCoverage || suite.measures) recordLines();
if (measuresCoverage) recordLinesOfCommands();
const report = await runTests(files, suite);
if (checksCommands) report.addCheck(await checkCommands(report.results));
const passed = report.finish();
if (measuresCoverage) {
  const { neverRun, summary } = await commandCoverage();
  console.log(['', 'Never run to success:', ...neverRun, '', ...summary, ''].join('\n'));
  console.log(lineCoverage().join('\n'));
}
if (suite.measures) console.log(lineCoverage(suite.measures).join('\n'));
process.exit(passed ? 0 : 1);
