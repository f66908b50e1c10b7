import { CibError } from '../../../cib/result/error.js';
import { parseCrmshTime } from '../../../cib/time/moment.js';
import { stampText } from '../../../cib/time/text.js';
import { numberOf } from '../../../lib/history/timeline/explorer.js';
import { LIVE } from '../../../lib/history/timeline/report.js';
import { flag, LINES, list, maybe, number, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { choice, many, nothing, optional, sequence, word } from '../../grammar/argument.js';
import { FILE, orAnyName } from '../../grammar/expectation.js';
import { withOptions } from '../../grammar/options.js';
import { PAST_TIME } from '../../grammar/time.js';
import { withRange, wordsBeforeRange } from '../../grammar/time-range.js';
import { type CommandResult, command } from '../../level.js';
import { linesText } from '../../result.js';
import { NODE } from '../arguments.js';
import { forceOption } from '../shared-options.js';
import { explorerIn, explorerOf, hasSource, refreshLive, selectSource, setNodes, sourceOf } from './state.js';
import { notNodes } from './subjects.js';
import { logOf } from './transitions.js';

/** Commands that select and filter the history source, and show its logs. */

export const SOURCE = command({
  name: 'source',
  summary: 'Set the history source',
  help: 'A directory or archive created by `report`, or a saved session. Without an argument, shows the current source.',
  examples: ['source report.tar.bz2', 'source live'],
  effect: 'local',
  grammar: optional(word(FILE)),
  skill: 'administrator',
  async run(source, session) {
    if (source === undefined) return { value: { source: sourceOf(session) } };
    await selectSource(session, source);
    return undefined;
  },
  output: object({ source: text('live, or the report') }),
  render: { text: ({ source }: { source: string }) => `Current source: ${source}\n` },
});

export const LIMIT = command({
  name: 'limit',
  aliases: ['timeframe'],
  summary: 'Limit the history to a time range',
  help: 'Without a time, removes the limit. As in crmsh, 30m is 30 months and 2h is 02:00; see `help Times`. For a single command, use its --since and --until.',
  examples: ['limit "2019-03-22 10:00" "2019-03-22 12:00"', 'limit'],
  effect: 'local',
  grammar: sequence({
    from: optional(word({ ...PAST_TIME.expectation, title: '<from>' })),
    to: optional(word({ ...PAST_TIME.expectation, title: '<to>' })),
  }),
  skill: 'administrator',
  async run(given, session) {
    const secondsOf = (text: string | undefined) => (text ? parseCrmshTime(text, session.now()) / 1000 : undefined);
    let from = secondsOf(given.from);
    let to = secondsOf(given.to);
    if (from !== undefined && from === to) {
      throw new CibError('EINVAL', `${given.from} - ${given.to}: To and from dates cannot be the same`);
    }
    if (from !== undefined && to !== undefined && to < from) [from, to] = [to, from];
    const explorer = from === undefined ? await explorerOf(session) : await refreshLive(session, { from: from * 1000 });
    explorer.from = from;
    explorer.to = to;
  },
});

const INFO_OUTPUT = object({
  source: text('The report'),
  created: text(),
  creator: text(),
  from: maybe(text('Timestamp from the logs')),
  to: maybe(text('Timestamp from the logs')),
  nodes: list('node', text()),
  groups: list('group', text()),
  clones: list('clone', text()),
  resources: list('resource', text()),
  transitions: list('transition', object({ number: number(), eventful: flag('The transition had actions') })),
});
/** A summary of the history source. */
type Info = ValueOf<typeof INFO_OUTPUT>;

export const INFO = command({
  name: 'info',
  summary: 'Show a summary of the history source',
  effect: 'inspects',
  grammar: nothing,
  skill: 'administrator',
  async run(_, session) {
    const explorer = await explorerOf(session);
    const { report } = explorer;
    const boundField = (side: 'from' | 'to') => {
      const time = explorer.limit(side);
      return time === undefined ? {} : { [side]: stampText(time) };
    };
    const value: Info = {
      source: report.source,
      created: report.created,
      creator: report.creator,
      ...boundField('from'),
      ...boundField('to'),
      nodes: report.nodes,
      groups: [...report.groups.keys()],
      clones: [...report.clones.keys()],
      resources: report.primitives,
      transitions: (await explorer.transitions()).map(({ file, tags }) => ({
        number: numberOf(file),
        eventful: tags.size > 0,
      })),
    };
    return { value };
  },
  output: INFO_OUTPUT,
  render: { text: infoText },
});

const MAX_LISTED_TRANSITIONS = 20;

function infoText(info: Info): string {
  const numbers = info.transitions
    .slice(-MAX_LISTED_TRANSITIONS)
    .map(({ number, eventful }) => `${number}${eventful ? '*' : ''}`);
  const ellipsis = info.transitions.length > MAX_LISTED_TRANSITIONS ? '... ' : '';
  return linesText([
    `Source: ${info.source}`,
    `Created on: ${info.created}`,
    `By: ${info.creator}`,
    `Period: ${info.from ?? '--/--/-- --:--:--'} - ${info.to ?? '--/--/-- --:--:--'}`,
    `Nodes: ${info.nodes.join(' ')}`,
    `Groups: ${info.groups.join(' ')}`,
    `Clones: ${info.clones.join(' ')}`,
    `Resources: ${info.resources.join(' ')}`,
    `Transitions: ${ellipsis}${numbers.join(' ')}`,
  ]);
}

export const LOG = command({
  name: 'log',
  summary: 'Show the merged logs of nodes',
  help: 'Defaults to all nodes.',
  effect: 'inspects',
  grammar: withRange(wordsBeforeRange(orAnyName(NODE)), {}),
  skill: 'administrator',
  async run({ input: nodes, range }, session) {
    const explorer = await explorerIn(session, range);
    for (const warning of notNodes(explorer.report, nodes)) session.say('warning', warning);
    return { value: explorer.log(nodes) };
  },
  output: LINES,
});

export const EXCLUDE = command({
  name: 'exclude',
  summary: 'Exclude log lines that match a regular expression',
  help: 'Patterns accumulate; `clear` removes them all. Without an argument, lists them.',
  examples: ['exclude corosync|sshd', 'exclude clear'],
  effect: 'local',
  grammar: optional(word({ title: '<regex>|clear', dashes: 'value', complete: () => [{ text: 'clear' }] })),
  skill: 'administrator',
  async run(pattern, session) {
    const explorer = await explorerOf(session);
    if (pattern === undefined) return { value: explorer.excluded };
    if (pattern === 'clear') {
      explorer.excluded = [];
      return undefined;
    }
    try {
      new RegExp(pattern);
    } catch (error) {
      throw new CibError('EINVAL', `bad regex ${pattern}: ${(error as Error).message}`);
    }
    explorer.excluded.push(pattern);
    return undefined;
  },
  output: list('pattern', text()),
  render: { text: (patterns: readonly string[]) => `${patterns.join('\n')}\n` },
});

export const DETAIL = command({
  name: 'detail',
  summary: 'Set the detail level: 0 or 1',
  effect: 'local',
  grammar: choice('0', '1'),
  skill: 'administrator',
  async run(level, session) {
    const explorer = await explorerOf(session);
    explorer.detail = Number(level);
    await explorer.scan(true);
  },
});

export const REFRESH = command({
  name: 'refresh',
  summary: 'Refresh the logs',
  help: 'The logs of a live cluster are collected again if they are over a minute old, or always with `force`.',
  effect: 'local',
  grammar: withOptions({ force: forceOption('collect the logs however new they are') }, undefined, '[force]'),
  skill: 'administrator',
  async run({ options }, session) {
    const { transitions, events, missing } = await (await refreshLive(session, options)).scan(true);
    const count = [...events.values()].reduce((sum, list) => sum + list.length, 0);
    return { value: { transitions: transitions.length, events: count, missing } };
  },
  output: object({
    transitions: number(),
    events: number(),
    missing: number('Scheduler inputs missing from the report'),
  }),
  render: {
    text({ transitions, events, missing }: { transitions: number; events: number; missing: number }) {
      const lost = missing > 0 ? ` and ${missing} missing PE input files` : '';
      return linesText(['Refreshing log data...', `${transitions} transitions, ${events} events${lost}.`]);
    },
  },
});

export const SETNODES = command({
  name: 'setnodes',
  summary: 'Choose the nodes whose logs are collected',
  help: 'Applies only to a live cluster, not to a report.',
  effect: 'local',
  grammar: many(word(orAnyName(NODE)), 1),
  skill: 'administrator',
  async run(names, session): Promise<CommandResult<never> | undefined> {
    if (!hasSource(session) || (await explorerOf(session)).live) {
      await setNodes(session, names);
      return undefined;
    }
    const notice = 'setting nodes not necessary for existing reports, proceeding anyway';
    return { messages: [{ level: 'info', text: notice }] };
  },
});

export const LATEST = command({
  name: 'latest',
  summary: 'Show what happened in the last transition of the cluster',
  help: 'Collects the logs of the live cluster again. A transition that is still running is shown up to now.',
  effect: 'local',
  grammar: nothing,
  skill: 'administrator',
  async run(_, session): Promise<CommandResult<readonly string[]>> {
    if ((await session.currentDc()) === undefined) {
      return { messages: [{ level: 'warning', text: "can't find DC" }], failed: true };
    }
    await selectSource(session, LIVE);
    const explorer = await refreshLive(session, { force: true });
    return logOf(explorer, await explorer.find('0'));
  },
  output: LINES,
});
