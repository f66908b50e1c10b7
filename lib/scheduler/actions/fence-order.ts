import { isDownWithoutStop } from '../../../cib/cluster/fence.js';
import { note } from '../../../cib/cluster/log.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, isAnonymousClone, isGuest, isPrimitive, topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { orderActions } from '../orderings/order.js';
import { fenceAction } from './fence.js';
import { findActions, latestAction } from './find.js';
import { notifyAfterFencing } from './notify/create.js';
import { canProbeOn } from './probe.js';

/** Order the fencing of a node with starts, and with stops and demotes that it implies. */
export function orderAroundFencing(fencing: Action, cluster: Cluster): void {
  for (const resource of cluster.resources) orderAround(resource, fencing);
}

function orderAround(resource: Resource, fencing: Action): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) orderAround(child, fencing);
    return;
  }
  if (!resource.managed || !fencing.node) return;
  orderStarts(resource, fencing, fencing.node);
  orderStopsOnMigrationTargets(resource, fencing, fencing.node);
  const { requires } = resource;
  // A guest is fenced by stopping its container, so all its resources wait for that.
  const waits = requires === 'fencing' || requires === 'unfencing' || isGuest(fencing.node);
  implyStops(resource, fencing, fencing.node, waits);
  implyDemotes(resource, fencing, fencing.node, waits);
}

/** Until its source is fenced, a migration can complete, and undo a stop on its target. */
function orderStopsOnMigrationTargets(resource: Resource, fencing: Action, source: Node): void {
  for (const stop of findActions(resource, 'stop'))
    if (stop.node?.arriving.get(resource)?.includes(source) && stop.node !== source && !stop.node.unclean)
      orderActions(fencing, stop, OrderingFlag.ordered | OrderingFlag.unrunnableFirstBlocks);
}

function orderStarts(resource: Resource, fencing: Action, target: Node): void {
  const { actions, candidates } = resource;
  for (let i = actions.length - 1; i >= 0; i--) {
    const action = actions[i] as Action;
    if (action.needs === 'fencing') {
      const blocks = action.task === 'start' && mayRunOnGuest(resource, target);
      orderActions(fencing, action, OrderingFlag.ordered | (blocks ? OrderingFlag.unrunnableFirstBlocks : 0));
    } else if (action.needs === 'quorum' && action.task === 'start' && candidates.has(target)) {
      // Without a probe result, it may be active on the target.
      if (!isKnownOn(resource, target))
        orderActions(fencing, action, OrderingFlag.ordered | OrderingFlag.unrunnableFirstBlocks);
    }
  }
}

/**
 * The fencing of a guest is unrunnable if its container cannot be stopped. Pacemaker then starts resources not probed
 * there.
 */
export function mayRunOnGuest(resource: Resource, node: Node): boolean {
  if (!isGuest(node) || isKnownOn(resource, node) || !canProbeOn(resource, node)) return false;
  const candidate = resource.candidates.get(node);
  return candidate !== undefined && candidate.probe !== 'never' && resource.cluster.safeguards;
}

function isKnownOn(resource: Resource, node: Node): boolean {
  const { probed, parent } = resource;
  return probed.has(node) || (isPrimitive(resource) && isAnonymousClone(parent) && parent.probed.has(node));
}

/**
 * Blocks the implied actions if a guest's fencing is unrunnable. Pacemaker keeps them in the graph, which then stalls.
 */
function afterFencingOf(target: Node, cluster: Cluster): number {
  const blocks = isGuest(target) && cluster.safeguards;
  return OrderingFlag.guestAllowed | (blocks ? OrderingFlag.unrunnableFirstBlocks : 0);
}

function implyStops(resource: Resource, fencing: Action, target: Node, waits: boolean): void {
  const stops = findActions(resource, 'stop', target);
  if (stops.length === 0) return;
  const topStop = waits ? latestAction(topResource(resource), 'stop') : undefined;
  for (const stop of stops) {
    stop.pseudo = true;
    stop.runnable = true;
    if (waits) {
      // The parent's stop already orders a bundled resource; this ordering would create a cycle.
      if (!bundleOf(resource)) orderActions(fencing, stop, afterFencingOf(target, resource.cluster));
      orderActions(fencing, topStop, OrderingFlag.guestAllowed);
    }
    logImplied(resource, stop, target, waits ? 'after' : 'because');
    if (resource.notify) notifyAfterFencing(stop, resource, fencing);
  }
}

