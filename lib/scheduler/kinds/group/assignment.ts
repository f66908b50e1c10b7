import { configError } from '../../../../cib/cluster/log.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Group, Resource } from '../../../../cib/cluster/model/resource.js';
import { addScores, INFINITY_SCORE } from '../../../../cib/number/score.js';
import { notePlacement } from '../../assignment/colocation/common-effect.js';
import { addAllTo, addTo, byDependent, byPrimary } from '../../assignment/colocation/lists.js';
import { highestNextRole } from '../../assignment/destination.js';
import { applyLocation } from '../../assignment/location.js';
import { recordScores } from '../../assignment/score-output.js';
import { collectTogether } from '../../assignment/utilization.js';
import { addColocation } from '../../constraints/add.js';
import { type AssignmentMethods, kindOf } from '../kind.js';

const firstOf = ({ children }: Group): Resource | undefined => children[0];
const lastOf = ({ children }: Group): Resource | undefined => children[children.length - 1];

/** Whether all members run on one node. */
const isTogether = ({ colocated, parent }: Group): boolean => colocated || parent?.kind === 'clone';

export const assignment: AssignmentMethods<Group> = {
  assign(group, preferred, stopIfFail) {
    if (!group.unassigned) return group.assigned;
    if (group.assigning) return undefined;
    const first = firstOf(group);
    if (!first) {
      group.unassigned = false;
      return undefined;
    }
    group.assigning = true;
    notePlacement(group);
    group.role = first.role;
    recordScores(group, 'pcmk__group_assign');
    let firstNode: Node | undefined;
    for (const member of group.children) {
      const node = kindOf(member).assign(member, preferred, stopIfFail);
      firstNode ??= node;
    }
    group.nextRole = first.nextRole;
    group.assigning = false;
    notePlacement(group);
    group.unassigned = false;
    return group.colocated ? firstNode : undefined;
  },

  colocateParts(group) {
    let previous: Resource | undefined;
    for (const member of group.children) {
      kindOf(member).colocateParts(member);
      if (previous && group.colocated) {
        const influence = member.critical;
        addColocation({ id: '#group-members', dependent: member, primary: previous, score: INFINITY_SCORE, influence });
      }
      previous = member;
    }
  },

  applyLocation(group, location) {
    applyLocation(group, location);
    // Later members follow the first, so they get the allowed nodes without the scores.
    const nodes = location.nodes.map((candidate) => ({ ...candidate, score: 0 }));
    group.children.concat(group.detached).forEach((member, i) => {
      applyLocation(member, location, group.colocated && i > 0 ? nodes : location.nodes);
    });
  },

  lockToNode(group) {
    for (const member of group.children) kindOf(member).lockToNode(member);
  },

  nextRole: highestNextRole,

  applyAsDependent(group, primary, colocation) {
    const delta = colocateMembersWith(group, primary, colocation);
    if (delta !== 0) group.priority = addScores(delta, group.priority);
    return delta;
  },

  applyAsPrimary(dependent, group, colocation) {
    if (group.unassigned) return 0;
    const mandatory = colocation.score >= INFINITY_SCORE;
    if (group.colocated) {
      const member = mandatory ? lastOf(group) : firstOf(group);
      return member ? kindOf(member).applyAsPrimary(dependent, member, colocation) : 0;
    }
    if (mandatory) {
      const text = `${dependent.id}: Cannot perform mandatory colocation with non-colocated group ${group.id}`;
      configError(group.cluster, 'colocate_with_group', text, { code: 'constraint-ignored', id: colocation.id });
      return 0;
    }
    let delta = 0;
    for (const member of group.children) {
      delta = addScores(delta, kindOf(member).applyAsPrimary(dependent, member, colocation));
    }
    return delta;
  },

  collectWithThis(group, origin, list) {
    const { parent } = group;
    if (group.children.length === 0 || (origin !== group && origin !== lastOf(group))) return;
    addAllTo(list, group.withThisColocations, byDependent);
    if (parent) kindOf(parent).collectWithThis(parent, origin, list);
    if (!group.colocated) return;
    for (const member of group.children) {
      if (member !== origin) kindOf(member).collectWithThis(member, origin, list);
    }
  },

  collectThisWith(group, origin, list) {
    const { parent } = group;
    if (group.children.length === 0) return;
    if (origin !== group && origin !== firstOf(group)) return collectPastUnmanaged(group, origin, list);
    addAllTo(list, group.thisWithColocations, byPrimary);
    if (parent) kindOf(parent).collectThisWith(parent, origin, list);
    if (!group.colocated) return;
    for (const member of group.children) {
      if (member !== origin) kindOf(member).collectThisWith(member, origin, list);
    }
  },

  addScores(group, target, scores, colocation, factor, options) {
    if (group.updatingCandidates) return scores;
    // The last member represents the group's own preference, because it depends on all the others.
    const member = scores ? firstOf(group) : lastOf(group);
    if (!member) return scores;
    group.updatingCandidates = true;
    const sums = kindOf(member).addScores(member, target, scores, colocation, factor, options);
    group.updatingCandidates = false;
    return sums;
  },

  collectTogether(group, origin, found) {
    if (!isTogether(group)) return collectTogether(group, origin, found);
    found.add(group);
    for (const member of group.children) kindOf(member).collectTogether(member, origin, found);
  },

  addUtilization(group, origin, all, sum) {
    if (!group.unassigned) return;
    const members = isTogether(group) ? group.children : group.children.slice(0, 1);
    for (const member of members) {
      if (member.unassigned && !all.has(member)) kindOf(member).addUtilization(member, origin, all, sum);
    }
  },
};

function colocateMembersWith(group: Group, primary: Resource, colocation: Colocation): number {
  const first = firstOf(group);
  if (!first) return 0;
  if (group.colocated) return kindOf(first).applyAsDependent(first, primary, colocation);
  if (colocation.score >= INFINITY_SCORE) {
    const text = `${group.id}: Cannot perform mandatory colocation between non-colocated group and ${primary.id}`;
    configError(group.cluster, 'colocate_group_with', text, { code: 'constraint-ignored', id: colocation.id });
    return 0;
  }
  let delta = 0;
  for (const member of group.children) {
    // The member's primary method is used, as in Pacemaker's `colocate_group_with`.
    delta = addScores(delta, kindOf(member).applyAsPrimary(member, primary as typeof member, colocation));
  }
  return delta;
}

/** An unmanaged member may run anywhere, so later members get the group's mandatory colocations directly. */
function collectPastUnmanaged(group: Group, origin: Resource, list: Colocation[]): void {
  for (const member of group.children) {
    if (member === origin) return;
    if (member.managed) continue;
    for (const colocation of group.thisWithColocations)
      if (colocation.score === INFINITY_SCORE) addTo(list, colocation, byPrimary);
    return;
  }
}
