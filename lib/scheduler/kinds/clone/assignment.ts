import { maxPerNode } from '../../../../cib/cluster/kinds/status.js';
import { configError, note } from '../../../../cib/cluster/log.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Clone, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { addScores, INFINITY_SCORE } from '../../../../cib/number/score.js';
import { isTrue } from '../../../../cib/options/boolean.js';
import { sortAsList } from '../../../../cib/order/sort.js';
import { assign } from '../../assignment/assign.js';
import { restrictToNodes } from '../../assignment/colocation/apply.js';
import { addColocatedScores, addDependent } from '../../assignment/colocation/colocated-scores.js';
import { notePlacement } from '../../assignment/colocation/common-effect.js';
import {
  addAllTo,
  byDependent,
  byPrimary,
  colocationsOf,
  colocationsWithThis,
} from '../../assignment/colocation/lists.js';
import { compareNumbers, sortInstances } from '../../assignment/compare-instances.js';
import { isBlocked, placedInstances } from '../../assignment/compatible.js';
import { assignedNode, highestNextRole } from '../../assignment/destination.js';
import { assignInstances } from '../../assignment/instances.js';
import { applyLocation } from '../../assignment/location.js';
import { recordScores } from '../../assignment/score-output.js';
import { collectTogether } from '../../assignment/utilization.js';
import { type AssignmentMethods, kindOf } from '../kind.js';
import { applyByRole, applyToPromotion } from './apply-colocation.js';
import { addPromotionScores, chooseRoles } from './promote.js';

export const assignment: AssignmentMethods<Clone> = {
  assign(clone, preferred, stopIfFail) {
    if (!clone.unassigned || clone.assigning) return undefined;
    clone.assigning = true;
    notePlacement(clone);
    if (clone.promotable) addPromotionScores(clone);
    for (const { primary } of [...colocationsOf(clone)]) kindOf(primary).assign(primary, preferred, stopIfFail);
    for (const colocation of colocationsWithThis(clone)) addDependent(colocation, clone);
    recordScores(clone, 'pcmk__clone_assign');
    sortInstances(clone.children);
    assignInstances(clone, clone.children, { total: clone.cloneMax, perNode: clone.cloneNodeMax });
    if (clone.promotable) chooseRoles(clone);
    clone.unassigned = false;
    clone.assigning = false;
    notePlacement(clone);
    return undefined;
  },

  colocateParts(clone) {
    if (clone.ordered) sortAsList(clone.children, compareNumbers);
    for (const instance of clone.children) kindOf(instance).colocateParts(instance);
  },

  applyLocation(clone, location) {
    applyLocation(clone, location);
    for (const instance of clone.children) kindOf(instance).applyLocation(instance, location);
  },

  // Clones are not locked to a node
  lockToNode() {},

  nextRole: highestNextRole,

  applyAsDependent(clone) {
    throw new Error(`${clone.id} is placed by its instances`);
  },

  applyAsPrimary(dependent, clone, colocation) {
    if (clone.unassigned) return 0;
    if (clone.promotable && colocation.primaryRole !== Role.unknown) {
      if (dependent.unassigned) {
        applyByRole(dependent, clone, colocation);
        return 0;
      }
      if (colocation.dependentRole === Role.promoted) return applyToPromotion(dependent, clone, colocation);
    }
    if (interleaves(colocation)) return applyInterleaved(dependent, clone, colocation);
    if (colocation.score >= INFINITY_SCORE) {
      restrictToNodes(dependent, nodesOf(clone), false, colocation);
      return 0;
    }
    let delta = 0;
    for (const instance of clone.children) {
      delta = addScores(delta, kindOf(instance).applyAsPrimary(dependent, instance, colocation));
    }
    return delta;
  },

  collectWithThis(clone, origin, list) {
    addAllTo(list, clone.withThisColocations, byDependent);
    if (clone.parent) kindOf(clone.parent).collectWithThis(clone.parent, origin, list);
  },

  collectThisWith(clone, origin, list) {
    addAllTo(list, clone.thisWithColocations, byPrimary);
    if (clone.parent) kindOf(clone.parent).collectThisWith(clone.parent, origin, list);
  },

  addScores: addColocatedScores,
  collectTogether,

  addUtilization(clone, origin, all, sum) {
    if (!clone.unassigned) return;
    let counted = false;
    for (const instance of clone.children) {
      if (all.has(instance)) counted = true;
      else if (instance.children.some((member) => all.has(member))) {
        kindOf(instance).addUtilization(instance, origin, all, sum);
        counted = true;
      }
    }
    const [first] = clone.children;
    if (!counted && first) kindOf(first).addUtilization(first, origin, all, sum);
  },
};

/** Nodes where instances that are not blocked will be. */
function nodesOf(clone: Clone): Map<Node, number> {
  const nodes = new Map<Node, number>();
  for (const instance of clone.children) {
    const node = assignedNode(instance);
    if (node && !isBlocked(instance)) nodes.set(node, node.score);
  }
  return nodes;
}

/** Whether the colocation pairs instances of the dependent with instances of the primary. */
function interleaves({ dependent, primary }: Colocation): boolean {
  if (dependent.kind !== 'clone' && dependent.kind !== 'bundle') return false;
  if (!isTrue(dependent.meta.get('interleave'))) return false;
  if (maxPerNode(dependent) === maxPerNode(primary)) return true;
  const why = 'because they do not support the same number of instances per node';
  configError(dependent.cluster, 'can_interleave', `Cannot interleave ${dependent.id} and ${primary.id} ${why}`, {
    code: 'setting-ignored',
    id: dependent.xml.id,
  });
  return false;
}

function applyInterleaved(dependent: Resource, clone: Clone, colocation: Colocation): number {
  const instance = placedInstances(clone).compatibleWith(dependent);
  if (instance) return kindOf(dependent).applyAsDependent(dependent, instance, colocation);
  if (colocation.score >= INFINITY_SCORE) {
    const text = `${dependent.id} cannot run because it cannot interleave with any instance of ${clone.id}`;
    note(clone.cluster, 'notice', 'pcmk__clone_apply_coloc_score', text);
    assign(dependent, undefined, true, true);
  }
  return 0;
}
