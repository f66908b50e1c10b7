import { flag, list, maybe, number, object, text } from '../../answer/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { stagedCib, warnOfOtherScheduler } from '../schedule.js';

const GRAMMAR: Grammar<{ readonly file: string; readonly isTap: boolean }> = {
  usage: '[--tap] <file>',
  read(reader) {
    const leading = reader.keyword('--tap');
    const [file] = reader.need(/.+/, 'Expected <file>', FILE);
    return { file, isTap: (leading ?? reader.keyword('--tap')) !== undefined };
  },
};

const HELP = `Runs each scenario of the file on a simulation of the cluster, with any staged edits. The cluster itself is not touched. The command fails if an expectation does not hold. --tap prints the Test Anything Protocol.

  scenario "the site survives the loss of its node"
    fail node of website
    expect website started with database:Promoted
    expect cache not restarted

After each event, the cluster runs until it is idle:

  {fail|shutdown|return|standby|online|isolate} <node>
  split <node> [from <node> ...]
  heal
  quorum device [ffsplit|lms]
  {fail|return} quorum device
  fail device <rsc>
  move <rsc> [to <node>]
  ban <rsc> [from <node>]
  {clear|stop|start} <rsc>
  maintenance {on|off} [for {<node>|resource <rsc>}]
  fail monitor of <rsc> [on <node>]
  fail resource <rsc> [on <node>]
  fail {start|stop|promote|demote} of <rsc> [on <node>]
  cleanup <rsc>
  attribute <node> <name>=<value>
  ticket {grant|revoke|standby|activate} <ticket>
  time {<date>|+<duration>}

Expectations:

  expect <rsc> {started|promoted|unpromoted} [[not] on <node>]
      [with <rsc>] [apart from <rsc>] [instances <n>]
  expect <rsc> {stopped|not promoted} [on <node>]
  expect <rsc>[:<role>] [not] restarted [on <node>]
  expect <rsc> [not] active twice
  expect no resource active twice
  expect <operation> of <rsc> after <operation> of <rsc>
  expect <node> [not] fenced
  expect {no|one} node fenced

A <node> is a name, \`node of <rsc>\`, \`that node\` (of the latest event), \`all nodes\`, \`nodes with <name>=<value>\`, \`<node> and <node>\`, or \`each node\`, which repeats the scenario for every online node. Where the sides of a split race, an expectation must hold for every result.`;

export const TEST = command({
  name: 'test',
  summary: 'Test failover scenarios from a file, by simulation',
  help: HELP,
  examples: ['test failover.test', 'test --tap failover.test'],
  grammar: GRAMMAR,
  output: list(
    'scenario',
    object({
      name: text(),
      file: text(),
      line: number(),
      node: maybe(text('What `each node` stood for')),
      passed: flag(),
      failures: list(
        'failure',
        object({
          line: number(),
          statement: text(),
          problem: text(),
          why: maybe(text('The answer of `resource why` at that point')),
        }),
      ),
      assumptions: list('assumption', text()),
      warnings: maybe(list('warning', text(), 'Double runs that no expectation asks about')),
    }),
  ),
  async run({ file, isTap }, session) {
    const { loadTests, runTests } = await import('../../scenarios/run.js');
    const { resultsText, tapText } = await import('../../scenarios/text.js');
    const target = session.openWorkspace?.isChanged ? await session.cib() : undefined;
    const results = await runTests(session, await loadTests(session, file), await stagedCib(session), target);
    await warnOfOtherScheduler(session, await session.cib());
    const failed = results.some(({ passed }) => !passed);
    if (session.options.format !== 'text') return { failed, value: results };
    session.console.out(isTap ? tapText(results) : resultsText(results, session.console.paint));
    return { failed };
  },
});
