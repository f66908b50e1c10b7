import { FENCING_TASK } from '../../../cib/cluster/model/graph.js';
import { firstOf } from '../../../cib/order/lists.js';
import { formatDate } from '../../../cib/time/format.js';
import { formatInterval } from '../../../cib/time/interval.js';
import { localTime } from '../../../cib/time/local.js';
import type { GroupIndex } from '../../../cib/view/view.js';
import type { Exposure, ScheduledChange } from '../../prediction/exposure.js';
import { describing, flag, list, maybe, number, object, oneOf, text, type ValueOf } from '../../shape/shape.js';

/** A symbol, so that it stays out of JSON and XML. */
export const GROUPS: unique symbol = Symbol('groups');

/** A symbol, so that it stays out of JSON. */
export const DOUBTS: unique symbol = Symbol('doubts');

/** A symbol, so that it stays out of JSON. */
export const VALID_UNTIL: unique symbol = Symbol('valid until');

export interface Doubt {
  readonly text: string;
  /** False for the choice of a first primary. */
  readonly mayInterrupt: boolean;
}

export type Effect = ValueOf<typeof EFFECT_OUTPUT>;
export const EFFECT_OUTPUT = object({
  what: text('Start, Stop, Move, Restart, Promote, Fence (reboot) …'),
  subject: text('Resource or node'),
  service: maybe(text('The top-level resource that it belongs to')),
  role: maybe(oneOf(['Stopped', 'Started', 'Unpromoted', 'Promoted'], 'That of the instance before the change')),
  from: maybe(text('Node')),
  to: maybe(text('Node')),
  alternatives: maybe(list('node', text(), 'Other nodes on which it may end, depending on timing')),
  reason: maybe(text('As crm_simulate gives it')),
  causes: maybe(list('text', text(), 'What in the change leads to the action')),
  // Only `withCause` sets the two.
  cause: maybe(text('The same as one text')),
  blocked: flag('The action is required but blocked'),
  interrupts: flag('A running resource is interrupted'),
  // With `delayed`: until the fencing succeeds.
  staysDown: maybe(flag('No instance of the resource remains, or no promoted one')),
  delayed: maybe(list('operation', text(), 'Its operations that wait for a failed fencing')),
  uncertain: maybe(flag('Whether the interruption happens depends on timing')),
});

export type AwaitedAction = ValueOf<typeof AWAITED>;
const AWAITED = object({
  action: text('start, probe, notify, fencing …'),
  resource: maybe(text()),
  node: text(),
  timeoutSeconds: maybe(number()),
  failures: maybe(number('Only for a fencing or unfencing that has failed: the number of attempts')),
});

export type TimedImpact = ValueOf<typeof TIMED>;
const TIMED = object({
  at: text('ISO 8601, in UTC'),
  rules: list('rule', text()),
  timers: maybe(list('timer', text(), 'Without rules: the settings whose timer may end then')),
  effects: list('effect', EFFECT_OUTPUT),
});

/** The actions that a configuration change would cause. */
export interface Impact extends ValueOf<typeof IMPACT_OUTPUT> {
  /** The parts of `unknown`, unless that is an error. */
  readonly [DOUBTS]?: readonly Doubt[];
  /** Milliseconds since 1970 at which a timer lets the scheduler decide otherwise about the same CIBs. */
  readonly [VALID_UNTIL]?: number;
  /** To fold its text. */
  readonly [GROUPS]?: GroupIndex;
}
export const IMPACT_OUTPUT = object({
  // Until the cluster is idle. Those of a service are adjacent, and the services that suffer most come first.
  effects: list('effect', EFFECT_OUTPUT),
  interrupts: flag('A running resource is interrupted, or a node is fenced'),
  temporary: maybe(
    list('effect', EFFECT_OUTPUT, 'Of a command on nodes: starts and promotions that are undone before it ends'),
  ),
  outages: maybe(list('service', text(), 'Enabled services that stay down, or without a primary')),
  notices: maybe(list('notice', text(), 'What the effects do not show, such as a loss of quorum')),
  // Only if it could before the change. The effects that wait for ever are `blocked`.
  stalled: maybe(text('Why the transition cannot complete')),
  awaited: maybe(list('action', AWAITED, 'Running actions and failed fencings that the change must wait for')),
  byPacemaker: maybe(
    flag("The effects are from the installed Pacemaker's scheduler, which disagrees with metronome's"),
  ),
  deferred: maybe(
    list('effect', EFFECT_OUTPUT, 'Effects that wait for the end of maintenance mode, or for a resource to be managed'),
  ),
  timed: maybe(list('time', TIMED, 'Interruptions that time rules and other timers will cause within a day')),
  exposures: maybe(
    list(
      'exposure',
      describing<Exposure>(object({ node: text(), resources: list('resource', text()), reason: maybe(text()) })),
      'Nodes whose loss becomes a lasting outage',
    ),
  ),
  unknown: maybe(text('Why the impact is unknown or incomplete')),
});

