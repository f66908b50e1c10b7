/** Whether a load balancer may send clients of a resource to this node. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, cloneOf, isGroup, isPrimitive, within } from '../../cib/cluster/model/relations.js';
import type { Bundle, Replica, Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { displayRole } from '../status/primitive.js';
import type { Snapshot } from './reader.js';

export type CheckedRole = 'started' | 'promoted' | 'unpromoted';

const ROLE_CHANGES: ReadonlySet<string | undefined> = new Set(
  'start stop promote demote migrate_to migrate_from'.split(' '),
);
const PENDING = '-1';

export function servesRole({ cluster, node: name, isQuorate }: Snapshot, id: string, role: CheckedRole): boolean {
  const node = cluster.nodes.find((each) => each.name === name);
  if (!isQuorate || !isUsable(node)) return false;
  for (const top of cluster.resources) {
    for (const each of within(top)) {
      const isNamed = each.id === id || withoutInstance(each.id) === id;
      if (isNamed && hasRole(each, node, role)) return true;
    }
  }
  return false;
}

/** A group needs all its members, and a clone or bundle one instance. */
function hasRole(resource: Resource, node: Node, role: CheckedRole): boolean {
  const bundle = bundleOf(resource);
  if (bundle && (resource === bundle || cloneOf(resource)))
    return bundle.replicas.some((replica) => replicaHasRole(bundle, replica, node, role));
  if (isPrimitive(resource)) return primitiveHasRole(resource, node, role);
  const serving = resource.children.filter((child) => hasRole(child, node, role));
  return serving.length > 0 && (!isGroup(resource) || serving.length === resource.children.length);
}

/** The container and its address run on the host, and the bundled primitive on the container's guest node. */
function replicaHasRole({ child }: Bundle, { container, ip, remote }: Replica, host: Node, role: CheckedRole): boolean {
  if (![container, ip].every((part) => !part || primitiveHasRole(part, host, 'started'))) return false;
  if (!child) return role === 'started';
  const guest = child.cluster.nodes.find((each) => each.remote === remote);
  // The connection to a container on a remote node runs on a cluster node.
  const isConnected = remote?.activeNodes.some((each) => primitiveHasRole(remote, each, 'started'));
  return isUsable(guest) && !!isConnected && child.children.some((each) => primitiveHasRole(each, guest, role));
}

function primitiveHasRole(resource: Resource, node: Node, role: CheckedRole): boolean {
  if (resource.failed || !resource.activeNodes.includes(node) || isChangingRole(resource, node)) return false;
  return role === 'started' ? resource.role >= Role.started : displayRole(resource) === Role[role];
}

const isUsable = (node: Node | undefined): node is Node => node?.online === true && !node.unclean;

/** The scheduler counts a pending start or promotion as done, but the service is not ready yet. */
function isChangingRole({ cluster, id, historyId = id }: Resource, node: Node): boolean {
  const histories = cluster.history.get(node.name);
  const entries = (histories?.get(historyId) ?? histories?.get(withoutInstance(historyId)))?.elements('lrm_rsc_op');
  return (entries ?? []).some((each) => each.get('op-status') === PENDING && ROLE_CHANGES.has(each.get('operation')));
}
