import { CibError } from '../../../cib/result/error.js';
import { EXPLANATION, type Explanation } from '../../../lib/services/explain/explanation.js';
import { oneOrList, oneOrListOf } from '../../answer/several.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { selectedOn, selectionAndNode } from '../resource-selection.js';
import { currentCib, stagedCib } from '../schedule.js';
import { secretNames } from '../secrets.js';

const OPTIONS = {
  full: { flags: ['--full'], summary: 'also show every cause, the dependencies and the score on each node' },
} as const;

/** No command repairs an outage that only the staged edits cause. */
const withoutCommands = ({ remedy, ...rest }: Explanation): Explanation =>
  remedy ? { ...rest, remedy: { ...remedy, command: '', commands: [] } } : rest;

export const WHY = command({
  name: 'why',
  later: true,
  readsStatus: true,
  summary: 'Explain why a resource runs where it does, or does not run',
  help: 'Says in at most ten lines what is down and since when, the event that triggered the outage, what blocks the recovery and who set that, and the command that would repair it, found by simulation. For a running resource, it says what keeps it on its node. The trigger, the exact time and the output of a failed or slow operation come from the event logs, which only root and hacluster may read. --full and JSON also have the planned actions, the dependencies, and the score on each node. With a node, explains that node, and looks for the smallest change that would move the resource there or away. With staged edits, it answers for the configuration that they would give. For an outage that has ended, see `history why`.',
  examples: ['why web', 'why web beta', 'why web --full'],
  effect: 'inspects',
  grammar: optionsAnd(OPTIONS, selectionAndNode()),
  async run({ input: words, options }, session): Promise<CommandResult<Explanation | Explanation[] | string>> {
    const staging = session.stagingSession;
    const { ids, node } = await selectedOn(staging ?? session, words, 'outermost');
    const { answerWhy } = await import('../../../lib/why/answer.js');
    const { schedule } = await import('../../../lib/scheduler/schedule.js');
    const { asIfStarted } = await import('../../../lib/prediction/start.js');
    const { isUp, subjectNamed } = await import('../../../lib/services/explain/subject.js');
    const { cib, note } = await asIfStarted(session, await stagedCib(staging ?? session));
    if (note) session.say('info', note);
    const now = session.now().getTime();
    const cluster = schedule(cib, { now, explain: true });
    const nodeId = ids.find((id) => cluster.nodesByName.has(id) && !cluster.resourcesById.has(id));
    if (nodeId !== undefined)
      throw new CibError('ENXIO', `${nodeId} is a node, not a resource: use \`describe ${nodeId}\``);
    const secret = await secretNames(session);
    const isStaged = staging !== undefined;
    const committed = isStaged ? schedule(await currentCib(session), { now }) : undefined;
    const question = { resources: ids, node, secret, isStaged, isSimulated: note !== undefined };
    const explanations = (await answerWhy(session, cluster, question)).map((found) => {
      const before = committed && subjectNamed(committed, found.resource);
      return isStaged && (!before || isUp(before, found.node) !== found.runs) ? withoutCommands(found) : found;
    });
    if (session.options.format !== 'text') return { value: oneOrList(explanations) };
    const { briefText } = await import('../../../lib/why/brief.js');
    const { explanationText } = await import('../../../lib/why/text.js');
    return {
      value: explanations
        .map((each) => (options.full ? explanationText(each, { now }) : briefText(each, now)))
        .join('\n'),
    };
  },
  output: oneOrListOf('explanation', EXPLANATION),
});
