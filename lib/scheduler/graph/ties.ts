/** The actions that must wait for an operation in flight, although no input in the graph says so. */
import { isFencing } from '../../../cib/cluster/history/in-flight.js';
import { PRECAUTION } from '../../../cib/cluster/history/operation.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { cloneOf, outermost, withAncestors } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { isInside } from '../orderings/order.js';
import { actionsWithin, activates, interrupts, isNamesake, overlaps, ownerOf } from './deferral.js';
import { leadersOf } from './deferred-starts.js';
import { changesPrimitive } from './flow.js';
import { routerOf } from './graph-xml.js';
import { urgentActions } from './urgency.js';

interface WholeGraph {
  readonly cluster: Cluster;
  /** The actions of the graph. */
  readonly actions: readonly Action[];
  /** Those that a recovery needs. */
  readonly urgent: ReadonlySet<Action>;
  displaced(unprobed: Resource): Action[];
}

/** It may return actions that are not in the graph. */
type Tie = (operation: OperationInFlight, graph: WholeGraph) => Action[];

const arrives = (action: Action): boolean =>
  changesPrimitive(action) && action.task !== 'stop' && action.task !== 'demote';

const byResource: Tie = (operation) =>
  actionsWithin(operation.resource && outermost(operation.resource)).filter(
    (action) =>
      overlaps(operation, action) || (operation.task === 'probe' && isNamesake(operation, action) && arrives(action)),
  );

/** No resource lists the stop that follows a probe without the secret. */
const byPrecaution: Tie = (operation, { cluster, actions }) =>
  cluster.precautions.length > 0
    ? actions.filter((action) => action.meta.has(PRECAUTION) && overlaps(operation, action))
    : [];

/** The actions of the plan that stand for an operation, if not all do. */
const STAND_INS: Readonly<Record<string, readonly string[]>> = {
  start: ['start'],
  promote: ['promote'],
  demote: ['demote', 'promote'],
};

/** Capacity and anti-colocations order only what really stops. */
function isOrdered(first: Action, then: Action, flags: number): boolean {
  if (flags & (OrderingFlag.ifOnSameNodeOrTarget | OrderingFlag.ifRequiredOnSameNode)) return false;
  return (flags & OrderingFlag.ifOnSameNode) === 0 || first.node === then.node;
}

/** Whether `then` marks the end of an action, for its group, clone or bundle. */
function completes(then: Action, { resource }: Action): boolean {
  if (!then.pseudo || !then.resource || !resource) return false;
  return isInside(resource, then.resource) || then.meta.get('notify_type') === 'post';
}

/** The plan takes the operation for done, so its stand-in is optional, and is no input of what follows it. */
function followers(standIns: readonly Action[]): Action[] {
  const passed = new Set(standIns);
  const found: Action[] = [];
  for (const first of passed)
    for (const { action: then, flags } of first.after) {
      if (!isOrdered(first, then, flags)) continue;
      found.push(then);
      if (completes(then, first)) passed.add(then);
    }
  return found;
}

const byOrder: Tie = ({ resource, task, changesState }) => {
  if (!resource || !changesState) return [];
  return followers(resource.actions.filter((action) => STAND_INS[task]?.includes(action.task) ?? true));
};

const bySerialization: Tie = ({ resource, changesState }, { cluster }) => {
  if (!resource || !changesState) return [];
  const family = new Set<Resource | undefined>(withAncestors(resource));
  return cluster.orderings
    .filter(({ flags, thenResource }) => (flags & OrderingFlag.serialize) !== 0 && family.has(thenResource))
    .flatMap(({ firstResource }) => actionsWithin(firstResource).filter(changesPrimitive));
};

const byClone: Tie = ({ resource, task, changesState, reports = '' }) => {
  const clone = resource && cloneOf(resource);
  if (!clone || !(changesState || task === 'notify') || !(clone.notify || clone.ordered)) return [];
  const reported = clone.notifications.get(reports)?.postDone;
  const changes = actionsWithin(clone).filter((action) => changesPrimitive(action) || action.task === 'notify');
  return [...changes, ...(reported ? [reported, ...followers([reported])] : [])];
};

/** A migrating resource counts only for one of its nodes. */
const byCapacity: Tie = ({ resource, node, target, changesState }, { cluster }) => {
  if (!changesState || !resource?.utilization.size) return [];
  const occupied = [node, target].filter((each) => each && each !== resource.assigned);
  return occupied.flatMap((each) => cluster.actionsByKey.get(`load_stopped_${each?.name}`) ?? []);
};

const byShutdown: Tie = ({ resource, node, host, target }, { cluster, actions }) => {
  // The next DC would send no post-notification.
  const needed = [node, host, target, resource?.notify ? cluster.dc : undefined];
  return actions.filter((action) => action.task === 'do_shutdown' && needed.includes(action.node));
};

