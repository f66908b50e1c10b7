import { type Action, OrderingFlag } from '../../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { compareNames } from '../../../../cib/cluster/model/names.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { topResource } from '../../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { pseudoAction } from '../../actions/cluster-action.js';
import { orderRestartByUnfencing } from '../../actions/unfence.js';
import { addOrdering, orderResourceActions, orderStarts, orderStops } from '../../orderings/order.js';
import { updateOrdered } from '../../orderings/update.js';
import type { OrderingMethods } from '../kind.js';
import { connectionProvidedBy } from './container.js';

export const orderings: OrderingMethods<Primitive> = {
  orderParts(primitive) {
    if (!primitive.managed) return;
    const restart = OrderingFlag.ordered | OrderingFlag.firstImpliesThen | OrderingFlag.intermediateStop;
    orderResourceActions(primitive, 'stop', primitive, 'start', restart);
    if (topResource(primitive).promotable || primitive.role > Role.unpromoted) {
      orderResourceActions(primitive, 'demote', primitive, 'stop', OrderingFlag.promotedThenImpliesFirst);
      orderResourceActions(primitive, 'start', primitive, 'promote', OrderingFlag.unrunnableFirstBlocks);
    }
    // Pacemaker lets a probe cancel the clearing of a shutdown lock, which then stays in the history.
    const keepsLock = !primitive.cluster.options.shutdownLock || !primitive.cluster.safeguards;
    const cleared = OrderingFlag.ifOnSameNode | (keepsLock ? OrderingFlag.thenCancelsFirst : OrderingFlag.ordered);
    orderResourceActions(primitive, 'lrm_delete', primitive, 'monitor', cleared);
    orderByNodes(primitive);
    if (primitive.container) orderWithContainer(primitive);
  },

  flagsOf: (action) => action.flags,
  flagsFor: (action) => action.flags,
  orderedNode: ({ node }) => node,
  update: updateOrdered,
};

function orderByNodes(primitive: Primitive): void {
  const { cluster, fenceDevice, requires, utilization, candidates } = primitive;
  const needsUnfencing = cluster.enableUnfencing && !fenceDevice && requires === 'unfencing';
  const needsCapacity = utilization.size > 0 && cluster.options.placementStrategy !== 'default';
  if (!needsUnfencing && !needsCapacity) return;
  const nodes = [...candidates.nodes].sort((a, b) => compareNames(a.name, b.name));
  if (needsUnfencing) for (const node of nodes) orderRestartByUnfencing(primitive, node);
  if (needsCapacity) orderAfterLoadStopped(primitive, nodes);
}

/** A resource starts after its container, and stops before it. */
function orderWithContainer(primitive: Primitive): void {
  const container = primitive.container;
  if (!container) return;
  if (primitive.isRemoteConnection) {
    // A probe may find the container active, so that the connection need not be recovered
    orderResourceActions(container, 'monitor', primitive, 'stop', OrderingFlag.ordered);
  } else if (connectionProvidedBy(container)) return;
  orderStarts(container, primitive, OrderingFlag.firstImpliesThen | OrderingFlag.unrunnableFirstBlocks);
  orderStops(primitive, container, OrderingFlag.thenImpliesFirst);
}

/** Stops free a node's capacity before starts and migrations use it. */
export function orderAfterLoadStopped(resource: Resource, nodes: readonly Node[]): void {
  const { cluster, activeNodes } = resource;
  const order = OrderingFlag.ifOnSameNodeOrTarget;
  for (const node of activeNodes) addOrdering(cluster, { resource, task: 'stop' }, loadStoppedOn(node, cluster), order);
  for (const node of nodes) {
    const loadStopped = loadStoppedOn(node, cluster);
    addOrdering(cluster, loadStopped, { resource, task: 'start' }, order);
    addOrdering(cluster, loadStopped, { resource, task: 'migrate_to' }, order);
  }
}

function loadStoppedOn(node: Node, cluster: Cluster): Action {
  const action = pseudoAction(cluster, `load_stopped_${node.name}`);
  if (!action.node) {
    action.node = node;
    action.optional = false;
  }
  return action;
}
