/** Turns the lines of Pacemaker's logs into the events that our daemons record. */
import type { ClusterEvent, EventRecord } from '../../../os/logging/events.js';
import { lineTime } from '../../report/logs.js';
import { stampOf } from '../../timeline/time.js';
import { timeText } from '../incident.js';
import { timeoutIn } from './timeout.js';

/** Parser state from earlier lines of one node's log. */
interface Pending {
  readonly operations: Map<string, Request>;
  reasons: string[];
  /** The UUID of the node's term as DC, unless that began before the log. */
  term?: string;
}

interface Request {
  readonly at: number;
  readonly transition?: number;
  readonly coordinator?: string;
}

interface Line {
  readonly at: number;
  readonly node: string;
  readonly pending: Pending;
}

type Groups = Readonly<Record<string, string>>;
type Rule = readonly [program: string, pattern: RegExp, read: (groups: Groups, line: Line) => ClusterEvent | undefined];

const OPERATION = String.raw`(?<action>\S+) operation for (?<resource>\S+) on (?<target>[^\s:]+)`;
/** Matches a transition key. Its label in the log changed in Pacemaker 3.0.1. */
const KEY = String.raw`transition(?:_key=| )\d+:(?<transition>\d+):\d+:(?<coordinator>[\w-]+)`;

const RULES: readonly Rule[] = [
  ['controld', new RegExp(`Requesting local execution of ${OPERATION}(?:.*${KEY})?`), parseRequest],
  ['controld', new RegExp(String.raw`Result of ${OPERATION}: (?<outcome>.*?)(?: \| (?<details>.*))?$`), parseResult],
  [
    'controld',
    /Node (?<target>\S+) state is now (?<state>lost|member)/,
    ({ target = '', state }) => ({ kind: state === 'lost' ? 'lost' : 'member', target }),
  ],
  ['controld', /Quorum (?<state>lost|acquired)/, ({ state }) => ({ kind: 'quorum', quorate: state !== 'lost' })],
  [
    'controld',
    /Transition \d+ aborted.*: (?<reason>[^:|]+?)(?: \||$)/,
    ({ reason = '' }, { pending }) => void pending.reasons.push(reason),
  ],
  [
    'controld',
    /Registering TE UUID: (?<term>[\w-]+)/,
    ({ term = '' }, { pending }) => {
      pending.term = term;
    },
  ],
  ['schedulerd', /Calculated transition (?<number>\d+).*saving inputs in \S*\/(?<input>\S+)/, parseTransition],
  [
    'controld',
    /Transition (?<number>\d+) \(Complete=.*\): (?<outcome>\w+)/,
    ({ number, outcome }, { node, pending }) => ({
      kind: 'transition-end',
      transition: Number(number),
      coordinator: pending.term ?? node,
      actions: 0,
      outcome: outcome === 'Complete' ? 'complete' : 'stopped',
    }),
  ],
  [
    'fenced',
    /Client (?<client>\S+) wants to fence \((?<action>\w+)\) '?(?<target>[^\s']+)/,
    ({ client = '', action = '', target = '' }) => ({ kind: 'fencing', client, action, target }),
  ],
  [
    'fenced',
    /Operation '(?<action>\w+)' targeting (?<target>\S+) .*for (?<client>\S+)@(?<origin>[^\s:]+): (?<outcome>\w+)/,
    ({ action = '', target = '', client = '', origin = '', outcome }) => ({
      kind: 'fenced',
      action,
      target,
      client,
      origin,
      succeeded: outcome === 'OK',
      id: `${client}@${origin} ${action} ${target}`,
    }),
  ],
  [
    'attrd',
    /Setting (?<name>[^\s[]+)\[(?<target>[^\]]+)\].*?: .* -> (?<value>.*?)(?: \||$)/,
    ({ name = '', target = '', value }) => ({
      kind: 'attribute',
      name,
      target,
      value: value === '(unset)' ? undefined : value,
    }),
  ],
  ['pacemakerd', /Starting Pacemaker/, () => ({ kind: 'started' })],
  ['pacemakerd', /Shutting down Pacemaker/, () => ({ kind: 'stopping' })],
];

function parseRequest(groups: Groups, { at, pending }: Line): undefined {
  const { action, resource, target, transition, coordinator } = groups;
  const key = coordinator && { transition: Number(transition), coordinator };
  pending.operations.set(`${resource} ${action} ${target}`, { at, ...key });
}

/** Pacemaker 2.0 prints `0 (ok)`; later versions `ok`, then the exit reason in parentheses. */
const OUTCOME = /^(?:\d+ \((?<old>.*)\)|(?<result>.*?(?: \((?:failed|degraded)\))?)(?: \((?<reason>.*)\))?)$/i;

