import { type Action, ActionFlag, OrderingFlag } from '../../../../cib/cluster/model/action.js';
import { topResource } from '../../../../cib/cluster/model/relations.js';
import type { Group, Resource } from '../../../../cib/cluster/model/resource.js';
import { latestAction } from '../../actions/find.js';
import { assignedNode } from '../../assignment/destination.js';
import { orderResourceActions, orderStarts, orderStops } from '../../orderings/order.js';
import { updateOrdered } from '../../orderings/update.js';
import { kindOf, type OrderingMethods } from '../kind.js';
import { taskOfChild } from '../tasks.js';

const { optional, runnable, pseudo } = ActionFlag;
const UP = OrderingFlag.firstImpliesThen | OrderingFlag.unrunnableFirstBlocks;
const UP_IN_GRAPH = UP | OrderingFlag.thenImpliesFirstInGraph;
const DONE_UP = UP | OrderingFlag.firstImpliesThenInGraph;

export const orderings: OrderingMethods<Group> = {
  orderParts(group) {
    orderResourceActions(group, 'stop', group, 'stopped', OrderingFlag.unrunnableFirstBlocks);
    orderResourceActions(group, 'stopped', group, 'start', OrderingFlag.ordered);
    orderResourceActions(group, 'start', group, 'running', OrderingFlag.unrunnableFirstBlocks);
    const { promotable } = topResource(group);
    let previous: Resource | undefined;
    let lastActive: Resource | undefined;
    for (const member of group.children) {
      kindOf(member).orderParts(member);
      orderWithGroup(group, member, previous === undefined, promotable);
      if (!group.ordered) orderUnordered(group, member, promotable);
      else if (previous) orderNeighbours(previous, member, promotable);
      if (member.activeNodes.length > 0) {
        const isGap = group.ordered && previous !== undefined && previous.activeNodes.length === 0;
        if (isGap && lastActive) orderStops(member, lastActive, OrderingFlag.ordered);
        lastActive = member;
      }
      previous = member;
    }
  },

  flagsOf(action, node) {
    let flags = optional | runnable | pseudo;
    const group = action.resource as Group;
    for (const member of group.children) {
      const task = taskOfChild(member, action.task);
      const memberAction = latestAction(member, task, node);
      if (!memberAction) {
        // Every member needs the action, except that a member may already be stopped or demoted.
        if (task !== 'stop' && task !== 'demote') flags &= ~runnable;
        continue;
      }
      const memberFlags = kindOf(member).flagsOf(memberAction, node);
      if ((memberFlags & optional) === 0) {
        flags &= ~optional;
        action.clear(optional);
      }
      if (task !== action.task && (flags & runnable) !== 0 && (memberFlags & runnable) === 0) {
        flags &= ~runnable;
        action.clear(runnable);
      }
    }
    return flags;
  },

  flagsFor: (action) => orderings.flagsOf(action, undefined),
  orderedNode: ({ resource, task, node }) => (task === 'start' && resource ? assignedNode(resource) : node),

  update(first, then, update) {
    let changed = updateOrdered(first, then, update);
    for (const member of (then.resource as Group).children) {
      const memberAction: Action | undefined = latestAction(member, then.task, update.node);
      if (memberAction) changed |= kindOf(member).update(first, memberAction, update);
    }
    return changed;
  },
};

/** Orders a member's actions between the group's pseudo-actions. */
function orderWithGroup(group: Group, member: Resource, isFirst: boolean, promotable: boolean): void {
  const lead = isFirst && group.ordered;
  const down = OrderingFlag.thenImpliesFirstInGraph | (lead ? OrderingFlag.ordered : 0);
  const doneDown = lead ? OrderingFlag.firstImpliesThen : OrderingFlag.firstImpliesThenInGraph;
  if (promotable) {
    orderResourceActions(group, 'demote', member, 'demote', down);
    orderResourceActions(member, 'demote', group, 'demoted', doneDown);
    orderResourceActions(member, 'promote', group, 'promoted', DONE_UP);
    orderResourceActions(group, 'promote', member, 'promote', OrderingFlag.thenImpliesFirstInGraph);
  }
  orderStops(group, member, down);
  orderResourceActions(member, 'stop', group, 'stopped', doneDown);
  orderStarts(group, member, OrderingFlag.thenImpliesFirstInGraph);
  orderResourceActions(member, 'start', group, 'running', DONE_UP);
}

function orderUnordered(group: Group, member: Resource, promotable: boolean): void {
  // A running action makes that of the group required, which would restart the other members in every transition.
  const isBusy = group.cluster.inFlight.some(
    ({ resource, changesState }) => changesState && resource?.parent === group,
  );
  const flags = isBusy ? UP_IN_GRAPH & ~OrderingFlag.firstImpliesThen : UP_IN_GRAPH;
  orderStarts(group, member, flags);
  if (promotable) orderResourceActions(group, 'promote', member, 'promote', flags);
}

function orderNeighbours(previous: Resource, member: Resource, promotable: boolean): void {
  orderStarts(previous, member, UP);
  orderStops(member, previous, OrderingFlag.ordered | OrderingFlag.intermediateStop);
  // An active member must stop before an inactive predecessor starts.
  if (member.activeNodes.length > 0 && previous.activeNodes.length === 0) {
    orderResourceActions(
      member,
      'stop',
      previous,
      'start',
      OrderingFlag.thenImpliesFirst | OrderingFlag.unrunnableFirstBlocks,
    );
  }
  if (!promotable) return;
  orderResourceActions(previous, 'promote', member, 'promote', UP);
  orderResourceActions(member, 'demote', previous, 'demote', OrderingFlag.ordered);
}
