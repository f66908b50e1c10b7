import { CibError } from '../../../cib/result/error.js';
import { isBounded } from '../../../lib/history/range.js';
import { type DescribedEvent, eventLine } from '../../../lib/history/timeline/describe.js';
import type { Explorer } from '../../../lib/history/timeline/explorer.js';
import { anything, byName, either, LINES, list, maybe, object, text } from '../../../lib/shape/shape.js';
import { orAnyName } from '../../grammar/expectation.js';
import { withRange, wordsBeforeRange } from '../../grammar/time-range.js';
import { type CommandResult, command, type Message } from '../../level.js';
import type { Session } from '../../session.js';
import { NODE, RESOURCE } from '../arguments.js';
import { secretNames } from '../secrets.js';
import { currentExplorer, explorerIn } from './state.js';
import { requireResources, resourcesIn } from './subjects.js';

/** Commands that show events: from the event logs if there are any, otherwise from the text logs. */

/** Smaller clock offsets cause no warning. */
const CLOCK_TOLERANCE_MS = 1000;

/** Text log lines or structured events. */
type Entries = readonly string[] | readonly DescribedEvent[];

async function showEvents(
  session: Session,
  explorer: Explorer,
  kind?: 'node' | 'resource',
  names: readonly string[] = [],
) {
  const timeline = await explorer.timeline(kind, names, await secretNames(session));
  if (!timeline) {
    const lines = await (kind === 'resource' ? explorer.resourceEvents(names) : explorer.events(kind, names));
    return { value: lines, messages: emptyNotice(lines, names) };
  }
  return {
    value: timeline.events,
    messages: [...clockWarnings(timeline.clocks), ...emptyNotice(timeline.events, names)],
  };
}

export const clockWarnings = (clocks: ReadonlyMap<string, number>): Message[] =>
  [...clocks].flatMap(([node, error]): Message[] => {
    if (Math.abs(error) < CLOCK_TOLERANCE_MS) return [];
    const text = `the clock of ${node} is ${(Math.abs(error) / 1000).toFixed(1)} s ${error > 0 ? 'ahead' : 'behind'}`;
    return [{ level: 'warning', text }];
  });

/** An empty result is reported, because a name may be misspelled. */
const emptyNotice = (found: Entries, names: readonly string[]): Message[] =>
  found.length > 0 || names.length === 0 ? [] : [{ level: 'info', text: `no events found for ${names.join(', ')}` }];

export const lineOf = (entry: string | DescribedEvent): string =>
  typeof entry === 'string' ? entry : eventLine(entry);

export const EVENT_MEMBERS = {
  time: text('Time on the clock of the first node'),
  nodes: list('node', text(), 'Nodes that logged the event'),
  text: text('Event description'),
  kind: text(),
  event: maybe(byName(anything(), 'Structured event data')),
};

const asTimeline = {
  output: either(list('event', object(EVENT_MEMBERS)), {
    ...LINES,
    about: 'Log lines, if no structured events are available',
  }),
  render: { text: (entries: Entries) => entries.map((one) => `${lineOf(one)}\n`).join('') },
};

export const EVENTS = command({
  name: 'events',
  summary: 'Show the timeline of cluster events',
  help: 'Merges the events of all nodes: membership changes, transitions and their causes, action results, fencing and configuration changes. `detail 1` shows more. Resources, tags and patterns select the events of those resources.\n\nWith --follow, prints new events as they happen, until Ctrl-C is pressed. With `-o json`, each is one line. An event of kind `gap` reports that the events of a node are delayed or missing. Following needs no SSH, and only root and hacluster may do it.',
  effect: 'inspects',
  grammar: withRange(wordsBeforeRange(orAnyName(RESOURCE)), {
    follow: { flags: ['--follow'], summary: 'go on to print new events as they happen' },
  }),
  skill: 'administrator',
  async run({ input: words, options, range }, session): Promise<CommandResult<Entries>> {
    if (!options.follow) {
      const explorer = await explorerIn(session, range, currentExplorer);
      if (words.length === 0) return showEvents(session, explorer);
      requireResources(explorer.report, words);
      return showEvents(session, explorer, 'resource', resourcesIn(explorer.report, words));
    }
    if (words.length > 0 || isBounded(range))
      throw new CibError('EINVAL', '--follow shows all new events: it takes no resources, --since or --until');
    await (await import('./follow.js')).streamEvents(session);
    return {};
  },
  ...asTimeline,
});

export const NODE_EVENTS = command({
  name: 'node',
  summary: 'Show node events',
  help: 'Includes the operations that failed on the node. Names may be regular expressions.',
  effect: 'inspects',
  grammar: withRange(wordsBeforeRange(orAnyName(NODE), 1), {}),
  skill: 'administrator',
  run: async ({ input: names, range }, session): Promise<CommandResult<Entries>> =>
    showEvents(session, await explorerIn(session, range, currentExplorer), 'node', names),
  ...asTimeline,
});

export const RESOURCE_EVENTS = command({
  name: 'resource',
  summary: 'Show resource events',
  help: 'A group, clone or tag includes its members. Names may be patterns or regular expressions.',
  effect: 'inspects',
  grammar: withRange(wordsBeforeRange(orAnyName(RESOURCE), 1), {}),
  skill: 'administrator',
  async run({ input: words, range }, session): Promise<CommandResult<Entries>> {
    const explorer = await explorerIn(session, range, currentExplorer);
    // As in crmsh, a word is also a regular expression.
    return showEvents(session, explorer, 'resource', [...new Set([...words, ...resourcesIn(explorer.report, words)])]);
  },
  ...asTimeline,
});
