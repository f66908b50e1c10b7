import { withoutInstance } from '../../../cib/cluster/find.js';
import { CibError } from '../../../cib/result/error.js';
import { isTime, parseTime } from '../../../cib/time/moment.js';
import { stampText } from '../../../cib/time/text.js';
import { INCIDENT, INTERRUPTION, type Incident } from '../../../lib/history/incidents/incident.js';
import { incidentsText, interruptionText } from '../../../lib/history/incidents/text.js';
import type { Explorer } from '../../../lib/history/timeline/explorer.js';
import { list } from '../../../lib/shape/shape.js';
import { type Grammar, word } from '../../grammar/argument.js';
import { orAnyName } from '../../grammar/expectation.js';
import { PAST_TIME } from '../../grammar/time.js';
import { withRange, wordsBeforeRange } from '../../grammar/time-range.js';
import { type CommandResult, command, type Message } from '../../level.js';
import type { Session } from '../../session.js';
import { RESOURCE } from '../arguments.js';
import { secretNames } from '../secrets.js';
import { clockWarnings } from './events.js';
import { evidenceIn } from './state.js';
import { requireResources, type Subjects, subjectsIn } from './subjects.js';

async function analyse({ report, fetchInputs }: Explorer, session: Session) {
  const [{ readEvidence }, { Analysis }] = await Promise.all([
    import('../../../lib/history/incidents/read/report.js'),
    import('../../../lib/history/incidents/analysis.js'),
  ]);
  const { evidence, clocks } = await readEvidence(report, fetchInputs);
  const missing = evidence.nodesWithoutLog.join(', ');
  const messages: Message[] = clockWarnings(clocks);
  if (missing) messages.push({ level: 'warning', text: `no log of ${missing}: incidents may be missing` });
  return { analysis: new Analysis(evidence, await secretNames(session)), messages };
}

const incidentsOf = (incidents: readonly Incident[], { primitives, containers }: Subjects): Incident[] =>
  incidents.flatMap((incident) => {
    const interruptions = incident.interruptions.filter(
      ({ resource, renamedTo }) =>
        [resource, withoutInstance(resource), renamedTo].some((id) => id && primitives.includes(id)) ||
        containers?.test(resource),
    );
    return interruptions.length > 0 ? { ...incident, interruptions } : [];
  });

const OPTIONS = {
  all: { flags: ['--all'], summary: 'list every resource of an incident' },
  count: { flags: ['-n', '--count'], value: 'COUNT', summary: 'only this many incidents, the newest' },
} as const;

function countOf(given: string): number {
  if (/^[1-9]\d*$/.test(given)) return Number(given);
  throw new CibError('EINVAL', `invalid number of incidents '${given}': expected a positive integer`);
}

export const INCIDENTS = command({
  name: 'incidents',
  later: true,
  summary: 'List the interruptions of service, with their causes',
  help: 'Groups the services that were down by their first cause. The attempts to repair a service belong to its outage. The text lists unplanned outages before planned changes, each oldest first; JSON and XML are in order of time. A downtime whose beginning the cluster did not see is given by its bounds. Resources, tags and patterns select the interruptions of those resources. The text shows eight services for each incident, or with --all every resource.',
  examples: ['incidents --since friday', 'incidents website', 'incidents -n 5'],
  effect: 'inspects',
  grammar: withRange(wordsBeforeRange(orAnyName(RESOURCE)), OPTIONS),
  skill: 'administrator',
  async run({ input: words, options, range }, session): Promise<CommandResult<Incident[] | string>> {
    const count = options.count === undefined ? undefined : countOf(options.count);
    const explorer = await evidenceIn(session, range);
    requireResources(explorer.report, words);
    const { from, to } = explorer;
    const { analysis, messages } = await analyse(explorer, session);
    const period = { since: from && 1000 * from, until: to && 1000 * to };
    const all = await (count && words.length === 0 ? analysis.newest(count, period) : analysis.incidents(period));
    const selected = words.length === 0 ? all : incidentsOf(all, subjectsIn(explorer.report, words));
    const value = count ? selected.slice(-count) : selected;
    if (value.length === 0) messages.push({ level: 'info', text: 'no incidents found' });
    if (session.options.format !== 'text') return { value, messages };
    const full = incidentsText(value, true);
    const shown = options.all ? full : incidentsText(value);
    const hint = shown !== full ? 'Add --all to list every resource.\n' : '';
    return { value: shown, onTerminal: () => shown + hint, messages };
  },
  output: list('incident', INCIDENT),
});

