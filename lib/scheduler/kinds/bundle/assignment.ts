import { note } from '../../../../cib/cluster/log.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { instancesOf, outermost, topResource } from '../../../../cib/cluster/model/relations.js';
import type { Bundle, Replica, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { addScores, INFINITY_SCORE } from '../../../../cib/number/score.js';
import { assign } from '../../assignment/assign.js';
import { restrictToNodes } from '../../assignment/colocation/apply.js';
import { addColocatedScores } from '../../assignment/colocation/colocated-scores.js';
import { notePlacement } from '../../assignment/colocation/common-effect.js';
import { addAllTo, byDependent, byPrimary } from '../../assignment/colocation/lists.js';
import { sortInstances } from '../../assignment/compare-instances.js';
import { isBlocked, matches } from '../../assignment/compatible.js';
import { hasReachedThreshold } from '../../assignment/criteria.js';
import { assignedNode } from '../../assignment/destination.js';
import { assignInstances } from '../../assignment/instances.js';
import { applyLocation } from '../../assignment/location.js';
import { rankCandidates } from '../../assignment/nodes.js';
import { recordScores } from '../../assignment/score-output.js';
import { collectTogether } from '../../assignment/utilization.js';
import { addColocation } from '../../constraints/add.js';
import { type AssignmentMethods, kindOf } from '../kind.js';

export const assignment: AssignmentMethods<Bundle> = {
  assign(bundle, preferred, stopIfFail) {
    bundle.assigning = true;
    notePlacement(bundle);
    recordScores(bundle, 'pcmk__bundle_assign');
    const containers = sortInstances([...instancesOf(bundle)]);
    assignInstances(bundle, containers, { total: bundle.replicaCount, perNode: bundle.replicasPerHost });
    for (const replica of bundle.replicas) assignReplica(replica, preferred, stopIfFail);
    const { child } = bundle;
    if (child) {
      const replicaNodes = new Set(bundle.replicas.map(({ node }) => node));
      const { nodes, scores } = child.candidates;
      nodes.forEach((node, i) => {
        scores[i] = replicaNodes.has(node) ? 0 : -INFINITY_SCORE;
      });
      kindOf(child).assign(child, preferred, stopIfFail);
    }
    bundle.assigning = false;
    notePlacement(bundle);
    bundle.unassigned = false;
    return undefined;
  },

  colocateParts(bundle) {
    for (const { container, ip, remote } of bundle.replicas) {
      kindOf(container).colocateParts(container);
      if (ip) {
        kindOf(ip).colocateParts(ip);
        addColocation({
          id: '#ip-with-container',
          dependent: ip,
          primary: container,
          score: INFINITY_SCORE,
          influence: true,
        });
      }
      if (remote) kindOf(remote).colocateParts(remote);
    }
    if (bundle.child) kindOf(bundle.child).colocateParts(bundle.child);
  },

  applyLocation(bundle, location) {
    applyLocation(bundle, location);
    for (const { container, ip } of bundle.replicas) {
      kindOf(container).applyLocation(container, location);
      if (ip) kindOf(ip).applyLocation(ip, location);
    }
    const { child } = bundle;
    if (child && (location.role === Role.unpromoted || location.role === Role.promoted)) {
      kindOf(child).applyLocation(child, location);
      child.locations.unshift(location);
    }
  },

  // Bundles are not locked to a node
  lockToNode() {},

  nextRole: () => Role.unknown,

  applyAsDependent(bundle) {
    throw new Error(`${bundle.id} is placed by its containers`);
  },

  applyAsPrimary(dependent, bundle, colocation) {
    if (bundle.unassigned) return 0;
    if (colocation.dependent.kind === 'clone' || colocation.dependent.kind === 'bundle') {
      return colocateWithReplica(dependent, bundle, colocation);
    }
    if (colocation.score >= INFINITY_SCORE) {
      restrictToNodes(dependent, hostsOf(bundle, colocation), false, colocation);
      return 0;
    }
    let delta = 0;
    for (const { container } of bundle.replicas) {
      delta = addScores(delta, kindOf(container).applyAsPrimary(dependent, container, colocation));
    }
    return delta;
  },

  collectWithThis(bundle, origin, list) {
    if (colocationsApplyTo(bundle, origin)) addAllTo(list, bundle.withThisColocations, byDependent);
  },

  collectThisWith(bundle, origin, list) {
    if (colocationsApplyTo(bundle, origin)) addAllTo(list, bundle.thisWithColocations, byPrimary);
  },

  addScores: addColocatedScores,
  collectTogether,

  addUtilization(bundle, origin, all, sum) {
    const container = bundle.unassigned ? bundle.replicas[0]?.container : undefined;
    if (container) kindOf(container).addUtilization(container, origin, all, sum);
  },
};

/** Assigns a replica's IP address, connection and bundled resource, after its container. */
function assignReplica(
  { container, ip, remote, child, node }: Replica,
  preferred: Node | undefined,
  stopIfFail: boolean,
): void {
  if (ip) kindOf(ip).assign(ip, preferred, stopIfFail);
  if (remote) {
    const connection = container.assigned?.kind === 'cluster' ? undefined : container.assigned?.remote;
    if (connection) {
      // A nested connection must run on the same cluster node as the outer one.
      const id = '#replica-remote-with-host-remote';
      addColocation({ id, dependent: remote, primary: connection, score: INFINITY_SCORE, influence: true });
    }
    kindOf(remote).assign(remote, preferred, stopIfFail);
  }
  if (!child) return;
  child.cluster.scoreTrace?.forget(child);
  for (const candidate of child.candidates.values()) {
    if (candidate.node !== node) candidate.score = -INFINITY_SCORE;
    else if (!hasReachedThreshold(child, candidate.node)) candidate.score = INFINITY_SCORE;
    child.cluster.scoreTrace?.add(child, candidate.node, candidate.score, { source: 'container', other: container.id });
  }
  const clone = child.parent;
  if (clone) clone.assigning = true;
  kindOf(child).assign(child, node, stopIfFail);
  if (clone) clone.assigning = false;
}

/** A bundle's colocations apply to its containers, and to the roles of its bundled resource. */
function colocationsApplyTo(bundle: Bundle, origin: Resource): boolean {
  if (origin === bundle || origin.isReplicaContainer) return true;
  const { child } = bundle;
  if (!child?.promotable || topResource(origin) !== child) return false;
  // Only after assignment, because the containers' colocations determine the nodes.
  return origin === child ? child.promotionConstrained === true : !origin.unassigned;
}

function colocateWithReplica(dependent: Resource, bundle: Bundle, colocation: Colocation): number {
  const container = compatibleContainer(dependent, bundle);
  if (container) return kindOf(dependent).applyAsDependent(dependent, container, colocation);
  if (colocation.score >= INFINITY_SCORE) {
    const why = `there is no compatible instance of ${bundle.id} to colocate with`;
    note(bundle.cluster, 'notice', 'pcmk__bundle_apply_coloc_score', `${dependent.id} cannot run because ${why}`);
    assign(dependent, undefined, true, true);
  }
  return 0;
}

/** The container on the dependent's host or, if it is unassigned, on its best node that has one. */
function compatibleContainer(dependent: Resource, bundle: Bundle): Resource | undefined {
  const containerOn = (node: Node | undefined): Resource | undefined => {
    const host = node && hostOf(node);
    return host && instancesOf(bundle).find((each) => matches(each, host, { role: Role.unknown, current: false }));
  };
  const assigned = assignedNode(dependent);
  if (assigned && hostOf(assigned)) return containerOn(assigned);
  for (const { node } of rankCandidates(bundle.cluster, dependent.candidates)) {
    const found = containerOn(node);
    if (found) return found;
  }
  return undefined;
}

/** The host of a bundle's node; any other node is its own host. */
function hostOf(node: Node): Node | undefined {
  const { remote } = node;
  if (node.kind !== 'guest' || !remote?.container || outermost(remote).kind !== 'bundle') return node;
  return assignedNode(remote.container);
}

/** Nodes where containers will be, with the bundled resource in the role that a colocation asks for. */
function hostsOf(bundle: Bundle, { primaryRole }: Colocation): Map<Node, number> {
  const hosts = new Map<Node, number>();
  for (const { container, child } of bundle.replicas) {
    const node = assignedNode(container);
    if (!node || isBlocked(container)) continue;
    if (primaryRole >= Role.promoted && (child?.nextRole ?? Role.unknown) < Role.promoted) continue;
    hosts.set(node, 0);
  }
  return hosts;
}
