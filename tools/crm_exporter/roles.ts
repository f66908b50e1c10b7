/** Whether a load balancer may send clients of a resource to this node. */

import { isDatabase } from '../../cib/cluster/databases.js';
import { withoutInstance } from '../../cib/cluster/find.js';
import { Execution, Exit, effectiveExit, roleAfter } from '../../cib/cluster/history/operation.js';
import { callOf } from '../../cib/cluster/history/order.js';
import { readEntry } from '../../cib/cluster/history/record.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, cloneOf, isGroup, isPrimitive, within } from '../../cib/cluster/model/relations.js';
import type { Bundle, Replica, Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import {
  historyIdOn,
  instancesWithin,
  isPendingEntry,
  isPendingRoleChange,
  isReachable,
} from '../../cib/cluster/placement/instances.js';
import { servesReaders } from '../../lib/services/replicas.js';
import type { ClusterReading } from './reader.js';

export type CheckedRole = 'started' | 'promoted' | 'unpromoted';

/** A primitive's role on a node. A positive check depends on one or more of these. */
export interface Part {
  /** The resource id used in the operation history. */
  readonly id: string;
  readonly node: string;
  readonly role: CheckedRole;
  /** No other node may have that role at the same time. */
  readonly isExclusive: boolean;
}

type View = Pick<ClusterReading, 'cluster' | 'node' | 'isQuorate'>;

/** @returns undefined unless the resource has the role on this node */
export function servingParts(
  { cluster, node: name, isQuorate }: View,
  id: string,
  role: CheckedRole,
): Part[] | undefined {
  const node = cluster.nodes.find((each) => each.name === name);
  if (!isQuorate || !isReachable(node)) return undefined;
  for (const top of cluster.resources) {
    for (const each of within(top)) {
      const parts = (each.id === id || withoutInstance(each.id) === id) && partsOf(each, node, role);
      if (parts) return parts;
    }
  }
  return undefined;
}

const allOf = (lists: readonly (Part[] | undefined)[]): Part[] | undefined =>
  lists.length > 0 && !lists.includes(undefined) ? (lists as Part[][]).flat() : undefined;

const anyOf = (lists: readonly (Part[] | undefined)[]): Part[] | undefined => lists.find(Boolean);

/** A group has a role if all its members do; a clone or bundle has it if any instance does. */
function partsOf(resource: Resource, node: Node, role: CheckedRole): Part[] | undefined {
  const bundle = bundleOf(resource);
  if (bundle && (resource === bundle || cloneOf(resource)))
    return anyOf(bundle.replicas.map((replica) => replicaParts(bundle, replica, node, role)));
  if (isPrimitive(resource)) return primitiveParts(resource, node, role);
  return (isGroup(resource) ? allOf : anyOf)(resource.children.map((child) => partsOf(child, node, role)));
}

/** The container and its address run on the host, and the bundled primitive on the container's guest node. */
function replicaParts(
  { child }: Bundle,
  { container, ip, remote }: Replica,
  host: Node,
  role: CheckedRole,
): Part[] | undefined {
  const onHost = [container, ip].map((part) => (part ? primitiveParts(part, host, 'started') : []));
  if (!child) return role === 'started' ? allOf(onHost) : undefined;
  const guest = child.cluster.nodes.find((each) => each.remote === remote);
  if (!remote || !isReachable(guest)) return undefined;
  // The connection to a container on a remote node runs on a cluster node.
  const connection = anyOf(remote.activeNodes.map((each) => primitiveParts(remote, each, 'started')));
  return allOf([...onHost, connection, anyOf(child.children.map((each) => primitiveParts(each, guest, role)))]);
}

function primitiveParts(resource: Resource, node: Node, role: CheckedRole): Part[] | undefined {
  const instance = instancesWithin(resource).find(({ place, state }) => place === node && state === 'active');
  const clone = cloneOf(resource);
  if (!instance || (role === 'promoted' && !instance.isPromoted)) return undefined;
  if (role === 'unpromoted' && (instance.isPromoted || !clone?.promotable)) return undefined;
  if (!instance.isPromoted && isDatabase(instance.primitive) && !servesReaders(instance)) return undefined;
  const isExclusive = !clone || resource.unique || (role === 'promoted' && clone.promotedMax === 1);
  return [{ id: historyIdOn(resource, node), node: node.name, role, isExclusive }];
}

/** `unknown`: the history was erased, and the probe has no result yet. */
type RecordedState = 'unknown' | 'changing' | 'down' | 'promoted' | 'unpromoted';

/** The state from the last recorded operation. Unlike the scheduler's view, it covers nodes with stopped daemons. */
export function recordedState(cluster: Cluster, node: string, id: string): RecordedState {
  const entries = cluster.history.get(node)?.get(id)?.elements('lrm_rsc_op') ?? [];
  if (entries.some(isPendingRoleChange)) return 'changing';
  const [last] = entries.filter((entry) => !isPendingEntry(entry)).sort((a, b) => callOf(b) - callOf(a));
  if (!last) return 'unknown';
  const { task, status, exit } = readEntry(last);
  const role = roleAfter(task, last, cluster);
  if (status !== Execution.done || role === Role.stopped || task === 'migrate_to') return 'down';
  if (effectiveExit(exit) === Exit.ok) return role === Role.promoted ? 'promoted' : 'unpromoted';
  return effectiveExit(exit) === Exit.runningPromoted ? 'promoted' : 'down';
}