/** A degraded service runs, and is not recovered. The text of these exit statuses differs between releases. */
const DEGRADED: readonly (readonly [status: number, text: RegExp, result: string])[] = [
  [
    191,
    /^(?:OCF_DEGRADED_(?:PROMOTED|MASTER)|(?:promoted|master) \(degraded\)|.* promoted but might fail soon)$/i,
    'Promoted (degraded)',
  ],
  [190, /^(?:OCF_DEGRADED|ok \(degraded\)|.* active but might fail soon)$/i, 'OK (degraded)'],
];

function parseResult(groups: Groups, { at, pending }: Line): ClusterEvent | undefined {
  const { action = '', resource = '', target = '', outcome = '', details = '' } = groups;
  const { old, result = old ?? outcome, reason } = OUTCOME.exec(outcome)?.groups ?? {};
  // The first result of a systemd job is followed by the real one.
  if (/^(?:cancelled|pending)/i.test(result)) return undefined;
  const name = `${resource} ${action} ${target}`;
  const {
    at: began = at - timeoutIn(`${outcome} ${details}`),
    transition,
    coordinator,
  } = pending.operations.get(name) ?? {};
  pending.operations.delete(name);
  const status = Number(/\brc=(\d+)/.exec(details)?.[1] ?? /^\d+/.exec(outcome)?.[0]);
  const degraded = DEGRADED.find(([code, text]) => status === code || text.test(result))?.[2];
  const isHealthy = degraded !== undefined || /^(?:ok|promoted|master)$/i.test(result);
  const failed = !isHealthy && !(action === 'probe' && /^not running$/i.test(result));
  // Syslog lacks the details, and so the interval.
  const interval = action === 'monitor' ? Number(/key=\S+_monitor_(\d+)/.exec(details)?.[1] ?? Number.NaN) : 0;
  return {
    kind: 'action',
    resource,
    action: action === 'probe' ? 'monitor' : action,
    target,
    result: degraded ?? result,
    failed,
    reason,
    interval: Number.isNaN(interval) ? Number.POSITIVE_INFINITY : interval,
    took: at - began,
    transition,
    coordinator,
  };
}

function parseTransition({ number, input = '' }: Groups, { node, pending }: Line): ClusterEvent {
  const { reasons, term = node } = pending;
  pending.reasons = [];
  return { kind: 'transition', transition: Number(number), coordinator: term, actions: 0, input, reasons };
}

const PROGRAM = /\s(?:pacemaker-(\w+)|(pacemakerd))\s*[[:]/;

/**
 * @param logs a log with an empty `node` combines the lines of several nodes
 * @param now after the last line, to complete dates that lack a year
 */
export function pacemakerEvents(
  logs: readonly { readonly node: string; readonly lines: readonly string[] }[],
  now: Date,
): EventRecord[] {
  const pendingOn = new Map<string, Pending>();
  const events: EventRecord[] = [];
  for (const log of logs) {
    for (const text of log.lines.map((line) => line.trimEnd())) {
      const [, daemon, program = daemon] = PROGRAM.exec(text) ?? [];
      const rule = RULES.find(([name, pattern]) => name === program && pattern.test(text));
      const at = rule && lineTime(text, now);
      if (!rule || at === undefined) continue;
      const node = log.node || (stampOf(text, now)?.node ?? '');
      const pending = pendingOn.get(node) ?? { operations: new Map(), reasons: [] };
      pendingOn.set(node, pending);
      const event = rule[2](rule[1].exec(text)?.groups ?? {}, { at: Math.round(at), node, pending });
      if (event) events.push({ time: timeText(Math.round(at)), node, program: rule[0], ...event });
    }
  }
  return withTerms(events);
}

/** The first operation of a transition begins within this time of it, on any node's clock. */
const SAME_TRANSITION_MS = 60_000;

/** If the DC's UUID is not in the log, takes it from the nearest operation with the same transition number. */
function withTerms(events: readonly EventRecord[]): EventRecord[] {
  const known = new Set(events.flatMap((event) => (event.kind === 'transition' ? event.coordinator : [])));
  const requests = new Map<number | undefined, { at: number; coordinator: string }[]>();
  for (const event of events) {
    if (event.kind !== 'action' || event.coordinator === undefined || known.has(event.coordinator)) continue;
    const request = { at: Date.parse(event.time) - event.took, coordinator: event.coordinator };
    if (!requests.get(event.transition)?.push(request)) requests.set(event.transition, [request]);
  }
  const terms = new Map<string, string>();
  return events.map((event) => {
    if (event.kind !== 'transition' && event.kind !== 'transition-end') return event;
    if (event.coordinator !== event.node) return event;
    const key = `${event.node} ${event.transition}`;
    if (event.kind === 'transition') {
      const distance = ({ at }: { at: number }): number => Math.abs(at - Date.parse(event.time));
      const near = (requests.get(event.transition) ?? []).filter((each) => distance(each) <= SAME_TRANSITION_MS);
      terms.set(key, near.sort((a, b) => distance(a) - distance(b))[0]?.coordinator ?? `${event.node} ${event.time}`);
    }
    return { ...event, coordinator: terms.get(key) ?? event.coordinator };
  });
}
