import { CibError } from '../../../cib/result/error.js';
import { CAUSE_KINDS, CHANGES, type Incident } from '../../../lib/history/incidents/incident.js';
import { incidentsText, interruptionText } from '../../../lib/history/incidents/text.js';
import { parseTime } from '../../../lib/history/moment.js';
import type { Explorer } from '../../../lib/history/timeline/explorer.js';
import { containerPattern } from '../../../lib/history/timeline/report.js';
import { flag, list, maybe, number, object, oneOf, text } from '../../answer/shape.js';
import { optional, sequence, word } from '../../grammar/argument.js';
import { free, orAnyName } from '../../grammar/expectation.js';
import type { GivenOptions } from '../../grammar/options.js';
import { withOptions } from '../../grammar/options.js';
import { command, type Message } from '../../level.js';
import type { Session } from '../../session.js';
import { RESOURCE } from '../arguments.js';
import { secretNames } from '../secrets.js';
import { clockWarnings } from './events.js';
import { currentExplorer, refreshLive } from './state.js';

const CAUSE_FIELDS = {
  kind: oneOf(CAUSE_KINDS),
  time: text('ISO 8601'),
  text: text(),
  node: maybe(text()),
  resource: maybe(text('The resource that failed')),
  revision: maybe(text('Of a commit or rollback')),
  user: maybe(text('Author of a commit')),
  comment: maybe(text('Comment of a commit')),
};

const CAUSE = object(CAUSE_FIELDS, 'The first cause');

const OTHER_CAUSE = object({
  ...CAUSE_FIELDS,
  sufficient: flag('It would have caused the interruption without the first cause; otherwise both were necessary'),
});

const DOWNTIME = object(
  {
    seconds: number('From detection, or the beginning of the stop, to the end of the start or promotion'),
    detection: maybe(number('Upper bound of the seconds before detection; absent if unknown')),
    unconfirmed: maybe(number('The part of seconds in which a lost node may still have served')),
    atLeast: number('Lower bound of the whole downtime'),
    atMost: maybe(number('Upper bound of the whole downtime; absent if unknown')),
    fencing: number(),
    waiting: number(),
    agents: number(),
    slowest: object({ text: text(), seconds: number() }),
  },
  'Absent until the interruption has ended, and if the service stayed available',
);

const OUTPUT = object({ resource: text(), operation: text(), node: text(), lines: list('line', text()) });

const INTERRUPTION = object({
  resource: text(),
  change: oneOf(CHANGES),
  from: text('Node'),
  to: maybe(text('Node on which it was started or promoted next')),
  start: text('ISO 8601'),
  end: maybe(text('ISO 8601')),
  partial: flag('It concerns a single instance of a clone, not the service'),
  deleted: flag('The resource, or its promoted role, was removed from the configuration'),
  renamedTo: maybe(text('Its new id, if it was deleted by a rename')),
  cause: CAUSE,
  otherCauses: list('cause', OTHER_CAUSE),
  chain: list('link', text(), 'From the cause to this resource'),
  placement: list('line', text(), 'Why the new node was chosen'),
  downtime: maybe(DOWNTIME),
  gaps: list('gap', text(), 'What the evidence does not show'),
  outputs: maybe(list('output', OUTPUT, 'The last lines of the failed operations; only from `history why`')),
});

const STEP = object({
  kind: oneOf(['fencing', 'operation']),
  node: text(),
  action: maybe(text('Of an operation: start, stop, probe and so on')),
  resource: maybe(text('Of an operation')),
  text: text(),
  start: text('ISO 8601'),
  end: text('ISO 8601'),
  failed: flag(),
});

const INCIDENT = object({
  start: text('ISO 8601'),
  end: maybe(text('Absent while a resource is still down')),
  cause: CAUSE,
  planned: flag("It followed an operator's action or the configuration, and nothing failed"),
  interruptions: list('interruption', INTERRUPTION),
  steps: list('step', STEP),
});

