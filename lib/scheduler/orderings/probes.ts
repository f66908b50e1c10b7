import { type Action, type Ordering, OrderingFlag, type RelatedAction } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { instancesOf, isCollective, isPrimitive, topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { findActions } from '../actions/find.js';
import { compatibleInstance } from '../assignment/compatible.js';
import { orderActions } from './order.js';

/** Orders probes before starts, and before the restarts and stops of dependent resources. */
export function orderProbes(cluster: Cluster): void {
  for (const resource of cluster.resources) orderBeforeStarts(resource);
  for (const ordering of cluster.orderings) orderBeforeStops(ordering);
}

function orderBeforeStarts(resource: Resource): void {
  if (!isPrimitive(resource)) {
    for (const child of resource.children) orderBeforeStarts(child);
    return;
  }
  // Cached, because a resource's probes have the same successors on all nodes.
  const restarts = new Map<Action, readonly Action[]>();
  for (const probe of findActions(resource, 'monitor')) {
    for (let i = probe.after.length - 1; i >= 0; i--) {
      const related = probe.after[i] as RelatedAction;
      const { action } = related;
      orderBeforeInstances(probe, related);
      let stops = restarts.get(action);
      if (!stops) {
        stops = restartedAfter(resource, action);
        restarts.set(action, stops);
      }
      for (const stop of stops) orderActions(probe, stop, OrderingFlag.ordered);
    }
  }
}

/**
 * An unrunnable probe blocks the start of new clone instances, but does not stop
 * active ones.
 */
function orderBeforeInstances(probe: Action, { action: start, flags }: RelatedAction): void {
  const clone = start.resource;
  if (!clone || !isCollective(clone) || probe.runnable) return;
  if ((flags & OrderingFlag.unrunnableFirstBlocks) !== 0 || start.task !== 'start') return;
  if (topResource(probe.resource as Resource) !== clone) return;
  for (let i = start.after.length - 1; i >= 0; i--) {
    const then = (start.after[i] as RelatedAction).action;
    const { resource } = then;
    if (!resource || resource.activeNodes.length > 0 || then.task !== 'start' || topResource(resource) !== clone)
      continue;
    orderActions(probe, then, OrderingFlag.ordered | OrderingFlag.unrunnableFirstBlocks);
  }
}

/** The stops and demotions of other resources that a start would restart, depth first. */
function restartedAfter(probed: Resource, start: Action): Action[] {
  const found: Action[] = [];
  const seen = new Set<Action>();
  const stack = [start];
  for (let after = stack.pop(); after; after = stack.pop()) {
    if (seen.has(after)) continue;
    seen.add(after);
    const { resource, task } = after;
    if (isPrimitive(resource) && resource !== probed) {
      const undone = task === 'start' ? 'stop' : task === 'promote' ? 'demote' : undefined;
      if (undone) for (const stop of findActions(resource, undone)) if (!stop.pseudo) found.push(stop);
    }
    const interleaved = interleavedWith(probed, resource);
    for (const { action, flags } of after.after) {
      const follows =
        (flags & OrderingFlag.firstImpliesThen) !== 0 || shouldDescend(probed, resource, action.resource, interleaved);
      if (follows) stack.push(action);
    }
  }
  return found;
}

interface Interleaved {
  readonly instance: Resource | undefined;
}

/** For an interleaved clone, the instance paired with the probed resource. */
function interleavedWith(probed: Resource, resource: Resource | undefined): Interleaved | undefined {
  if (!resource || !isCollective(resource)) return undefined;
  if (!isTrue(resource.meta.get('interleave'))) return undefined;
  return { instance: compatibleInstance(probed, instancesOf(resource), { role: Role.unknown, current: false }) };
}

/** The search descends into a group's or clone's children, but only into the paired instance if interleaved. */
function shouldDescend(
  probed: Resource,
  parent: Resource | undefined,
  part: Resource | undefined,
  interleaved: Interleaved | undefined,
): boolean {
  if (!parent || isPrimitive(parent) || probed.parent === parent || !part) return false;
  if (isCollective(part) || part.parent !== parent) return false;
  return !interleaved || interleaved.instance === part;
}

/** Actions ordered after a stop also wait for that resource's probes, which may find it active. */
function orderBeforeStops(ordering: Ordering): void {
  const { flags, firstResource, thenResource, thenTask, thenAction } = ordering;
  if (ordering.firstTask !== 'stop' || flags === 0 || !firstResource || firstResource === thenResource) return;
  // The probe of a guest's connection may follow the next start of its container.
  const isOfGuest = firstResource.isRemoteConnection && firstResource.container === thenResource;
  if (thenResource && isOfGuest && thenTask === 'stop') return;
  const probes = findActions(firstResource, 'monitor');
  if (probes.length === 0) return;
  const after = thenAction ? [thenAction] : thenResource ? findActions(thenResource, thenTask) : [];
  const relation = probeFlags(flags);
  for (const probe of probes) {
    for (const then of after) if (isBefore(probe, then)) orderActions(probe, then, relation);
  }
}

function probeFlags(flags: number): number {
  if (flags === OrderingFlag.ifRequiredOnSameNode || flags === OrderingFlag.ifOnSameNodeOrTarget) return flags;
  return OrderingFlag.ordered | (flags & (OrderingFlag.ifFirstUnmigratable | OrderingFlag.ifOnSameNode));
}

/** A probe precedes neither the unfencing of its node nor the shutdown of another node. */
function isBefore(probe: Action, { task, node, meta }: Action): boolean {
  if (task === 'stonith' && probe.node && probe.node === node)
    return meta.get('stonith_action')?.toLowerCase() !== 'on';
  return !(task === 'do_shutdown' && probe.node && node && probe.node !== node);
}
