/** Whether a load balancer may send clients of a resource to this node. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, isGroup, isPrimitive, within } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import type { Snapshot } from './reader.js';

export type CheckedRole = 'started' | 'promoted' | 'unpromoted';

const ROLE_CHANGES: ReadonlySet<string | undefined> = new Set(
  'start stop promote demote migrate_to migrate_from'.split(' '),
);
const PENDING = '-1';

export function servesRole({ cluster, node: name, isQuorate }: Snapshot, id: string, role: CheckedRole): boolean {
  const node = cluster.nodes.find((each) => each.name === name);
  if (!isQuorate || !node?.online || node.unclean) return false;
  for (const top of cluster.resources) {
    for (const each of within(top)) {
      const isNamed = each.id === id || withoutInstance(each.id) === id;
      if (isNamed && hasRole(each, node, role)) return true;
    }
  }
  return false;
}

/** A group needs all its members, and a clone one instance. */
function hasRole(resource: Resource, node: Node, role: CheckedRole): boolean {
  if (bundleOf(resource)) return false;
  if (!isPrimitive(resource)) {
    const serving = resource.children.filter((child) => hasRole(child, node, role));
    return serving.length > 0 && (!isGroup(resource) || serving.length === resource.children.length);
  }
  if (resource.failed || !resource.activeNodes.includes(node) || isChangingRole(resource, node)) return false;
  return role === 'started' ? resource.role >= Role.started : resource.role === Role[role];
}

/** The scheduler counts a pending start or promotion as done, but the service is not ready yet. */
function isChangingRole({ cluster, id, historyId = id }: Resource, node: Node): boolean {
  const histories = cluster.history.get(node.name);
  const entries = (histories?.get(historyId) ?? histories?.get(withoutInstance(historyId)))?.elements('lrm_rsc_op');
  return (entries ?? []).some((each) => each.get('op-status') === PENDING && ROLE_CHANGES.has(each.get('operation')));
}
