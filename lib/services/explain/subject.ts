import { readEntry } from '../../../cib/cluster/history/record.js';
import { type Action, ActionFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, isPrimitive, primitivesIn } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../../cib/cluster/model/role.js';
import { latestAction } from '../../scheduler/actions/find.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { instancesNamed } from '../presence.js';
import type { Standing } from './explanation.js';
import { failureText } from './failure.js';
import { stopCause } from './stop.js';

/** The resource to explain and its primitives. Inside a clone, this covers all instances. */
export interface Subject {
  readonly id: string;
  readonly resource: Resource;
  /** That resource, or all its instances in a clone. */
  readonly copies: readonly Resource[];
  readonly primitives: readonly Primitive[];
}

/** The resource of that id; undefined if there is none. */
export function subjectNamed(cluster: Cluster, id: string): Subject | undefined {
  const exact = cluster.resourcesById.get(id);
  const copies = exact ? [exact] : instancesNamed(cluster, id);
  const [resource] = copies;
  return resource && { id, resource, copies, primitives: [...new Set(primitivesIn(copies))] };
}

export interface Destination {
  readonly node: Node;
  readonly role: Role;
}

/** A primitive's node and role after all runnable actions; undefined if it will be stopped. */
export function destinationOf(primitive: Resource): Destination | undefined {
  const { assigned, nextRole, activeNodes, managed, role } = primitive;
  if (!managed) {
    const node = activeNodes.find(({ online }) => online);
    return node && { node, role };
  }
  const held = blockedStopOf(primitive)?.node;
  if (held) return { node: held, role };
  if (!assigned || nextRole <= Role.stopped) return undefined;
  const start = latestAction(primitive, 'start', assigned);
  const stays = activeNodes.includes(assigned) && (!start || (start.flags & ActionFlag.optional) !== 0);
  if (!stays && !willRun(start)) {
    const stop = latestAction(primitive, 'stop', activeNodes[0]);
    return stop && isStalled(stop) ? { node: activeNodes[0] as Node, role } : undefined;
  }
  const promote = nextRole === Role.promoted ? latestAction(primitive, 'promote', assigned) : undefined;
  return { node: assigned, role: promote && !willRun(promote) ? Role.unpromoted : nextRole };
}

export interface BlockedStop {
  readonly node: Node;
  /** The resources that have to stop first, and that the cluster does not manage. */
  readonly holders: readonly Resource[];
  /** Without holders: the ordering after an action that will not run. */
  readonly order?: { readonly constraint: string; readonly first: Resource; readonly task: string };
}

/** A required stop on a healthy node that waits for an action that will not run. */
export function blockedStopOf(primitive: Resource): BlockedStop | undefined {
  const [node] = primitive.activeNodes;
  const stop = node?.online && !node.unclean && primitive.managed ? latestAction(primitive, 'stop', node) : undefined;
  if (!node || !stop || stop.optional || stop.runnable) return undefined;
  const waiting = new Set([stop]);
  for (const { before } of waiting) {
    for (const { action } of before)
      if (!action.runnable && !action.optional && /^stop/.test(action.task)) waiting.add(action);
  }
  const holders = [...waiting].flatMap(({ resource }) =>
    resource && isPrimitive(resource) && !resource.managed ? resource : [],
  );
  if (holders.length > 0) return { node, holders };
  const [order] = [...waiting].flatMap(blockingOrders);
  return order && { node, holders, order };
}

/** The constraints that make a stop wait for another kind of action, which is not required or cannot run. */
function blockingOrders({ resource, before }: Action): NonNullable<BlockedStop['order']>[] {
  return (resource?.cluster.orderings ?? []).flatMap(({ constraint, firstResource: first, thenResource, thenTask }) => {
    if (!constraint || !first || thenResource !== resource || !/(?:^|_)stop(?:_0)?$/.test(thenTask)) return [];
    const cause = before.find(({ action }) => action.resource === first && (action.optional || !action.runnable));
    const task = cause?.action.task.replace(/(?<=mote)d$/, '').replace('running', 'start');
    return task && !task.startsWith('stop') ? { constraint, first, task } : [];
  });
}

const isStalled = (action: Action): boolean =>
  action.resource !== undefined && stallOf(action.resource.cluster)?.actions.has(action) === true;

const willRun = (action: Action | undefined): boolean => action?.runnable === true && !isStalled(action);

const REPORTED_TASKS = new Set(['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from', 'reload-agent']);

export function standingOf(primitive: Primitive): Standing {
  const next = destinationOf(primitive);
  const actions = primitive.actions.flatMap((action) => {
    const { task, node, reason, optional, pseudo } = action;
    if (optional || !willRun(action) || pseudo || !REPORTED_TASKS.has(task)) return [];
    const cause = stopCause(primitive, reason);
    return [
      { task, ...(node && { node: node.name }), ...(reason !== undefined && { reason }), ...(cause && { cause }) },
    ];
  });
  return {
    resource: primitive.id,
    managed: primitive.managed,
    activeOn: primitive.activeNodes.map(({ name }) => name),
    role: roleName(primitive.role),
    ...(next && { next: { node: next.node.name, role: roleName(next.role) } }),
    failures: primitive.failed ? failuresOf(primitive) : [],
    actions,
  };
}

/** Failed operations on the nodes where it is active. */
function failuresOf({ cluster, activeNodes, id, xml }: Primitive): string[] {
  const found = cluster.failedOperations.flatMap((operation) => {
    const node = operation.get('uname') ?? '';
    const isOwn = [id, xml.id].includes(operation.get('rsc-id')) && activeNodes.some(({ name }) => name === node);
    return isOwn ? `${readEntry(operation).task} on ${node}: ${failureText(operation)}` : [];
  });
  return [...new Set(found)];
}

/** Equal for the instances of a primitive, and for the corresponding parts of a bundle's replicas. */
export const definitionOf = ({ parent, xml }: Primitive): unknown =>
  parent && bundleOf(parent) === parent ? xml.get('type') : xml;

/** Whether every primitive will have an instance running, on the node if one is given. */
export function isUp({ resource, primitives }: Pick<Subject, 'resource' | 'primitives'>, node?: string): boolean {
  // A replica's connection may run on another node than its container.
  const configured = primitives.filter(
    (each) => !each.removed && !(each.parent === resource && bundleOf(each) && each.isRemoteConnection),
  );
  const up = new Set<unknown>();
  for (const each of configured) {
    const name = hostName(destinationOf(each)?.node);
    if (name !== undefined && (node === undefined || name === node || destinationOf(each)?.node.name === node)) {
      up.add(definitionOf(each));
    }
  }
  return configured.length > 0 && configured.every((each) => up.has(definitionOf(each)));
}

/** A node's name or, for a bundle node, that of its container's next host. */
export function hostName(node: Node | undefined): string | undefined {
  const container = node?.kind === 'guest' ? node.remote?.container : undefined;
  const inBundle = container && bundleOf(container);
  return inBundle ? destinationOf(container)?.node.name : node?.name;
}
