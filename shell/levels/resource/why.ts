import { CibError } from '../../../cib/result/error.js';
import type { Explanation } from '../../../lib/services/explain/explanation.js';
import { hasFullerText } from '../../../lib/services/explain/scores.js';
import { explanationParts, explanationText } from '../../../lib/services/explain/text.js';
import { SERVICE_STATES } from '../../../lib/services/states.js';
import { oneOrList, oneOrListOf } from '../../answer/several.js';
import { flag, list, maybe, number, object, oneOf, text } from '../../answer/shape.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { placeAfter } from '../../terminal/editor/width.js';
import { selectedOn, selectionAndNode } from '../resource-selection.js';
import { currentCib } from '../schedule.js';
import { secretNames } from '../secrets.js';

const CONTRIBUTIONS = list(
  'part',
  object({
    source: text('Source of the score'),
    score: number(),
    id: maybe(text('ID of the constraint or its rule, or of the ticket or attribute')),
    other: maybe(text('The other resource of a colocation')),
    text: text(),
  }),
);

const PRIMITIVE_STATE = object({
  resource: text(),
  managed: flag(),
  activeOn: list('node', text()),
  role: text(),
  next: maybe(object({ node: text(), role: text() })),
  failures: list('failure', text(), 'Failures on the current node'),
  actions: list(
    'action',
    object({ task: text(), node: maybe(text()), reason: maybe(text()), cause: maybe(text()) }),
    'Scheduled actions',
  ),
});

const NODE_SCORE = object({
  node: text(),
  resource: text('The primitive that determines the placement'),
  active: flag(),
  chosen: flag(),
  score: maybe(number('Absent if the node was never allowed')),
  contributions: CONTRIBUTIONS,
  unavailable: list('reason', text(), 'Node states that prevent running resources'),
  promotion: maybe(object({ score: number(), contributions: CONTRIBUTIONS })),
});

const WAIT = object({
  kind: text(),
  subject: text(),
  node: maybe(text()),
  resource: maybe(text()),
  task: maybe(text()),
  since: maybe(text('ISO 8601')),
  elapsedSeconds: maybe(number()),
  deadline: maybe(text('ISO 8601')),
  timeoutSeconds: maybe(number()),
  detail: text(),
  remedy: text('How to end the wait'),
});

const OUTPUT = object({
  resource: text(),
  operation: text(),
  target: maybe(text('The node that was to be fenced or unfenced; the resource is then the fence device')),
  nodes: list('node', text(), 'The nodes with this output'),
  state: oneOf(['failed', 'running']),
  time: text('ISO 8601'),
  result: maybe(text('Only if the CIB does not have the failure')),
  lines: list('line', text()),
  unavailable: maybe(text('Why there are no lines')),
});

const EXPLANATION = object({
  resource: text(),
  kind: oneOf(['primitive', 'group', 'clone', 'bundle']),
  node: maybe(text('The requested node')),
  state: oneOf(SERVICE_STATES, 'As in `get services`'),
  unseen: maybe(list('node', text(), 'If the state is unknown: where it may be running')),
  runs: flag('Whether it will run on the requested node, or on any node if none was given'),
  causes: list('cause', text(), 'Why it will not run, the root cause first'),
  standings: list('standing', PRIMITIVE_STATE, 'State of each primitive'),
  nodes: list('node', NODE_SCORE, 'Allocation score of each node'),
  tie: maybe(text('How a tie between equal scores was broken')),
  obstacles: list('obstacle', object({ kind: text(), resource: maybe(text()), text: text() })),
  waits: maybe(list('wait', WAIT, 'Its running operations, or what its actions are waiting for')),
  chain: list(
    'link',
    object({
      resource: text(),
      other: text('The resource that it depends on'),
      constraint: maybe(text()),
      text: text(),
      reasons: list('reason', text()),
    }),
    'Dependencies, nearest first',
  ),
  tolerance: maybe(list('line', text(), 'Monitors with max-fail-ignore, and their latest ignored failures')),
  outputs: maybe(list('output', OUTPUT, 'The last lines of failed and slow operations')),
  remedy: maybe(
    object({
      change: text('The smallest single change found that alters the placement'),
      command: text('A line for sh that applies the change'),
      commands: list('command', text(), 'The same, one command each'),
      result: text('The expected result'),
      cost: list('effect', text(), 'What the change would do to other resources'),
    }),
  ),
});