const HOUR_MS = 3_600_000;

/** `10:15` includes all of that minute, and `10:15:30` all of that second. */
const latestMoment = (time: string, now: Date): number =>
  parseTime(time, now, 'past') + (/(?:^|[\sT])\d+:\d\d(?![:\d])/.test(time) ? 59_999 : 999);

const RESOURCES_AND_TIME: Grammar<{ words: string[]; time: string | undefined }> = {
  usage: '<rsc> [<rsc> ...] [<time>]',
  read(reader, session) {
    const words = [word(orAnyName(RESOURCE)).read(reader, session)];
    while (!reader.done) words.push(reader.any(orAnyName(RESOURCE)));
    const at = words.findIndex((text, index) => index > 0 && (/^[\d+-]|\s/.test(text) || isTime(text, session.now())));
    if (at >= 0) return { words: words.slice(0, at), time: words.slice(at).join(' ') };
    reader.expect(orAnyName(RESOURCE));
    reader.expect(PAST_TIME.expectation);
    return { words, time: undefined };
  },
};

/** Whether a resource has the name of an abbreviated weekday, such as `mon`. */
const isResourceName = async (session: Session, time = ''): Promise<boolean> =>
  /^[a-z]{3,4}$/i.test(time) && subjectsIn((await evidenceIn(session, {})).report, [time]).unknown.length === 0;

export const WHY = command({
  name: 'why',
  later: true,
  summary: 'Explain the last stop, move, restart or demotion of a resource, or the fencing of a node',
  help: 'Shows the first cause, the chain from it to the resource, the last lines of failed operations, why the new node was chosen, and what the downtime consists of. Of several resources, a tag or a pattern, explains the last interruption of any. Of a node, explains its last fencing. With a time, or an age such as 30m or 2h, explains the last interruption that began by then. For the present placement, see `resource why`.',
  examples: ['why website', 'why website 03:15', 'why website "2026-08-23 14:00"'],
  effect: 'inspects',
  grammar: RESOURCES_AND_TIME,
  skill: 'administrator',
  async run(input, session) {
    const { words, time } = (await isResourceName(session, input.time))
      ? { words: [...input.words, input.time as string], time: undefined }
      : input;
    const given = time === undefined ? undefined : latestMoment(time, session.now());
    const explorer = await evidenceIn(session, {}, given && given - HOUR_MS);
    const { primitives, containers, unknown } = subjectsIn(explorer.report, words);
    const { analysis, messages } = await analyse(explorer, session);
    const until = given ?? 1000 * (explorer.to ?? Number.MAX_SAFE_INTEGER);
    const node = words.length === 1 ? unknown[0] : undefined;
    const value =
      (await analysis.last(primitives, until, containers)) ?? (node && (await analysis.lastFencing(node, until)));
    // The logs outlast a resource, so an unknown one is an error only if they lack it too.
    const found = await Promise.all(
      unknown.map((id) => (primitives.length === 1 ? value : analysis.last([id], until))),
    );
    const missing = unknown.find((_, at) => !found[at]);
    if (value && missing === undefined) return { value, messages };
    for (const { level, text } of messages) session.say(level, text);
    const isNode = node !== undefined && explorer.report.nodes.includes(node);
    if (missing !== undefined && !isNode) throw new CibError('ENXIO', `resource ${missing} not found`);
    const advice =
      explorer.to === undefined
        ? '; give a time to search further back'
        : ` before ${stampText(explorer.to)}; \`history limit\` removes that limit`;
    const sought = isNode ? 'fencing' : 'stop, move, restart or demotion';
    const range = time === undefined ? advice : ` before ${time}`;
    throw new CibError('ENXIO', `no ${sought} of ${words.join(', ')} found${range}`);
  },
  output: INTERRUPTION,
  render: { text: interruptionText },
});