function logImplied({ failed, id, cluster }: Resource, stop: Action, target: Node, when: string): void {
  const what = failed ? `Stop of failed resource ${id}` : stop.key;
  const text = `${what} is implicit ${when} ${target.name} is fenced`;
  note(cluster, failed ? 'notice' : 'info', 'order_stop_vs_fencing', text);
}

function implyDemotes(resource: Resource, fencing: Action, target: Node, waits: boolean): void {
  const { failed, id, cluster } = resource;
  for (const demote of findActions(resource, 'demote', target)) {
    if (demote.node?.online && !demote.node.unclean && !failed) continue;
    const what = failed ? `Demote of failed resource ${id}` : demote.key;
    note(cluster, 'info', 'order_stop_vs_fencing', `${what} is implicit after ${target.name} is fenced`);
    demote.pseudo = true;
    demote.runnable = true;
    if (waits && !bundleOf(resource))
      orderActions(fencing, demote, afterFencingOf(target, cluster) | OrderingFlag.ordered);
  }
}

const IMPLIED = OrderingFlag.unrunnableFirstBlocks | OrderingFlag.firstImpliesThen;

/** A guest is fenced by recovering its container. A pseudo-action marks the completion. */
export function fenceGuest(node: Node, connection: Resource, cluster: Cluster): void {
  const { container } = connection;
  const stop = container && latestAction(container, 'stop');
  const operation = container && latestAction(container, 'start') ? 'reboot' : 'off';
  const fencing = fenceAction(node, cluster, { operation, optional: false, reason: 'guest is unclean' });
  fencing.pseudo = true;
  fencing.runnable = true;
  const log = (when: string): void =>
    note(cluster, 'info', 'pcmk__fence_guest', `Implying guest ${node.name} is down (action ${fencing.id})${when}`);
  const hosts = container && cluster.safeguards && isDownWithoutStop(container) ? container.activeNodes : [];
  if (hosts.length > 0) {
    for (const host of hosts) orderActions(fenceAction(host, cluster, { optional: false }), fencing, IMPLIED);
    log(` after ${hosts.map(({ name }) => name).join(', ')} fencing`);
  } else if (stop?.pseudo && stop.node) {
    const host = fenceAction(stop.node, cluster, { optional: false });
    log(` after ${stop.node.name} fencing`);
    orderActions(host, fencing, IMPLIED);
  } else if (stop) {
    orderActions(stop, fencing, IMPLIED);
    log(` after launcher ${container?.id} is stopped (action ${stop.id})`);
  } else afterConnection(fencing, connection, log);
  if (container && cluster.safeguards && hosts.length === 0)
    for (const other of findActions(container, 'stop')) if (other !== stop) afterOtherStop(fencing, other, cluster);
  orderAroundFencing(fencing, cluster);
}

/** A container that is migrating or multiply active has several stops. Pacemaker waits for only one. */
function afterOtherStop(fencing: Action, stop: Action, cluster: Cluster): void {
  const first = stop.pseudo && stop.node?.unclean ? fenceAction(stop.node, cluster, { optional: false }) : stop;
  orderActions(first, fencing, IMPLIED);
}

/**
 * The container is stopped, or its history is gone and only probes reveal its state. The connection's stop waits
 * for the probes. After a controller respawn, the connection's history is gone too, while the guest still runs.
 */
function afterConnection(fencing: Action, connection: Resource, log: (when: string) => void): void {
  const { container } = connection;
  const stop = latestAction(connection, 'stop');
  // Pacemaker assumes that a virtual machine is stopped if no node has probed it.
  const mayBeRunning = container && (connection.cluster.safeguards || container.probed.size > 0 || bundleOf(container));
  const probes = mayBeRunning ? findActions(container, 'monitor') : [];
  for (const first of stop ? [stop] : probes) orderActions(first, fencing, OrderingFlag.ordered);
  log(stop ? ` after connection is stopped (action ${stop.id})` : '');
}
