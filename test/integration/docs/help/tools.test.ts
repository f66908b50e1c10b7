/** Runs the examples in the help of the tools. Those of one tool run in order, on one CIB file. */
import t from 'tap';
import { allOptions } from '../../../../lib/command/help.js';
import { parseArgs } from '../../../../lib/os/arguments/parse.js';
import { shellLine } from '../../../../lib/os/processes/shell-line.js';
import { crmReport, reportWords } from '../../../../shell/crm_report.js';
import { splitWords } from '../../../../shell/grammar/words.js';
import { TOOLS } from '../../../../tools/registry.js';
import { NEEDS_BZIP2 } from '../../../harness/bzip2.js';
import { runCommandLine } from '../../../harness/command-line.js';
import { workIn } from '../../../harness/directory.js';
import { installAgents, openSite, put } from './site.js';
import { FILES, linesFor, NOT_SIMULATED } from './tools-setup.js';

/** As with diff(1), a difference is exit status 1. */
const FINDS_DIFFERENCE = /^crm_(diff (?!.*--patch)|shadow --diff)/;
/** A plan with changes exits with 2. */
const PLANS = /--dry-run/;

const argumentsOf = (line: string): string[] =>
  splitWords(line)
    .slice(1)
    .map(({ text }) => text);

const tools = await Promise.all(Object.values(TOOLS).map((load) => load()));
for (const tool of tools) {
  if (!tool.examples) continue;
  t.test(tool.name, async (t) => {
    const HOME = t.testdir();
    workIn(t, HOME);
    put(HOME, FILES);
    const base = { ...installAgents(HOME), HOME, CIB_file: 'cib.xml', CIB_shadow_dir: HOME, METRONOME_DIR: HOME };
    for (const { command } of tool.examples ?? []) {
      if (NOT_SIMULATED.test(command)) {
        t.doesNotThrow(() => parseArgs(allOptions(tool), argumentsOf(command)), `only parsed: ${command}`);
        continue;
      }
      const env = { ...base, ...(command === 'crm_shadow --diff' && { CIB_shadow: 'test' }) };
      for (const line of linesFor(command)) {
        const { code, stderr } = await runCommandLine(line, { env });
        t.equal(code, FINDS_DIFFERENCE.test(line) ? 1 : PLANS.test(line) ? 2 : 0, line, { stderr });
      }
    }
  });
}

t.test('crm_report', NEEDS_BZIP2, async (t) => {
  const directory = t.testdir();
  workIn(t, directory);
  const { run, output } = openSite(directory, {});
  for (const { command } of crmReport.examples ?? []) {
    const words = reportWords(parseArgs(crmReport.options, argumentsOf(command)), false);
    t.ok(await run(`report ${shellLine(words)}`), command, { output: output() });
  }
});
