import { CibError } from '../../../cib/result/error.js';
import { stampText } from '../../../cib/time/text.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import { ShadowStore } from '../../../lib/editing/shadow.js';
import { eventLine } from '../../../lib/history/timeline/describe.js';
import { type Explorer, numberOf } from '../../../lib/history/timeline/explorer.js';
import { attributesOf, shortName, type Transition } from '../../../lib/history/timeline/scan.js';
import { readText } from '../../../lib/os/fs/text.js';
import {
  byName,
  either,
  LINES,
  list,
  maybe,
  number,
  object,
  text,
  type ValueOf,
  type ValuesOf,
} from '../../../lib/shape/shape.js';
import { Elements } from '../../answer/elements.js';
import { SIMULATION_OUTPUT } from '../../answer/tools.js';
import { many, nothing, word } from '../../grammar/argument.js';
import { found, withWords } from '../../grammar/expectation.js';
import { withRange, wordsBeforeRange } from '../../grammar/time-range.js';
import { type CommandResult, command } from '../../level.js';
import { linesText, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { askTool, showTool } from '../../tool.js';
import { isSimulationWord, SIMULATION_WORDS, simulationFlags } from '../arguments.js';
import { secretNames } from '../secrets.js';
import { explorerIn, explorerOf, hasSource } from './state.js';

/** Commands that show transitions and their scheduler inputs. */

const tagsOf = ({ tags }: Transition): string => [...tags].sort().join(' ');

/** A transition in command output. Times come from the logs: `2019-03-22 15:07:37`. */
type Summary = ValuesOf<typeof SUMMARY_FIELDS>;

const summaryOf = ({ file, node, path, start, end, tags }: Transition): Summary => ({
  name: shortName(file),
  node,
  path,
  start: stampText(start),
  ...(end === undefined ? {} : { end: stampText(end) }),
  tags: [...tags].sort(),
});

const SUMMARY_FIELDS = {
  name: text('Name of the scheduler input'),
  node: text('DC'),
  path: text('Scheduler input file'),
  start: text('Timestamp from the logs'),
  end: maybe(text('Absent if the transition did not complete')),
  tags: list('tag', text()),
};

const clockOf = (stamp: string | undefined): string => stamp?.split(' ')[1] ?? '--:--:--';

/** Numbers of the saved inputs that the report has. */
export const PE = found('<pe>', async ({ session }) => {
  if (!hasSource(session)) return [];
  return (await (await explorerOf(session)).transitions()).map(({ file }) => String(numberOf(file)));
});

const AUTHOR = object(
  { client: maybe(text()), user: maybe(text()), origin: maybe(text()) },
  'Origin of the change that triggered it',
);

export const PEINPUTS = command({
  name: 'peinputs',
  summary: 'List the saved scheduler inputs',
  help: 'Lists all inputs, or the given numbers and ranges. `v` adds the origin of each change.',
  examples: ['peinputs', 'peinputs 440:444 446 v'],
  effect: 'inspects',
  grammar: withRange(wordsBeforeRange(withWords(PE, 'v'), 0, '[<number>|<from>:<to> ...] [v]'), {}),
  skill: 'administrator',
  async run({ input: words, range }, session) {
    const explorer = await explorerIn(session, range);
    const ranges = words.filter((text) => text !== 'v').map(parseRange);
    const all = await explorer.transitions();
    const chosen =
      ranges.length === 0
        ? all
        : ranges.flatMap(([from, to]) => all.filter(({ file }) => numberOf(file) >= from && numberOf(file) <= to));
    if (chosen.length === 0) throw new CibError('ENXIO', 'no such transitions found in the source');
    return { value: words.includes('v') ? await Promise.all(chosen.map(summaryWithAuthor)) : chosen.map(summaryOf) };
  },
  output: list('transition', object({ ...SUMMARY_FIELDS, by: maybe(AUTHOR) })),
  render: { text: inputsText },
});

/** Adds the author of the last change, as recorded in the input. */
interface SummaryWithAuthor extends Summary {
  readonly by?: ValueOf<typeof AUTHOR>;
}

function inputsText(transitions: readonly SummaryWithAuthor[]): string {
  if (!transitions.some(({ by }) => by)) return linesText(transitions.map(({ path }) => path));
  return linesText([
    'Date       Start    End       Filename      Client     User       Origin      Tags',
    '====       =====    ===       ========      ======     ====       ======      ====',
    ...transitions.map(detailsText),
  ]);
}

function parseRange(text: string): [number, number] {
  const [, from, to = from] = /^(\d+)(?::(\d+))?$/.exec(text) ?? [];
  if (from === undefined || Number(to) < Number(from)) throw new CibError('EINVAL', `${text}: invalid peinputs range`);
  return [Number(from), Number(to)];
}

const AUTHOR_FIELDS = ['client', 'user', 'origin'] as const;

async function summaryWithAuthor(transition: Transition): Promise<SummaryWithAuthor> {
  const head = await attributesOf(transition.path);
  const known = AUTHOR_FIELDS.flatMap((field) => {
    const value = head?.get(`update-${field}`);
    return value === undefined ? [] : [[field, value]];
  });
  return { ...summaryOf(transition), by: Object.fromEntries(known) };
}

function detailsText({ name, start, end, tags, by = {} }: SummaryWithAuthor): string {
  const author = AUTHOR_FIELDS.map((field) => (by[field] ?? `no-${field}`).padEnd(10));
  return `${start} ${clockOf(end)}  ${name.padEnd(13)} ${author.join(' ')}   ${tags.join(' ')}`;
}

export const TRANSITIONS = command({
  name: 'transitions',
  summary: 'List the transitions with their times',
  effect: 'inspects',
  grammar: withRange(nothing, {}),
  async run({ range }, session) {
    return { value: (await (await explorerIn(session, range)).transitions()).map(summaryOf) };
  },
  output: list('transition', object(SUMMARY_FIELDS)),
  render: {
    text(transitions: readonly Summary[]) {
      const row = ({ name, node, start, end, tags }: Summary) =>
        `${start} - ${clockOf(end)}: ${name.padEnd(15)} ${node.padEnd(15)} ${tags.join(' ')}`;
      const title = `${'Time'.padEnd(30)}  ${'Name'.padEnd(15)} ${'Node'.padEnd(15)} Tags`;
      return linesText([title, ...transitions.map(row)]);
    },
  },
});

/** A transition with its actions and events. */
const SHOWN = object({
  ...SUMMARY_FIELDS,
  actions: byName(number(), 'Number of actions, by outcome'),
  events: list('line', text()),
  simulation: maybe(SIMULATION_OUTPUT),
});
type ShownTransition = ValueOf<typeof SHOWN>;

export const TRANSITION = command({
  name: 'transition',
  summary: 'Show the actions and logs of a transition',
  help:
    'Select a transition by scheduler input number, by offset from the latest (0, -1 …) or by file name ' +
    '(`pe-input-17`, or `alpha:pe-input-17` if several nodes have one); the default is the latest. `log` shows its ' +
    'log lines, `tags` its tags, and `save` creates a shadow copy from its input. `scores` or `utilization` reruns ' +
    'the scheduler and shows the result.',
  examples: ['transition', 'transition -1', 'transition 444 scores', 'transition log 49', 'transition save 0 problem'],
  effect: 'local',
  grammar: {
    ...many(
      word({
        ...PE,
        complete: () => ['showdot', 'log', 'tags', 'save', ...SIMULATION_WORDS].map((text) => ({ text })),
      }),
    ),
    usage:
      '[<number>|<index>|<file>] [nograph] [v...] [scores] [actions] [utilization] | {showdot|log|tags} [<pe>] | save [<pe> [<name>]]',
  },
  skill: 'administrator',
  async run(words, session) {
    const explorer = await explorerOf(session);
    const [first = ''] = words;
    const action = ['showdot', 'log', 'tags', 'save'].includes(first) ? first : 'show';
    const rest = (action === 'show' ? words : words.slice(1)).filter(
      (text) => action !== 'show' || !isSimulationWord(text),
    );
    if (rest.length > (action === 'save' ? 2 : 1))
      throw new CibError('EINVAL', `Bad usage: 'transition ${words.join(' ')}'`);
    const transition = await explorer.find(rest[0]);
    switch (action) {
      case 'showdot':
        return showDot(session, transition);
      case 'log':
        return logOf(explorer, transition);
      case 'tags':
        return { value: session.answer ? summaryOf(transition).tags : [tagsOf(transition) || 'No tags.'] };
      case 'save':
        return save(session, transition, rest[1]);
      default:
        return show(session, explorer, transition, words.filter(isSimulationWord));
    }
  },
  output: either(SHOWN, { ...LINES, about: 'Lines of the log, or tags' }),
  render: {
    text: (value: ShownTransition | readonly string[]) => linesText('events' in value ? transitionLines(value) : value),
  },
});

/** The log lines written during a transition. */
export async function logOf(explorer: Explorer, transition: Transition): Promise<CommandResult<readonly string[]>> {
  const lines = await explorer.during(transition, () => explorer.log());
  if (lines.length > 0) return { value: lines };
  const { name, node, start, end } = summaryOf(transition);
  const text = `no log lines found for ${node}:${name} (${start} - ${clockOf(end)})`;
  return { value: lines, messages: [{ level: 'info', text }] };
}

function transitionLines({ node, name, start, end, actions, events }: ShownTransition): string[] {
  const title = `Transition ${node}:${name} (${clockOf(start)} -`;
  if (end === undefined) return [`${title} [unfinished])`, ...events];
  const counts = Object.entries(actions);
  const total = counts.reduce((sum, [, count]) => sum + count, 0);
  const kinds = counts.map(([kind, count]) => `${count} ${kind}`).join(', ');
  return [`${title} ${clockOf(end)}):`, `\ttotal ${total} actions: ${kinds}`, ...events];
}

async function show(session: Session, explorer: Explorer, transition: Transition, options: readonly string[]) {
  const { path, actions } = transition;
  session.say('info', `running crm_simulate with ${path}`);
  const outputFlags = simulationFlags(options);
  const args = ['-x', path, '-S', ...outputFlags];
  const simulates = outputFlags.length > 0 || options.includes('actions');
  if (simulates && !session.answer) await showTool(session, 'crm_simulate', args);
  const simulation = simulates && session.answer && (await askTool(session, 'crm_simulate', args)).elements;
  const value: ShownTransition = {
    ...summaryOf(transition),
    actions: Object.fromEntries(actions ?? []),
    events:
      (await explorer.transitionTimeline(transition, await secretNames(session)))?.map(eventLine) ??
      (await explorer.during(transition, () => explorer.events())),
    ...(simulation ? { simulation: new Elements(simulation) } : {}),
  };
  return { value };
}

/** Opens the transition graph in a viewer. */
async function showDot(session: Session, { path }: Transition): Promise<undefined> {
  const [{ transitionGraph }, { deliverGraph }] = await Promise.all([
    import('../../../lib/history/timeline/graph.js'),
    import('../../graph/deliver.js'),
  ]);
  const graph = await transitionGraph(session, path);
  if (graph === undefined) throw new CibError('EIO', `${path}: cannot generate a graph`);
  await deliverGraph(session, graph, {});
  return undefined;
}

async function save(
  session: Session,
  { path, file }: Transition,
  name = shortName(file),
): Promise<CommandResult<never>> {
  if (!/^[\w.-]+$/.test(name)) throw new CibError('EINVAL', `Bad filename: ${name}`);
  await new ShadowStore(name, session.env).write(await readText(path), undefined);
  return remarks(`transition ${path} saved to shadow ${name}`);
}

export const GRAPH = command({
  name: 'graph',
  summary: 'Draw the configuration of a transition',
  effect: 'local',
  grammar: { ...many(word(withWords(PE, 'dot')), 1), usage: '<pe> [dot [<file> [<format>]]]' },
  skill: 'administrator',
  help: 'Opens a window. With `dot`, writes a file in dot(1) format or in the given image format.',
  examples: ['graph 49', 'graph 49 dot cluster.dot', 'graph -1 dot cluster.svg svg'],
  async run([which, kind, file, format, ...rest], session) {
    if ((kind !== undefined && kind !== 'dot') || rest.length > 0)
      throw new CibError('EINVAL', `unknown graph type ${kind}`);
    const { path } = await (await explorerOf(session)).find(which);
    const [{ configurationGraph }, { deliverGraph }, { Workspace }] = await Promise.all([
      import('../../graph/dot.js'),
      import('../../graph/deliver.js'),
      import('../../../lib/editing/workspace.js'),
    ]);
    await deliverGraph(session, configurationGraph(new Workspace(parseDocument(await readText(path)))), {
      file,
      format,
    });
  },
});
