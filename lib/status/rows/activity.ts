/** What the cluster is doing to a service that is between two placements. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { ResourceChange, Verb } from '../../../cib/cluster/model/graph.js';
import { bundleOf, cloneOf, outermost } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { instancesWithin, isPendingEntry, operationsOn } from '../../../cib/cluster/placement/instances.js';
import { configuredIdOf, wantedRole } from '../../../cib/cluster/placement/services.js';
import { int } from '../../../cib/number/int.js';
import { groupBy } from '../../../cib/order/lists.js';
import { stalledResources } from '../../scheduler/graph/stall.js';
import type { SERVICE_ACTIVITIES } from '../../services/states.js';
import type { Row } from './columns.js';

export type Activity = (typeof SERVICE_ACTIVITIES)[number];

/** The CIB does not say why a service starts. A stop this recent counts as part of the same activity. */
const RECENT_MS = 10 * 60_000;
/** An operation this soon after a failure on its node is the recovery from that. */
const REACTION_MS = 2 * 60_000;

const ARRIVALS: ReadonlySet<Verb> = new Set([
  'Start',
  'Move',
  'Migrate',
  'Restart',
  'Recover',
  'Promote',
  'Re-promote',
]);

/** The runnable changes of a calculated transition, by top-level resource. */
export function changesByService(scheduled: Cluster): ReadonlyMap<string, readonly ResourceChange[]> {
  const stalled = stalledResources(scheduled);
  const runnable = scheduled.changes
    .filter((change) => change.kind === 'resource')
    .filter(({ blocked, resource }) => !blocked && !stalled.has(resource));
  return groupBy(runnable, ({ resource }) => {
    const found = scheduled.resourcesById.get(resource);
    return found ? outermost(found).id : withoutInstance(resource);
  });
}

/** @param failures those of these primitives */
export function activityOf(
  primitives: readonly Primitive[],
  changes: readonly ResourceChange[],
  failures: readonly Row<'failures'>[],
): Activity | null {
  const instances = primitives.flatMap(instancesWithin);
  const arrivals = changes.filter(({ change }) => ARRIVALS.has(change));
  const operations = recentOperations(primitives).sort((a, b) => b.time - a.time);
  const running = operations.filter(({ isPending }) => isPending);
  const destinations = new Set([
    ...arrivals.map(({ destination, origin }) => destination ?? origin),
    ...running.flatMap(({ task, node }) => (isDeparture(task) ? [] : node)),
  ]);
  const isBroken = instances.some(({ state }) => state === 'failed' || state === 'unreachable');
  if (destinations.size === 0) {
    if (running.length === 0 && changes.length === 0) return null;
    if (!isBroken) return 'stopping';
    return servesWithout(primitives) ? 'recovering' : null;
  }
  if (isBroken || followsFailure(operations, failures)) return 'recovering';
  const departure = operations.find(({ task }) => isDeparture(task));
  const leaving = changes.flatMap(({ change, origin }) =>
    change === 'Start' || change === 'Promote' ? [] : (origin ?? []),
  );
  if ([...leaving, ...(departure ? [departure.node] : [])].some((node) => !destinations.has(node))) return 'moving';
  return leaving.length > 0 || running.some(({ task }) => task === 'stop') ? 'restarting' : 'starting';
}

/** Whether a service survives the stop of its broken instances, as a clone or bundle can. */
function servesWithout(primitives: readonly Primitive[]): boolean {
  const serving = primitives.filter((each) => configuredIdOf(each) !== undefined);
  const isReplicated = serving.some((each) => cloneOf(each) ?? bundleOf(each));
  const needsPrimary = serving.some((each) => wantedRole(each) === Role.promoted);
  const survivors = serving.flatMap(instancesWithin).filter(({ state }) => state === 'active');
  return isReplicated && survivors.some(({ isPromoted }) => isPromoted || !needsPrimary);
}

const isDeparture = (task: string): boolean => task === 'stop' || task === 'demote' || task === 'migrate_to';
const isArrival = (task: string): boolean => task === 'start' || task === 'promote' || task === 'migrate_from';

interface RoleChange {
  readonly task: string;
  readonly node: string;
  readonly isPending: boolean;
  readonly time: number;
}

/** @param operations newest first */
function followsFailure(operations: readonly RoleChange[], failures: readonly Row<'failures'>[]): boolean {
  const departure = operations.find(({ task }) => isDeparture(task));
  return failures.some(({ node, time }) => {
    const failedAt = Date.parse(time ?? '');
    // A start on the same node replaces the record of the stop.
    const reaction = departure && departure.time >= failedAt ? departure : operations[0];
    return node === reaction?.node && Math.abs(reaction.time - failedAt) < REACTION_MS;
  });
}

/** The pending and the recent changes of role that the nodes have recorded. */
function recentOperations(primitives: readonly Primitive[]): RoleChange[] {
  return primitives.flatMap((primitive) => {
    const { nodes, run } = primitive.cluster;
    return nodes.flatMap((node) =>
      operationsOn(primitive, node).flatMap((entry) => {
        const task = entry.get('operation') ?? '';
        const isPending = isPendingEntry(entry) && node.online;
        const time = 1000 * int(entry.get('last-rc-change'), 0);
        const isRecent = run.now - time < RECENT_MS;
        const counts = (isDeparture(task) || isArrival(task)) && (isPending || isRecent);
        return counts ? { task, node: node.name, isPending, time } : [];
      }),
    );
  });
}
