/** Calculates an upper bound of the time from a failure to its detection. */

import { endedActive, isProbeEntry } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import type { Element } from '../../../cib/xml/element.js';
import { historiesOf, nodeStatesOf } from '../../simulation/causes/node-state.js';
import { type Evidence, type FactOf, type Operation, ofKind, operationStart, pendingFencing } from './evidence.js';
import { isScheduledStop, type Outage } from './outages.js';
import { lastEntryOf } from './restarts.js';
import type { Transitions } from './transitions.js';

/** How many inputs are read to find when a monitor was cancelled. */
const MAX_INPUTS = 12;

/** The previous monitor succeeded, but may have checked the service at the very start of its run. */
const sincePreviousMonitor = (interval: number, took: number): number => interval + 2 * took;

/** @returns milliseconds; undefined if there is no bound */
export async function detectionMs(
  evidence: Evidence,
  transitions: Transitions,
  outage: Outage,
): Promise<number | undefined> {
  const { onset, start, node, lastSeen } = outage;
  if (onset.kind === 'started') {
    const last = lastEntryOf(evidence.facts, evidence.hosts.has(node) ? onset.node : node, start);
    // A node can be back before its fencing is confirmed.
    const request = onset.node === node ? pendingFencing(evidence.facts, node, start) : undefined;
    const alive = request && !(last && last.at > request.at) ? request : last;
    return alive && start - alive.at;
  }
  if (onset.kind !== 'action') {
    const request = pendingFencing(evidence.facts, onset.target, start);
    if (request) return start - request.at;
    return onset.kind === 'lost' ? evidence.detectionMs : undefined;
  }
  if (isScheduledStop(onset) || onset.action === 'start') return 0;
  const ignored = firstIgnoredBefore(evidence, onset);
  if (ignored) return onset.at - ignored.at + sincePreviousMonitor(ignored.interval, ignored.took);
  const transition = transitions.of(onset);
  const isOfThisMonitor = lastSeen?.interval === onset.interval && transitions.of(lastSeen) === transition;
  // The interval gives no bound for a monitor's first run, for example after maintenance.
  if (onset.interval > 0 && (!transition || isOfThisMonitor || onset.resource !== outage.resource)) {
    return Number.isFinite(onset.interval) ? sincePreviousMonitor(onset.interval, onset.took) : undefined;
  }
  const alive = await lastMonitored(evidence, transitions, onset, lastSeen);
  return alive === undefined ? undefined : start - alive;
}

/** The first of the consecutive failures that `max-fail-ignore` suppressed directly before `onset`. */
function firstIgnoredBefore({ facts }: Evidence, onset: Operation): FactOf<'ignored'> | undefined {
  const ignored = ofKind(facts, 'ignored').filter(
    ({ resource, node, interval, at }) =>
      resource === onset.resource && node === onset.target && interval === onset.interval && at <= onset.at,
  );
  // A successful run in between would have taken a second interval.
  const isAdjacent = operationStart(onset) - (ignored.at(-1)?.at ?? -Infinity) < 2 * onset.interval;
  return isAdjacent ? ignored.findLast(({ count }) => count === 1) : undefined;
}

/** The latest time at which a resource is known to have run, before a probe or a new monitor found it down. */
async function lastMonitored(
  { inputs }: Evidence,
  transitions: Transitions,
  onset: Operation,
  lastSeen: Operation | undefined,
): Promise<number | undefined> {
  const seen = lastSeen && operationStart(lastSeen);
  let transition = transitions.of(onset);
  for (let count = 0; transition && transition.at > (seen ?? 0) && count < MAX_INPUTS; count++) {
    const input = await inputs.of(transition);
    const monitor = input && monitorIn(input.cib, onset);
    if (monitor) {
      const { interval, took } = readEntry(monitor);
      return Math.max(seen ?? 0, transition.at - sincePreviousMonitor(interval, took));
    }
    transition = transitions.before(transition);
  }
  return seen;
}

/** A recurring monitor is in the history until it is cancelled. */
function monitorIn(cib: Element, { resource, target }: Operation): Element | undefined {
  const entries = historiesOf(nodeStatesOf(cib).get(target)).get(resource)?.elements('lrm_rsc_op');
  return entries?.find((entry) => entry.get('operation') === 'monitor' && !isProbeEntry(entry) && endedActive(entry));
}