const MAX_NAMED_ACTIONS = 3;
export const MAX_NAMED_SERVICES = 10;

function awaitedActionText({ action, resource, node, timeoutSeconds }: AwaitedAction): string {
  const timeout = timeoutSeconds === undefined ? '' : ` (timeout ${formatInterval(timeoutSeconds * 1000)})`;
  return `${action} of ${resource === undefined ? node : `${resource} on ${node}`}${timeout}`;
}

const failedFencingText = ({ action, node }: AwaitedAction): string =>
  action === 'fencing'
    ? `The fencing of ${node} has failed: nothing that requires fencing starts until ${node} is fenced`
    : `The unfencing of ${node} has failed: nothing that requires unfencing starts there until it succeeds`;

function awaitedLines({ awaited = [] }: Impact): string[] {
  const running = firstOf(awaited.filter(({ failures }) => !failures).map(awaitedActionText), MAX_NAMED_ACTIONS);
  const failed = awaited.filter(({ failures }) => failures).map(failedFencingText);
  return running ? [...failed, `The change waits for the running ${running}`] : failed;
}

/** What a page shows beside the sections. */
export const impactWarnings = (impact: Impact): string[] => [
  ...(impact.notices ?? []),
  ...awaitedLines(impact),
  ...(impact.exposures ?? []).map(exposureSummary),
];

const outageLines = ({ outages }: Impact): string[] =>
  outages ? [`Lasting outage: ${firstOf(outages, MAX_NAMED_SERVICES)}`] : [];

/** What a command warns of if it does not show its plan. */
export const outageWarnings = (impact: Impact): string[] => [...outageLines(impact), ...(impact.notices ?? [])];

/** The interruptions that a change causes now, or once a block or maintenance ends, or by a timer. */
export const possibleInterruptions = ({ effects, deferred = [], timed = [] }: Impact): Effect[] =>
  [...effects, ...deferred, ...timed.flatMap((each) => each.effects)].filter(({ interrupts }) => interrupts);

/** Why there may be further interruptions. */
export const doubtOfInterruptions = ({ stalled, unknown, [DOUBTS]: doubts }: Impact): string | undefined =>
  stalled ?? (doubts ? doubts.find(({ mayInterrupt }) => mayInterrupt)?.text : unknown);

export const HIDDEN_STATUS = 'ACLs hide the status';

/** Whether a plan has anything to say about the cluster's reaction. */
export const hasImpact = ({ effects, stalled, deferred, timed, exposures, notices, unknown }: Impact): boolean =>
  effects.length > 0 ||
  unknown === HIDDEN_STATUS ||
  (stalled ?? deferred ?? timed ?? exposures ?? notices) !== undefined;

/** Finds new single points of failure. */
export type ExposureFinder = (change: ScheduledChange) => Promise<readonly Exposure[]>;

/** Merges effects that can share a line. */
export type Fold = (effects: readonly Effect[]) => readonly Effect[];

export const TEMPORARY_HEADING = 'Temporary actions, while the nodes are leaving or down';

export const DEFERRED_HEADING = 'Deferred until maintenance mode ends, or the resources are managed again';

/**
 * The impact as text, with one line for each action.
 * @param isShadow a shadow copy was changed: nothing happens until that is committed
 */
export function impactText(impact: Impact, isShadow = false, fold: Fold = (effects) => effects): string {
  const { temporary = [], deferred = [], timed = [], exposures = [], notices = [] } = impact;
  const section = (heading: string, effects: readonly Effect[]): string =>
    effects.length > 0 ? sectionText(heading, fold(effects)) : '';
  return [
    ...outageLines(impact).map((line) => `${line}\n`),
    plannedText(impact, isShadow, fold),
    section(TEMPORARY_HEADING, temporary),
    ...awaitedLines(impact).map((line) => `${line}\n`),
    section(DEFERRED_HEADING, deferred),
    ...timed.map((each) => sectionText(timedHeading(each), fold(each.effects))),
    ...[...notices, ...exposures.map(exposureSummary)].map((line) => `WARNING: ${line}\n`),
  ].join('');
}

const MAX_NAMED_RULES = 3;

/** The settings that give the scheduler a time at which it must run again. */
export const EXPIRY_SETTINGS: readonly string[] = [
  'failure-timeout',
  'node-pending-timeout',
  'reconnect_interval',
  'shutdown-lock-limit',
];

export const RECHECK = 'cluster-recheck-interval';

