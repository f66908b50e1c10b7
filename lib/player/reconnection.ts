/** A new connection erases a remote node's history. Until the probes end, the scheduler does not know what runs there. */

import { Exit } from '../../cib/cluster/history/operation.js';
import type { Action } from '../../cib/cluster/model/action.js';
import { bundleOf, primitivesOf } from '../../cib/cluster/model/relations.js';
import { type Instance, instancesWithin } from '../../cib/cluster/placement/instances.js';
import { eraseHistory, type Operation, record } from './history.js';
import { endStray } from './strays.js';
import { instanceKey, NOT_RESTORED, type World } from './world.js';

/** Whether an action ends the move or restart of a remote or guest node's connection. */
export const reconnects = ({ task, resource, pseudo }: Action): boolean =>
  task === 'start' &&
  !pseudo &&
  resource?.isRemoteConnection === true &&
  resource.activeNodes.length > 0 &&
  !bundleOf(resource);

/**
 * Stopping a connection deletes its node's fail counts and promotion scores. Stopping a guest also kills the unmanaged
 * resources in it. A live migration does neither.
 * @param earlier the operations of this transition
 */
export function disconnect(world: World, { primitive, task }: Operation, earlier: readonly Operation[]): void {
  if (task !== 'stop') return;
  const node = primitive.cluster.nodes.find(({ remote }) => remote === primitive || remote?.container === primitive);
  if (!node || earlier.some((each) => each.primitive === primitive && each.task === 'migrate_to')) return;
  // A node that still counted as connected would be fenced in the next transition.
  if (primitive.isRemoteConnection && world.agents) world.stateOf(node).set('in_ccm', 'false');
  if (primitive.isRemoteConnection) world.deleteAttributes(node, (name) => NOT_RESTORED.test(name));
  else for (const each of node.running) if (!each.managed) world.facts.crashed.add(instanceKey(each, node));
}

/**
 * @param earlier the operations of this transition
 * @returns whether the history had active instances
 */
export function eraseRemoteHistory(
  world: World,
  { primitive: connection, task }: Operation,
  earlier: readonly Operation[],
): boolean {
  if (task !== 'start' || !connection.isRemoteConnection) return false;
  const node = connection.cluster.nodesByName.get(connection.id.toLowerCase());
  if (!node || !world.stateOf(node).child('lrm')) return false;
  for (const each of primitivesOf(connection.cluster))
    if (world.facts.crashed.has(instanceKey(each, node))) eraseHistory(world, each, node);
  if (node.kind !== 'remote') return false;
  const running = primitivesOf(connection.cluster)
    .flatMap(instancesWithin)
    .filter(({ primitive, place }) => place === node && !world.facts.crashed.has(instanceKey(primitive, node)))
    .filter(({ primitive }) => !earlier.some((each) => each.primitive === primitive && each.node === node));
  for (const { primitive } of running) {
    endStray(world, primitive, node);
    eraseHistory(world, primitive, node);
  }
  world.facts.strays = [...world.facts.strays, ...running.map((each) => ({ ...each, state: 'active' as const }))];
  return running.length > 0;
}

/** The instance that an operation finds, if it is a probe. */
export function strayProbedBy(
  { facts }: World,
  { primitive, node, task, intervalMs }: Operation,
): Instance | undefined {
  if (task !== 'monitor' || intervalMs > 0) return undefined;
  return facts.strays.find((each) => instanceKey(each.primitive, each.place) === instanceKey(primitive, node));
}

/** @returns whether the operation is a probe that finds an instance */
export function probeFinds(world: World, operation: Operation): boolean {
  const { primitive, node } = operation;
  const found = strayProbedBy(world, operation);
  if (found) record(world, operation, found.isPromoted ? Exit.runningPromoted : Exit.ok, Exit.notRunning);
  return found !== undefined && endStray(world, primitive, node);
}
