import { OrderingFlag } from '../../../../cib/cluster/model/action.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { within } from '../../../../cib/cluster/model/relations.js';
import type { Clone, Resource } from '../../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../../cib/number/score.js';
import { sortAsList } from '../../../../cib/order/sort.js';
import { resourcePseudoAction } from '../../actions/create.js';
import { createInstanceActions } from '../../actions/instances.js';
import { notificationAround, orderNotifications } from '../../actions/notify/pseudo-actions.js';
import { probeAll } from '../../actions/probe.js';
import { compareNumbers } from '../../assignment/compare-instances.js';
import { assignedNode } from '../../assignment/destination.js';
import { orderActions } from '../../orderings/order.js';
import { type ActionMethods, kindOf } from '../kind.js';

export const actions: ActionMethods<Clone> = {
  createActions(clone) {
    const { start, started, stop, stopped } = createInstanceActions(clone, clone.children);
    const startNotify = notificationAround(clone, 'start', start, started);
    const stopNotify = notificationAround(clone, 'stop', stop, stopped);
    if (startNotify && stopNotify) orderActions(stopNotify.postDone, startNotify.pre, OrderingFlag.ordered);
    if (!clone.promotable) return;
    for (const instance of clone.children) kindOf(instance).createActions(instance);
    createRoleActions(clone);
    // Until now, `priority` held the promotion priority.
    for (const instance of clone.children) instance.priority = clone.priority;
  },

  probe(clone, node) {
    if (clone.exclusiveProbes && clone.candidates.get(node)?.probe !== 'exclusive') {
      // Notifications must list only allowed nodes.
      clone.candidates.delete(node);
      return false;
    }
    sortAsList(clone.children, compareNumbers);
    if (clone.unique) return probeAll(clone.children, node);
    const instance = probedOn(clone, node) ?? clone.children.find((child) => assignedNode(child) === node);
    const chosen = instance ?? (clone.children[0] as Resource);
    return kindOf(chosen).probe(chosen, node);
  },
};

function probedOn(clone: Clone, node: Node): Resource | undefined {
  return clone.children.find((instance) => {
    for (const each of within(instance)) if (each.children.length === 0 && each.probed.has(node)) return true;
    return false;
  });
}

function createRoleActions(clone: Clone): void {
  const changing = (task: string): boolean => clone.children.some((instance) => isRequired(instance, task));
  const isDemoting = changing('demote');
  const isPromoting = changing('promote');
  const promote = resourcePseudoAction(clone, 'promote', !isPromoting, true);
  const promoted = resourcePseudoAction(clone, 'promoted', !isPromoting, true);
  promoted.priority = INFINITY_SCORE;
  notificationAround(clone, 'promote', promote, promoted);
  const demote = resourcePseudoAction(clone, 'demote', !isDemoting, true);
  const demoted = resourcePseudoAction(clone, 'demoted', !isDemoting, true);
  demoted.priority = INFINITY_SCORE;
  if (notificationAround(clone, 'demote', demote, demoted)) orderNotifications(clone);
}

function isRequired(resource: Resource, task: string): boolean {
  if (resource.children.length > 0) return resource.children.some((child) => isRequired(child, task));
  return resource.actionsByTask.get(task)?.some((action) => !action.optional) ?? false;
}
