import { CibError } from '../../../cib/result/error.js';
import { LIVE_FIELDS } from '../../../lib/live-test/result.js';
import { flag, list, maybe, number, object, text } from '../../../lib/shape/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { type GivenOptions, withOptions } from '../../grammar/options.js';
import { positiveDuration } from '../../grammar/time.js';
import { command } from '../../level.js';
import type { TestResult } from '../../scenarios/text.js';
import { stagedCib, warnIfUnreliable } from '../schedule.js';

const LIVE_OPTIONS = {
  cluster: { flags: ['--cluster'], value: 'NAME', nonEmpty: true, summary: "the cluster's name, instead of typing it" },
  probe: {
    flags: ['--probe'],
    value: 'COMMAND',
    nonEmpty: true,
    summary: 'a client check, run four times a second to measure downtime',
  },
  report: { flags: ['--report'], value: 'FILE', nonEmpty: true, summary: 'write the record as one HTML page' },
  ready: {
    flags: ['--ready'],
    value: 'RSC=COMMAND',
    many: true,
    summary: 'a replica of RSC is up to date if COMMAND succeeds on its node',
  },
  allowsSplit: { flags: ['--allow-split'], summary: 'also run split and heal, which cut one node off' },
  timeout: {
    flags: ['--timeout'],
    value: 'DURATION',
    type: positiveDuration('seconds'),
    summary: 'limit for each wait, such as for a boot (default: 15min)',
  },
} as const;

const OPTIONS = {
  lab: { flags: ['--lab'], summary: 'run the scenarios in a temporary copy of the cluster' },
  live: { flags: ['--live'], summary: 'run the scenarios on the real cluster' },
  tap: { flags: ['--tap'], summary: 'print the Test Anything Protocol' },
  ...LIVE_OPTIONS,
} as const;

const WITH_OPTIONS = withOptions(OPTIONS, FILE);

const GRAMMAR: Grammar<GivenOptions<typeof OPTIONS>['options'] & { readonly file: string }> = {
  usage: '[--lab|--live] [--tap] [<option> ...] <file>',
  options: OPTIONS,
  read(reader, context) {
    const { options, words } = WITH_OPTIONS.read(reader, context);
    const [file = reader.fail('Expected <file>'), extra] = words;
    if (extra !== undefined) reader.fail(`Expected one file, but '${extra}' follows`);
    return { ...options, file };
  },
};

function checkOptions(options: GivenOptions<typeof OPTIONS>['options']): void {
  if (options.lab && options.live) throw new CibError('EINVAL', '--lab and --live cannot be combined');
  const given = (Object.keys(LIVE_OPTIONS) as (keyof typeof LIVE_OPTIONS)[]).find((name) =>
    [options[name]].flat().some(Boolean),
  );
  if (given && !options.live) throw new CibError('EINVAL', `${LIVE_OPTIONS[given].flags[0]} applies only to --live`);
}

const HELP = `Runs each scenario of the file on a simulation of the cluster, with any staged edits. The cluster itself is not touched. The command fails if an expectation is not met. --tap prints the Test Anything Protocol.

--lab runs each scenario on real daemons instead, in a temporary copy of the cluster whose agents are stand-ins. A scenario that a lab cannot reproduce is skipped; the command fails if all are.

--live runs them on the real cluster, and interrupts its services. It needs a healthy cluster and a passing prediction, lists the interruptions, and asks for the cluster's name. It stops at the first failure, and takes back its own changes. Its events are standby, online, move, ban, clear, stop, start, \`fail <node>\` (through the fence device), return and \`fail monitor of\`; with --allow-split also heal, and a split that cuts off one node, which the cluster then fences. A scenario with another event, or one that would fence this node, is skipped.

A scenario has events and expectations:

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
  expect <node> {online|offline|standby|maintenance}
  expect [no] quorum
  expect no failures [of <rsc>] [on <node>]
  expect <rsc>[:<role>] [not] restarted [on <node>]
  expect <rsc> [not] active twice
  expect no resource active twice
  expect <operation> of <rsc> after <operation> of <rsc>
  expect <node> [not] fenced
  expect {no|one} node fenced

A <node> is a name, \`node of <rsc>\`, \`that node\` (of the latest event), \`all nodes\`, \`nodes with <name>=<value>\`, \`<node> and <node>\`, or \`each node\`, which repeats the scenario for every online node. Where the sides of a split race, an expectation must be met in every result.`;

export const TEST = command({
  name: 'test',
  later: true,
  // A probe can hold a password in any form.
  recordsNoArguments: true,
  readsStatus: true,
  summary: 'Test failover scenarios from a file, by simulation, in a lab or live',
  help: HELP,
  examples: [
    'test failover.test',
    'test --tap failover.test',
    'test --lab failover.test',
    "test --live failover.test --probe 'curl -fsm 1 http://192.0.2.100/' --report test.html",
  ],
  effect: ({ live, lab }) => (live ? 'operates' : lab ? 'inspects' : 'reads'),
  grammar: GRAMMAR,
  output: list(
    'scenario',
    object({
      name: text(),
      file: text(),
      line: number(),
      node: maybe(text('What `each node` stood for')),
      passed: flag(),
      skipped: maybe(text('Why --lab or --live did not run it')),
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
      warnings: maybe(list('warning', text(), 'Double runs that no expectation asks about, and remarks of --live')),
      ...LIVE_FIELDS,
    }),
  ),
  async run({ file, ...options }, session) {
    checkOptions(options);
    const isTap = options.tap;
    const { loadTests, runTests } = await import('../../scenarios/run.js');
    const { resultsText, resultText, summaryText, tapText } = await import('../../scenarios/text.js');
    if (options.lab || options.live) {
      const isText = session.options.format === 'text';
      const tests = await loadTests(session, file);
      const onResult = (result: TestResult): void => {
        if (isText && !isTap) session.console.out(resultText(result, session.console.paint));
      };
      const onEnd = (results: readonly TestResult[]): void => {
        if (isText) session.console.out(isTap ? tapText(results) : summaryText(results));
      };
      const { results, failed } = options.live
        ? await (await import('../../scenarios/live.js')).runLiveTests(session, tests, options, onResult, onEnd)
        : await (await import('../../scenarios/lab.js')).runLabTests(
            session,
            tests,
            await stagedCib(session),
            onResult,
          );
      if (options.lab) onEnd(results);
      return isText ? { failed } : { failed, value: results };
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
