import { whereActive } from '../../../../cib/cluster/kinds/status.js';
import { note } from '../../../../cib/cluster/log.js';
import { forbidEverywhere } from '../../../../cib/cluster/model/candidates.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Primitive } from '../../../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../../../cib/number/score.js';
import { findActions } from '../../actions/find.js';
import { updateRunnable } from '../../actions/runnable.js';
import { asCandidate, assign, assignBest } from '../../assignment/assign.js';
import { addNeeds } from '../../assignment/capacity.js';
import { affects, applyToPriority, applyToScores } from '../../assignment/colocation/apply.js';
import { addColocatedScores, addDependent } from '../../assignment/colocation/colocated-scores.js';
import { notePlacement } from '../../assignment/colocation/common-effect.js';
import {
  addAllTo,
  addExplicitTo,
  byDependent,
  byPrimary,
  colocationsOf,
  colocationsWithThis,
} from '../../assignment/colocation/lists.js';
import { stickToDestination } from '../../assignment/kept.js';
import { applyLocation } from '../../assignment/location.js';
import { anyCandidateAvailable, invalidateNodeStates } from '../../assignment/nodes.js';
import { recordScores } from '../../assignment/score-output.js';
import { lockToNode } from '../../assignment/shutdown-lock.js';
import { collectTogether } from '../../assignment/utilization.js';
import { type AssignmentMethods, kindOf } from '../kind.js';
import { colocateWithContainer } from './container.js';

export const assignment: AssignmentMethods<Primitive> = {
  assign(primitive, preferred, stopIfFail) {
    const { parent } = primitive;
    if (parent && !parent.assigning) kindOf(parent).assign(parent, preferred, stopIfFail);
    if (!primitive.unassigned) return primitive.assigned;
    if (primitive.assigning) return undefined;
    primitive.assigning = true;
    notePlacement(primitive);
    stickToDestination(primitive);
    applyColocations(primitive);
    limitNextRole(primitive);
    recordScores(primitive, 'pcmk__primitive_assign');
    chooseNode(primitive, preferred, stopIfFail);
    primitive.assigning = false;
    notePlacement(primitive);
    if (primitive.isRemoteConnection) updateRemoteNode(primitive);
    return primitive.assigned;
  },

  colocateParts: colocateWithContainer,
  applyLocation: (primitive, location) => applyLocation(primitive, location),
  lockToNode,
  nextRole: ({ nextRole }) => nextRole,

  applyAsDependent: (dependent, primary, colocation) => kindOf(primary).applyAsPrimary(dependent, primary, colocation),

  applyAsPrimary(dependent, primary, colocation) {
    const effect = affects(dependent, primary, colocation);
    if (effect === 'role') return applyToPriority(dependent, primary, colocation);
    if (effect === 'location') applyToScores(dependent, primary, colocation);
    return 0;
  },

  collectWithThis(primitive, origin, list) {
    const { parent, withThisColocations } = primitive;
    if (primitive !== origin) return addExplicitTo(list, withThisColocations, byDependent);
    addAllTo(list, withThisColocations, byDependent);
    if (parent) kindOf(parent).collectWithThis(parent, origin, list);
  },

  collectThisWith(primitive, origin, list) {
    const { parent, thisWithColocations: own } = primitive;
    if (primitive !== origin) return addExplicitTo(list, own, byPrimary);
    addAllTo(list, own, byPrimary);
    if (parent) kindOf(parent).collectThisWith(parent, origin, list);
  },

  addScores: addColocatedScores,
  collectTogether,

  addUtilization(primitive, _origin, _all, sum) {
    if (primitive.unassigned) addNeeds(sum, primitive);
  },
};

const isMandatory = ({ score }: Colocation): boolean => Math.abs(score) >= INFINITY_SCORE;

/** Mandatory colocations come first, to satisfy as many as possible. */
function applyColocations(primitive: Primitive): void {
  // Copied, because assigning a bundle may add colocations.
  const own = [...colocationsOf(primitive)];
  const withThisColocations = [...colocationsWithThis(primitive)];
  for (const mandatory of [true, false]) {
    for (const each of own) if (isMandatory(each) === mandatory) applyPrimaryColocation(primitive, each);
    for (const each of withThisColocations) if (isMandatory(each) === mandatory) addDependent(each, primitive);
  }
}

function applyPrimaryColocation(primitive: Primitive, colocation: Colocation): void {
  const { primary, score, dependentRole } = colocation;
  const optional = dependentRole >= Role.promoted || (score < 0 && score > -INFINITY_SCORE);
  const before = optional ? primitive.candidates.scores.slice() : [];
  if (primary.unassigned) kindOf(primary).assign(primary, undefined, true);
  const { scoreTrace } = primitive.cluster;
  const position = scoreTrace?.position ?? 0;
  assignment.applyAsDependent(primitive, primary, colocation);
  if (!optional || anyCandidateAvailable(primitive.candidates)) return;
  for (let i = 0; i < before.length; i++) primitive.candidates.scores[i] = before[i] as number;
  scoreTrace?.rewind(position, new Set([primitive]));
}

function limitNextRole(primitive: Primitive): void {
  const { cluster, nextRole, role } = primitive;
  if (nextRole === Role.stopped) forbidEverywhere(primitive, { source: 'role' });
  else if (nextRole > role && !cluster.quorate && cluster.options.noQuorumPolicy === 'freeze') {
    const step = `from ${roleName(role)} to ${roleName(nextRole)}`;
    const text = `Resource ${primitive.id} cannot be elevated ${step} due to no-quorum-policy=freeze`;
    note(cluster, 'notice', 'pcmk__primitive_assign', text);
    primitive.nextRole = role;
  }
}

function chooseNode(primitive: Primitive, preferred: Node | undefined, stopIfFail: boolean): void {
  const { cluster } = primitive;
  // Without a fence device, no resource can be recovered safely.
  if (cluster.options.fencingEnabled && !cluster.haveFencing) primitive.managed = false;
  if (!primitive.managed) {
    primitive.nextRole = primitive.role;
    const { node } = whereActive(primitive);
    assign(primitive, node && asCandidate(node), true, stopIfFail);
  } else if (cluster.options.stopAll) assign(primitive, undefined, true, stopIfFail);
  else assignBest(primitive, preferred, stopIfFail);
}

/** A remote node counts as online if its connection is assigned. */
function updateRemoteNode(connection: Primitive): void {
  const node = connection.cluster.nodesByName.get(connection.id.toLowerCase());
  if (!node) return;
  invalidateNodeStates(connection.cluster);
  if (!connection.assigned || connection.nextRole === Role.stopped) node.shutdown = true;
  else {
    node.online = true;
    if (!node.seen) node.unclean = false;
    // The stops after interrupted migrations may date from when the node was offline.
    for (const resource of node.arriving.keys()) findActions(resource, 'stop', node).forEach(updateRunnable);
  }
}
