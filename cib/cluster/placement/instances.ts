/** Current resource placement, shared by commands, predictions, patching, the exporter and the web UI. */
import type { Element } from '../../xml/element.js';
import { withoutInstance } from '../find.js';
import type { Node } from '../model/node.js';
import { bundleOf, isGroup, isPrimitive, primitivesIn } from '../model/relations.js';
import type { Primitive, Resource } from '../model/resource.js';
import { Role } from '../model/role.js';

/**
 * Only an `active` instance is known to work. An instance in another state may be running, so it counts neither as
 * started nor as stopped.
 */
export type InstanceState = 'active' | 'changing' | 'stopping' | 'failed' | 'unreachable';

/** A primitive on a node where it is not known to be stopped. */
export interface Instance {
  readonly primitive: Primitive;
  /** Where its agent runs. */
  readonly place: Node;
  /** The name of that node or, in a bundle, of the node that runs the container. */
  readonly node: string;
  readonly state: InstanceState;
  /** Whether the instance is promoted. In any state other than `active`, whether it may be promoted. */
  readonly isPromoted: boolean;
}

const ROLE_CHANGES: ReadonlySet<string | undefined> = new Set(
  'start stop promote demote migrate_to migrate_from'.split(' '),
);

export const isPendingEntry = (entry: Element): boolean => entry.get('op-status') === '-1';

export const isPendingRoleChange = (entry: Element): boolean =>
  isPendingEntry(entry) && ROLE_CHANGES.has(entry.get('operation'));

export const isReachable = (node: Node | undefined): node is Node => node?.online === true && !node.unclean;

/** The scheduler also counts a node as online while it joins, and a remote node before its connection has started. */
export const hasJoined = (node: Node | undefined): boolean =>
  isReachable(node) && !node.pending && node.remote?.activeNodes.length !== 0;

/** For a bundle's guest node, the host of its container; otherwise the node itself. */
export function hostOf(node: Node, when: 'current' | 'assigned'): Node {
  const container = node.remote?.container;
  if (!container || !bundleOf(container)) return node;
  return (when === 'assigned' ? container.assigned : container.activeNodes[0]) ?? node;
}

/** The id under which a node's operation history lists a primitive. */
export const historyIdOn = ({ cluster, id, historyId = id }: Resource, { name }: Node): string =>
  cluster.history.get(name)?.has(historyId) ? historyId : withoutInstance(historyId);

/** The operations of a primitive that a node has recorded. */
export const operationsOn = (primitive: Resource, node: Node): readonly Element[] =>
  primitive.cluster.history.get(node.name)?.get(historyIdOn(primitive, node))?.elements('lrm_rsc_op') ?? [];

/** The model keeps only the first pending operation, which may be a monitor or on another node. */
function pendingChange(primitive: Primitive, node: Node): string | undefined {
  if (primitive.pendingAction === undefined) return undefined;
  return operationsOn(primitive, node).find(isPendingRoleChange)?.get('operation');
}

function stateOn(primitive: Primitive, node: Node): InstanceState {
  if (primitive.failed) return 'failed';
  if (!isReachable(node)) return 'unreachable';
  const change = pendingChange(primitive, node);
  if (change === undefined) return 'active';
  return change === 'stop' ? 'stopping' : 'changing';
}

/** The instances of a primitive, or of all primitives in a collective resource. */
export function instancesWithin(resource: Resource): Instance[] {
  if (!isPrimitive(resource)) return primitivesIn([resource]).flatMap(instancesWithin);
  const { activeNodes, pendingNode, role, mayBePromoted } = resource;
  // A pending stop replaces the record of the start, so the scheduler does not list that node as active.
  const isUnlisted = pendingNode && !activeNodes.includes(pendingNode) && pendingChange(resource, pendingNode);
  return (isUnlisted ? [...activeNodes, pendingNode] : activeNodes).map((place) => {
    const state = stateOn(resource, place);
    const isPromoted =
      role === Role.promoted || (state === 'failed' && mayBePromoted) || pendingChange(resource, place) === 'demote';
    return { primitive: resource, place, node: hostOf(place, 'current').name, state, isPromoted };
  });
}

/** Whether the instance is running, or will be once its pending start, migration or role change completes. */
export const isInService = ({ state }: Instance): boolean => state === 'active' || state === 'changing';

/** A group is in service where its last member is. */
export function decisiveParts(resource: Resource): Resource[] {
  if (isPrimitive(resource)) return [resource];
  return (isGroup(resource) ? resource.children.slice(-1) : resource.children).flatMap(decisiveParts);
}