/** The next prompt, and the note on the omitted lines. */
const RESERVED_ROWS = 3;
const COLUMNS = 80;

function withoutRepeatedCauses(explanation: Explanation): Explanation {
  const { causes } = explanation;
  return { ...explanation, causes: causes.filter((cause) => !hasFullerText(cause, causes)) };
}

/** A single command has no pager, so details that would scroll the cause and the fix off its terminal are omitted. */
function whyText(found: Explanation, { isOnTerminal, prompter, line, console }: Session): string {
  const explanation = isOnTerminal ? withoutRepeatedCauses(found) : found;
  const isProblem = !explanation.runs || explanation.remedy || explanation.waits || explanation.outputs;
  if (!isProblem || !isOnTerminal || prompter || line > 0 || !console.rows) return explanationText(explanation);
  const { summary, details } = explanationParts(explanation);
  const paragraphs = [summary, ...details.split(/(?<=\n)\n/)];
  const room = console.rows - RESERVED_ROWS;
  const cut = paragraphs.findIndex(
    (_, at) => at > 0 && placeAfter(paragraphs.slice(0, at + 1).join('\n'), COLUMNS).row > room,
  );
  if (cut < 0) return explanationText(explanation);
  return [...paragraphs.slice(0, cut), 'Add `| less` for the details that do not fit the screen.\n'].join('\n');
}

export const WHY = command({
  name: 'why',
  readsStatus: true,
  summary: 'Explain why a resource runs where it does, or does not run',
  help: 'If the resource does not run, shows the cause, and the smallest change that would start it, found by simulation. Undoing a stop, a move, standby or failures is preferred to changing the configuration. For root and hacluster, it quotes the last lines of failed and slow operations. The details follow: the current and planned location, dependencies, and the score on each node. With a node, explains that node, and looks for the smallest change that would move the resource there or away.',
  examples: ['why web', 'why web beta'],
  effect: 'inspects',
  grammar: selectionAndNode(),
  async run(words, session) {
    const { ids, node } = await selectedOn(session, words, 'outermost');
    const { explain } = await import('../../../lib/services/explain/explain.js');
    const { schedule } = await import('../../../lib/scheduler/schedule.js');
    const { asIfStarted } = await import('../../../lib/prediction/start.js');
    const { cib, note } = await asIfStarted(session, await currentCib(session));
    if (note) session.say('info', note);
    const isLive = (await session.cib()).backend === 'live';
    const cluster = schedule(cib, { now: session.now().getTime(), explain: true });
    const { withIgnoredFailures } = await import('../../../lib/health/ignored-failures.js');
    const { withOutputs } = await import('../../../lib/history/live/explanation-outputs.js');
    const nodeId = ids.find((id) => cluster.nodesByName.has(id) && !cluster.resourcesById.has(id));
    if (nodeId !== undefined)
      throw new CibError('ENXIO', `${nodeId} is a node, not a resource: use \`describe ${nodeId}\``);
    const secret = await secretNames(session);
    const explanations: Explanation[] = [];
    for (const id of ids) {
      const found = await withIgnoredFailures(session, cluster, explain(cluster, id, node, { isLive }));
      explanations.push(await withOutputs(session, cluster, found, secret));
    }
    return { value: oneOrList(explanations) };
  },
  output: oneOrListOf('explanation', EXPLANATION),
  render: {
    text: (value: Explanation | Explanation[], session) =>
      Array.isArray(value) ? value.map((each) => explanationText(each)).join('\n') : whyText(value, session),
  },
});