export function timedHeading({ at, rules, timers = [] }: TimedImpact): string {
  const time = formatDate(localTime(new Date(at)), { zone: true });
  if (timers.includes(RECHECK)) return `At the next scheduler run, by ${time} (${RECHECK})`;
  const cause = rules.length > 0 ? `time rule ${firstOf(rules, MAX_NAMED_RULES)}` : timers.join(' or ') || 'a timer';
  return `From ${time}, by ${cause}`;
}

function sectionText(heading: string, effects: readonly Effect[]): string {
  return `${heading}:\n${effects.map((effect) => `  * ${effectText(effect)}\n`).join('')}`;
}

function exposureSummary({ node, resources, reason }: Exposure): string {
  const outage = resources.length > 0 ? `${resources.join(', ')} would not be recovered` : undefined;
  return `new single point of failure: if ${node} fails, ${[outage, reason].filter(Boolean).join('; ')}`;
}

function plannedText({ effects, unknown, stalled, byPacemaker }: Impact, isShadow: boolean, fold: Fold): string {
  const lines = fold(effects).map((effect) => `  * ${effectText(effect)}\n`);
  if (unknown !== undefined) lines.push(`  * further impact is unknown: ${unknown}\n`);
  if (stalled !== undefined) lines.push(`  * ${stalled}\n`);
  if (lines.length === 0) return 'Nothing will be started, stopped or moved.\n';
  const when = isShadow ? 'Planned actions after `cib commit`' : 'Planned actions';
  const source = byPacemaker ? " (from Pacemaker's crm_simulate; metronome's scheduler differs)" : '';
  return `${when}${source}:\n${lines.join('')}${countText(effects)}\n`;
}

/** Outcomes by action name prefix. The first four are printed even if their count is 0. */
const OUTCOMES: readonly (readonly [outcome: string, actions: RegExp])[] = [
  ['started', /^Start/],
  ['stopped', /^Stop/],
  ['moved', /^(?:Move|Migrate)/],
  ['restarted', /^(?:Restart|Recover)/],
  ['reloaded', /^Reload/],
  ['promoted', /^(?:Promote|Re-promote)/],
  ['demoted', /^Demote/],
  ['fenced', FENCING_TASK],
];

/** @param countsServices instead of actions */
export function countText(effects: readonly Effect[], countsServices = false): string {
  const countOf = (some: readonly Effect[]): number =>
    countsServices ? new Set(some.map(({ service, subject }) => service ?? subject)).size : some.length;
  const certain = effects.filter(({ blocked, uncertain }) => !blocked && !uncertain);
  const counts = OUTCOMES.map(([outcome, actions]) => ({
    outcome,
    count: countOf(certain.filter(({ what }) => actions.test(what))),
  }));
  counts.push({ outcome: 'blocked', count: countOf(effects.filter(({ blocked }) => blocked)) });
  counts.push({ outcome: 'possible', count: countOf(effects.filter(({ uncertain }) => uncertain)) });
  const shown = counts.filter((each, at) => at < 4 || each.count > 0);
  return `Total: ${shown.map((each) => `${each.count} ${each.outcome}`).join(', ')}`;
}

/** What the action does not say of a clone's instance. */
function instanceNotes({ role, what, subject, staysDown }: Effect): string[] {
  if (role !== 'Promoted') return staysDown && /:\d+$/.test(subject) ? ['no instance remains'] : [];
  const which = /(?:de|pro)mote$/i.test(what) ? [] : ['the Promoted instance'];
  return staysDown ? [...which, 'no primary remains'] : which;
}

export function notesOf(effect: Effect): string[] {
  const { what, alternatives, blocked, uncertain, delayed } = effect;
  const verb = /promote/i.test(what) ? 'be promoted' : 'start';
  const others = alternatives ? [`may ${verb} on ${alternatives.join(' or ')}`] : [];
  const certainty = blocked ? ['blocked'] : uncertain ? ['possible'] : [];
  return [
    ...instanceNotes(effect),
    ...others,
    ...certainty,
    ...(delayed ? [`the ${delayed[0]} waits for fencing`] : []),
  ];
}

export function effectText(effect: Effect): string {
  const { what, subject, from, to, reason: given, cause } = effect;
  const reason = cause ?? given;
  const place = from && to && from !== to ? ` from ${from} to ${to}` : (to ?? from) ? ` on ${to ?? from}` : '';
  const notes = [...(effect.delayed && effect.staysDown ? ['stays down'] : []), ...notesOf(effect)];
  return [`${what.padEnd(8)} ${subject}${place}${reason ? ` (${reason})` : ''}`, ...notes].join(' - ');
}

/** The exit status of a plan that would change something. */
export const EXIT_CHANGES = 2;