const byConnection: Tie = (operation) => {
  const { node, target } = operation;
  const connections = isFencing(operation) ? [] : [node.remote, target?.remote];
  return connections.flatMap((each) => [each, each?.container].flatMap(actionsWithin)).filter(interrupts);
};

const byCarrier: Tie = ({ resource, changesState }, { actions }) => {
  const isCarried = ({ node }: Action): boolean => [node?.remote, node?.remote?.container].includes(resource);
  return resource && changesState ? actions.filter((action) => action.resource && isCarried(action)) : [];
};

/** The plan may have lost its reason for the fencing, and with it the orderings. */
const byFencing: Tie = (operation, { cluster, actions }) => {
  const { task, node } = operation;
  if (!isFencing(operation)) return [];
  const follows = (action: Action): boolean =>
    (action.resource !== undefined && action.resource === node.remote) ||
    (activates(action) && action.needs === 'fencing') ||
    (action.task === 'stonith' && !action.pseudo && !cluster.options.concurrentFencing);
  return actions.filter((action) => action.node === node || (task === 'fencing' && follows(action)));
};

/** Whether a resource moves only to balance the load. */
const rebalances = ({ resource, node }: Action): boolean =>
  resource?.assigned !== undefined &&
  resource.assigned !== node &&
  resource.candidates.get(node as Node)?.score === resource.assignedScore;

/** A resource counts as stopped until its probe finds it. That can interrupt others, which have no cause of their own. */
export function displacedBy(cluster: Cluster, synapses: readonly Synapse[]): WholeGraph['displaced'] {
  const urgent = urgentActions(cluster, synapses, interrupts);
  const needless = synapses.map(({ action }) => action).filter((action) => interrupts(action) && !urgent.has(action));
  const leaders = needless.length > 0 ? leadersOf(cluster) : undefined;
  return (unprobed) =>
    needless.filter(
      (action) => leaders?.get(ownerOf(action)) === leaders?.get(outermost(unprobed)) || rebalances(action),
    );
}

const byProbe: Tie = ({ resource, task }, { displaced }) => (resource && task === 'probe' ? displaced(resource) : []);

/** A start waits for a slot in its transition. One that interrupts its service waits here, so that the stop does too. */
const bySlots: Tie = ({ host, fillsHost }, { actions, urgent }) => {
  if (!fillsHost) return [];
  const interrupted = new Set(actions.filter((each) => interrupts(each) && !urgent.has(each)).map(ownerOf));
  const arriving = actions.filter((each) => activates(each) && (routerOf(each) ?? each.node) === host);
  return arriving.filter((each) => interrupted.has(ownerOf(each)) && !urgent.has(each));
};

const byColocation: Tie = ({ resource, task, node, target, changesState }) =>
  resource && (changesState || task === 'probe') ? [node, target].flatMap((each) => colocatedOn(resource, each)) : [];

/** The starts, promotions and migrations to a node, of the resources that follow or avoid this one. */
export function colocatedOn(resource: Resource, node: Node | undefined): Action[] {
  if (!node) return [];
  const partners = [...withAncestors(resource)].flatMap(({ withThisColocations, thisWithColocations }) => [
    ...withThisColocations.map(({ dependent }) => dependent),
    ...thisWithColocations.filter(({ score }) => score < 0).map(({ primary }) => primary),
  ]);
  return partners.flatMap(actionsWithin).filter((action) => arrives(action) && action.resource?.assigned === node);
}

/**
 * The starts and promotions that make an active resource restart. Only the graph records that, so the restart would be
 * forgotten if they went ahead of its stop.
 */
export function causesOfRestart(resource: Resource): Action[] {
  const implying = [...withAncestors(resource)]
    .flatMap(({ actions }) =>
      actions.filter(({ task, optional }) => !optional && (task === 'start' || task === 'promote')),
    )
    .flatMap(({ before }) => before.filter(({ flags }) => (flags & OrderingFlag.firstImpliesThen) !== 0))
    .map(({ action }) => action);
  return implying.flatMap((first) => {
    if (!first.resource || first.resource === resource || isInside(resource, first.resource)) return [];
    return first.pseudo ? actionsWithin(first.resource).filter(activates) : [first].filter(activates);
  });
}

const TIES: readonly Tie[] = [
  byResource,
  byPrecaution,
  byOrder,
  bySerialization,
  byClone,
  byColocation,
  byCapacity,
  byShutdown,
  byConnection,
  byCarrier,
  byFencing,
  byProbe,
  bySlots,
];

export const tiedTo: Tie = (operation, graph) => TIES.flatMap((tie) => tie(operation, graph));
