import { CibError } from '../../../cib/result/error.js';
import { EXPLANATION, type Explanation } from '../../../lib/services/explain/explanation.js';
import { hasFullerText } from '../../../lib/services/explain/scores.js';
import { explanationParts, explanationText } from '../../../lib/why/text.js';
import { oneOrList, oneOrListOf } from '../../answer/several.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { placeAfter } from '../../terminal/editor/width.js';
import { selectedOn, selectionAndNode } from '../resource-selection.js';
import { currentCib } from '../schedule.js';
import { secretNames } from '../secrets.js';

/** The next prompt, and the note on the omitted lines. */
const RESERVED_ROWS = 3;
const COLUMNS = 80;

function withoutRepeatedCauses(explanation: Explanation): Explanation {
  const { causes } = explanation;
  return { ...explanation, causes: causes.filter((cause) => !hasFullerText(cause, causes)) };
}

/** A single command has no pager, so details that would scroll the cause and the fix off its terminal are omitted. */
function whyText(found: Explanation, { prompter, line, console }: Session): string {
  const explanation = withoutRepeatedCauses(found);
  const isProblem = !explanation.runs || explanation.remedy || explanation.waits || explanation.outputs;
  if (!isProblem || prompter || line > 0 || !console.rows) return explanationText(explanation);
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
  later: true,
  readsStatus: true,
  summary: 'Explain why a resource runs where it does, or does not run',
  help: 'If the resource does not run, shows the cause, and the smallest change that would start it, found by simulation. Undoing a stop, a move, standby or failures is preferred to changing the configuration. For root and hacluster, it quotes the last lines of failed and slow operations. The details follow: the current and planned location, dependencies, and the score on each node. With a node, explains that node, and looks for the smallest change that would move the resource there or away.',
  examples: ['why web', 'why web beta'],
  effect: 'inspects',
  grammar: selectionAndNode(),
  async run(words, session) {
    const { ids, node } = await selectedOn(session, words, 'outermost');
    const { explain } = await import('../../../lib/why/explain.js');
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
    const value = oneOrList(explanations);
    return { value, onTerminal: Array.isArray(value) ? undefined : () => whyText(value, session) };
  },
  output: oneOrListOf('explanation', EXPLANATION),
  render: {
    text: (value: Explanation | Explanation[]) =>
      [value]
        .flat()
        .map((each) => explanationText(each))
        .join('\n'),
  },
});
