import { flag, list, maybe, number, object, text } from '../../answer/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { stagedCib, warnIfUnreliable } from '../schedule.js';

const GRAMMAR: Grammar<{ readonly file: string; readonly isTap: boolean; readonly isLab: boolean }> = {
  usage: '[--lab] [--tap] <file>',
  read(reader) {
    const options = () => [reader.keyword('--lab', '--tap'), reader.keyword('--lab', '--tap')];
    const leading = options();
    const [file] = reader.need(/.+/, 'Expected <file>', FILE);
    const given = [...leading, ...options()];
    return { file, isTap: given.includes('--tap'), isLab: given.includes('--lab') };
  },
};

const HELP = `Runs each scenario of the file on a simulation of the cluster, with any staged edits. The cluster itself is not touched. The command fails if an expectation does not hold. --tap prints the Test Anything Protocol.

--lab runs each scenario on real daemons instead, in a temporary copy of the cluster whose agents are stand-ins. A scenario that a lab cannot reproduce is skipped; the command fails if all are.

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
  readsStatus: true,
  previews: false,
  summary: 'Test failover scenarios from a file, by simulation or in a lab',
  help: HELP,
  examples: ['test failover.test', 'test --tap failover.test', 'test --lab failover.test'],
  grammar: GRAMMAR,
  output: list(
    'scenario',
    object({
      name: text(),
      file: text(),
      line: number(),
      node: maybe(text('What `each node` stood for')),
      passed: flag(),
      skipped: maybe(text('Why --lab could not run it')),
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
  async run({ file, isTap, isLab }, session) {
    const { loadTests, runTests } = await import('../../scenarios/run.js');
    const { resultsText, resultText, summaryText, tapText } = await import('../../scenarios/text.js');
    if (isLab) {
      const { runLabTests } = await import('../../scenarios/lab.js');
      const isText = session.options.format === 'text';
      const results = await runLabTests(session, await loadTests(session, file), await stagedCib(session), (result) => {
        if (isText && !isTap) session.console.out(resultText(result, session.console.paint));
      });
      const failed = results.some(({ failures }) => failures.length > 0) || !results.some(({ passed }) => passed);
      if (!isText) return { failed, value: results };
      session.console.out(isTap ? tapText(results) : summaryText(results));
      return { failed };
    }
    const target = session.openWorkspace?.isChanged ? await session.cib() : undefined;
    const results = await runTests(session, await loadTests(session, file), await stagedCib(session), target);
    await warnIfUnreliable(session, await session.cib());
    const failed = results.some(({ passed }) => !passed);
    if (session.options.format !== 'text') return { failed, value: results };
    session.console.out(isTap ? tapText(results) : resultsText(results, session.console.paint));
    return { failed };
  },
});
