import { type Action, ActionFlag, OrderingFlag } from '../../../../cib/cluster/model/action.js';
import type { Clone } from '../../../../cib/cluster/model/resource.js';
import { sortAsList } from '../../../../cib/order/sort.js';
import { compareNumbers } from '../../assignment/compare-instances.js';
import { flagsOfInstances, updateInstances } from '../../orderings/instances.js';
import { orderResourceActions, orderRestart, orderStarts, orderStops } from '../../orderings/order.js';
import { kindOf, type OrderingMethods } from '../kind.js';
import { orphansOf } from './orphans.js';

export const orderings: OrderingMethods<Clone> = {
  orderParts(clone) {
    orderResourceActions(clone, 'stopped', clone, 'start', OrderingFlag.ordered);
    orderResourceActions(clone, 'start', clone, 'running', OrderingFlag.unrunnableFirstBlocks);
    orderResourceActions(clone, 'stop', clone, 'stopped', OrderingFlag.unrunnableFirstBlocks);
    if (clone.promotable) {
      orderResourceActions(clone, 'demoted', clone, 'stop', OrderingFlag.ordered);
      orderResourceActions(clone, 'running', clone, 'promote', OrderingFlag.unrunnableFirstBlocks);
    }
    if (clone.ordered) sortAsList(clone.children, compareNumbers);
    clone.children.forEach((instance, i) => {
      kindOf(instance).orderParts(instance);
      orderStarts(clone, instance, OrderingFlag.unrunnableFirstBlocks | OrderingFlag.thenImpliesFirstInGraph);
      orderResourceActions(instance, 'start', clone, 'running', OrderingFlag.firstImpliesThenInGraph);
      orderStops(clone, instance, OrderingFlag.thenImpliesFirstInGraph);
      orderResourceActions(instance, 'stop', clone, 'stopped', OrderingFlag.firstImpliesThenInGraph);
      if (!clone.ordered) return;
      // Order every pair, because the instances between them may have no action.
      for (const later of clone.children.slice(i + 1)) {
        orderStarts(instance, later, OrderingFlag.ordered);
        orderStops(later, instance, OrderingFlag.ordered);
      }
    });
    if (clone.promotable) orderPromotion(clone);
  },

  flagsOf: (action, node) => flagsOfInstances(action, childrenOf(action), node),
  flagsFor(action, node) {
    const flags = flagsOfInstances(action, childrenOf(action), undefined);
    // The action is runnable if any instance's action is, on any node.
    return node ? flagsOfInstances(action, childrenOf(action), node) | (flags & ActionFlag.runnable) : flags;
  },
  orderedNode: ({ node }) => node,
  update: updateInstances,
};

const childrenOf = ({ resource }: Action) => resource?.children ?? [];

function orderPromotion(clone: Clone): void {
  orderRestart(clone);
  for (const orphan of orphansOf(clone))
    if (orphan.managed) orderResourceActions(orphan, 'stop', clone, 'promote', OrderingFlag.ordered);
  clone.children.forEach((instance, i) => {
    const previous = clone.ordered ? clone.children[i - 1] : undefined;
    orderResourceActions(instance, 'demote', instance, 'promote', OrderingFlag.ordered);
    orderResourceActions(clone, 'promote', instance, 'promote', OrderingFlag.ordered);
    orderResourceActions(instance, 'promote', clone, 'promoted', OrderingFlag.ordered);
    if (previous) orderResourceActions(previous, 'promote', instance, 'promote', OrderingFlag.ordered);
    orderResourceActions(clone, 'demote', instance, 'demote', OrderingFlag.thenImpliesFirstInGraph);
    orderResourceActions(instance, 'demote', clone, 'demoted', OrderingFlag.firstImpliesThenInGraph);
    if (previous) orderResourceActions(instance, 'demote', previous, 'demote', OrderingFlag.ordered);
  });
}
