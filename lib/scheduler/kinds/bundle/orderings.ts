import { OrderingFlag } from '../../../../cib/cluster/model/action.js';
import { instancesOf } from '../../../../cib/cluster/model/relations.js';
import type { Bundle, Replica, Resource } from '../../../../cib/cluster/model/resource.js';
import { flagsOfInstances, updateInstances } from '../../orderings/instances.js';
import { orderResourceActions, orderRestart, orderStarts, orderStops } from '../../orderings/order.js';
import { kindOf, type OrderingMethods } from '../kind.js';

const { thenImpliesFirstInGraph, firstImpliesThenInGraph, unrunnableFirstBlocks, guestAllowed } = OrderingFlag;

export const orderings: OrderingMethods<Bundle> = {
  orderParts(bundle) {
    for (const replica of bundle.replicas) orderReplica(bundle, replica);
    const { child } = bundle;
    if (!child) return;
    orderStarts(bundle, child, thenImpliesFirstInGraph);
    orderResourceActions(child, 'running', bundle, 'running', firstImpliesThenInGraph);
    orderStops(bundle, child, thenImpliesFirstInGraph);
    orderResourceActions(child, 'stopped', bundle, 'stopped', firstImpliesThenInGraph);
    kindOf(child).orderParts(child);
    if (!child.promotable) return;
    orderRestart(bundle);
    orderResourceActions(bundle, 'demote', child, 'demote', thenImpliesFirstInGraph);
    orderResourceActions(child, 'demoted', bundle, 'demoted', firstImpliesThenInGraph);
    orderResourceActions(bundle, 'promote', child, 'promote', thenImpliesFirstInGraph);
    orderResourceActions(child, 'promoted', bundle, 'promoted', firstImpliesThenInGraph);
  },

  flagsOf(action, node) {
    const bundle = action.resource as Bundle;
    // Role changes apply to the bundled resource, not the containers.
    const isInside = bundle.child && !CONTAINER_TASKS.has(action.task);
    return flagsOfInstances(action, isInside ? (bundle.child as Resource).children : instancesOf(bundle), node);
  },

  flagsFor: (action) => orderings.flagsOf(action, undefined),
  orderedNode: ({ node }) => node,
  update: updateInstances,
};

const CONTAINER_TASKS = new Set(['stop', 'stopped', 'start', 'running', 'monitor', 'do_shutdown', 'stonith']);

function orderReplica(bundle: Bundle, { container, child, ip, remote }: Replica): void {
  kindOf(container).orderParts(container);
  orderStarts(bundle, container, unrunnableFirstBlocks | thenImpliesFirstInGraph);
  if (child) orderStops(bundle, child, thenImpliesFirstInGraph);
  orderStops(bundle, container, thenImpliesFirstInGraph);
  orderResourceActions(container, 'start', bundle, 'running', firstImpliesThenInGraph);
  orderResourceActions(container, 'stop', bundle, 'stopped', firstImpliesThenInGraph);
  if (ip) {
    kindOf(ip).orderParts(ip);
    orderStarts(ip, container, unrunnableFirstBlocks | guestAllowed);
    orderStops(container, ip, OrderingFlag.thenImpliesFirst | guestAllowed);
  }
  if (remote) kindOf(remote).orderParts(remote);
}