async function analyse({ report }: Explorer, session: Session) {
  const [{ readEvidence }, { Analysis }] = await Promise.all([
    import('../../../lib/history/incidents/read/report.js'),
    import('../../../lib/history/incidents/analysis.js'),
  ]);
  const { evidence, clocks } = await readEvidence(report);
  const missing = evidence.nodesWithoutLog.join(', ');
  const messages: Message[] = clockWarnings(clocks);
  if (missing) messages.push({ level: 'warning', text: `no log of ${missing}: incidents may be missing` });
  return { analysis: new Analysis(evidence, await secretNames(session)), messages };
}

const ALL = { all: { flags: ['--all'], summary: 'list every resource of an incident' } } as const;

export const INCIDENTS = command<GivenOptions<typeof ALL>, Incident[] | string>({
  name: 'incidents',
  summary: 'List the interruptions of service, with their causes',
  help: 'Groups the resources that were down by their first cause. The text lists unplanned outages before planned changes, each oldest first; JSON and XML are in order of time. A downtime whose beginning the cluster did not see is given by its bounds. `limit` selects another time range. The text shows eight resources for each incident, or with --all every one.',
  effect: 'inspects',
  grammar: withOptions(ALL),
  skill: 'administrator',
  async run({ options }, session) {
    const explorer = await currentExplorer(session);
    const { from = 0, to = Number.POSITIVE_INFINITY } = explorer;
    const { analysis, messages } = await analyse(explorer, session);
    const value = (await analysis.incidents()).filter(({ start, end }) => {
      return Date.parse(start) / 1000 <= to && (end === undefined || Date.parse(end) / 1000 >= from);
    });
    if (value.length === 0) messages.push({ level: 'info', text: 'no incidents found' });
    if (session.options.format !== 'text') return { value, messages };
    const full = incidentsText(value, Number.POSITIVE_INFINITY);
    const shown = options.all ? full : incidentsText(value);
    const hint = session.isOnTerminal && shown !== full ? 'Add --all to list every resource.\n' : '';
    return { value: shown + hint, messages };
  },
  output: list('incident', INCIDENT),
});

const HOUR_MS = 3_600_000;

/** `10:15` includes all of that minute, and `10:15:30` all of that second. */
const latestMoment = (time: string, now: Date): number =>
  parseTime(time, now, 'past') + (/(?:^|[\sT])\d+:\d\d(?![:\d])/.test(time) ? 59_999 : 999);

export const WHY = command({
  name: 'why',
  summary: 'Explain the last stop, move, restart or demotion of a resource',
  help: 'Shows the first cause, the chain from it to the resource, the last lines of failed operations, why the new node was chosen, and what the downtime consists of. With a time, or an age such as 30m or 2h, explains the last interruption that began by then. For the present placement, see `resource why`.',
  examples: ['why website', 'why website 03:15', 'why website "2026-08-23 14:00"'],
  effect: 'inspects',
  grammar: sequence({ id: word(orAnyName(RESOURCE)), time: optional(word(free('<time>'))) }),
  skill: 'administrator',
  async run({ id, time }, session) {
    const given = time === undefined ? undefined : latestMoment(time, session.now());
    if (given !== undefined) await refreshLive(session, { from: given - HOUR_MS });
    const explorer = await currentExplorer(session);
    const { groups, clones, bundles, primitives } = explorer.report;
    const members = groups.get(id) ?? clones.get(id) ?? bundles.get(id);
    const containers = bundles.has(id) ? new RegExp(`^${containerPattern(id)}$`) : undefined;
    const { analysis, messages } = await analyse(explorer, session);
    const until = given ?? 1000 * (explorer.to ?? Number.MAX_SAFE_INTEGER);
    const value = await analysis.last(members ?? [id], until, containers);
    if (value) return { value, messages };
    for (const { level, text } of messages) session.say(level, text);
    if (!members && !primitives.includes(id)) throw new CibError('ENXIO', `resource ${id} not found`);
    const range = time === undefined ? '; give a time to search further back' : ` before ${time}`;
    throw new CibError('ENXIO', `no stop, move, restart or demotion of ${id} found${range}`);
  },
  output: INTERRUPTION,
  render: { text: interruptionText },
});
