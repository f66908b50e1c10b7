import type { Group } from '../../../../cib/cluster/model/resource.js';
import { isTrue } from '../../../../cib/options/boolean.js';
import { resourcePseudoAction } from '../../actions/create.js';
import { canProbeOn, probeAll } from '../../actions/probe.js';
import { type ActionMethods, type GraphMethods, type Kind, kindOf } from '../kind.js';
import { assignment } from './assignment.js';
import { orderings } from './orderings.js';

const actions: ActionMethods<Group> = {
  createActions(group) {
    for (const member of group.children) kindOf(member).createActions(member);
    const tasks = ['start', 'running', 'stop', 'stopped'];
    if (isTrue(group.meta.get('promotable'))) tasks.push('demote', 'demoted', 'promote', 'promoted');
    for (const task of tasks) resourcePseudoAction(group, task, true, true);
  },

  probe: (group, node) => canProbeOn(group, node) && probeAll(group.children.concat(group.detached), node),
};

const graph: GraphMethods<Group> = {
  addActions(group, add) {
    add(group);
    for (const member of group.children) kindOf(member).addActions(member, add);
  },

  addMeta() {},

  *listed(group) {
    for (const member of group.children) yield* kindOf(member).listed(member);
  },
};

export const group: Kind<Group> = { ...assignment, ...actions, ...orderings, ...graph };
