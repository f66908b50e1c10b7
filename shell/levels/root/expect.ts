import { CibError } from '../../../cib/result/error.js';
import { parseGivenDuration } from '../../../cib/time/span.js';
import {
  isAboutCluster,
  referencesIn,
  type ScenarioExpectation,
  type StateExpectation,
} from '../../../lib/scenarios/scenario.js';
import { flag, maybe, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { withOptions } from '../../grammar/options.js';
import { Reader } from '../../grammar/reader.js';
import { duration } from '../../grammar/time.js';
import { plainWords } from '../../grammar/words.js';
import { type CommandResult, command } from '../../level.js';
import { readExpectation } from '../../scenarios/expectation.js';

const DEFAULT_TIMEOUT = '60s';
/** How long `--timeout 0` waits for the daemons' replies. */
const SINGLE_CHECK_MS = 30_000;
const OPTIONS = {
  timeout: {
    flags: ['--timeout'],
    value: 'DURATION',
    expectation: duration('seconds').expectation,
    summary: 'How long to wait; 0 checks once',
  },
};

/** Words that need the events of a test, and that Tab therefore omits. */
const TEST_WORDS = ['restarted', 'each', 'that'];

interface Input {
  readonly expectation: ScenarioExpectation;
  readonly timeout: string;
}

const GRAMMAR: Grammar<Input> = {
  usage: '{<rsc> <state> [<condition> ...]|<node> <state>|[no] quorum|no failures} [--timeout <duration>]',
  options: OPTIONS,
  read(reader, session) {
    const { options, words } = withOptions(OPTIONS, free('')).read(reader, session);
    const statement = new Reader(plainWords(['expect', ...words]));
    statement.keyword('expect');
    try {
      const expectation = readExpectation(statement);
      statement.finish();
      return { expectation, timeout: options.timeout ?? DEFAULT_TIMEOUT };
    } finally {
      reader.expected.push(...statement.expected.filter(({ title }) => !TEST_WORDS.includes(title)));
    }
  },
};

const TWICE = ['`active twice`', '`expect <rsc> started instances <n>`'] as const;
const FENCED = ['`fenced`', '`stonith_admin --history <node>`'] as const;
/** The wording of each expectation about events, and what to use instead. */
const ABOUT_EVENTS = {
  order: ['an order of operations', '`history`'],
  restarted: ['`restarted`', '`history resource <rsc>`'],
  twice: TWICE,
  'none-twice': TWICE,
  fenced: FENCED,
  'one-fenced': FENCED,
} as const;

const onlyInTests = (subject: string, alternative: string): CibError =>
  new CibError(
    'EINVAL',
    `${subject} needs the events of a failover test (see \`help test\`): here, use ${alternative}`,
  );

/** @throws CibError if the present state cannot decide it */
function requirePresent(expectation: ScenarioExpectation): StateExpectation {
  if (expectation.kind !== 'active' && expectation.kind !== 'stopped' && !isAboutCluster(expectation)) {
    const [subject, alternative] = ABOUT_EVENTS[expectation.kind];
    throw onlyInTests(subject, alternative);
  }
  const relative = referencesIn({ expectation }).nodes.find(({ kind }) => kind === 'each' || kind === 'that');
  if (relative) throw onlyInTests(`\`${relative.kind} node\``, 'a name or `all nodes`');
  return expectation;
}

const HELP = `Succeeds as soon as the expectation is met. After the timeout (default: ${DEFAULT_TIMEOUT}) it fails, and shows the actual state and its cause. With --timeout 0, and on a CIB file or shadow copy, it checks once. It also waits for the daemons to start or restart, and no expectation is met until this node has joined the cluster.

The language is that of \`test\`, without the expectations about events:

  expect <rsc> {started|promoted|unpromoted} [[not] on <node>]
      [with <rsc>] [apart from <rsc>] [instances <n>]
  expect <rsc> {stopped|not promoted} [on <node>]
  expect <node> {online|offline|standby|maintenance}
  expect [no] quorum
  expect no failures [of <rsc>] [on <node>]

A <node> is a name, \`node of <rsc>\`, \`all nodes\`, \`nodes with <name>=<value>\` or \`<node> and <node>\`. For a group, or a tag or pattern as the first <rsc>, every member must comply. An instance that is starting, stopping, failed or on a lost node is neither started nor stopped. Node states and failures are those of \`get\`, so a node in standby is not online. \`stopped\` and \`no failures\` wait for pending probes.`;

const VERDICT = object({
  holds: flag(),
  problem: maybe(text('The actual state')),
  why: maybe(text('The answer of `resource why`')),
});

export const EXPECT = command({
  name: 'expect',
  readsStatus: true,
  later: true,
  summary: 'Wait until a resource, a node or the cluster is in a state',
  help: HELP,
  examples: [
    'expect vip started',
    'expect vip started on beta --timeout 2min',
    'expect db stopped on beta',
    'expect quorum',
  ],
  effect: 'reads',
  grammar: GRAMMAR,
  output: VERDICT,
  render: { text: () => '' },
  async run({ expectation, timeout }, session): Promise<CommandResult<ValueOf<typeof VERDICT>>> {
    const { awaitExpectation } = await import('../../scenarios/await.js');
    const { withTimeLimit } = await import('../../../lib/clients/abort.js');
    const present = requirePresent(expectation);
    const timeoutMs = parseGivenDuration(timeout, 'seconds');
    const unmet = await withTimeLimit(timeoutMs || SINGLE_CHECK_MS, () =>
      awaitExpectation(session, present, timeoutMs),
    );
    if (!unmet) return { value: { holds: true } };
    const { problem, why, hasWaited } = unmet;
    session.say('error', `expectation not met${hasWaited ? ` within ${timeout}` : ''}: ${problem}`);
    if (why && session.options.format === 'text') session.console.err(`\n${why}`);
    return { failed: true, reason: hasWaited ? 'timeout' : 'failed', value: { holds: false, problem, why } };
  },
});
