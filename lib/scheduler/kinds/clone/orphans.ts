/**
 * Lowering a bundle's `replicas`, or a unique clone's `clone-max`, turns the surplus instances into top-level orphans.
 * Pacemaker no longer relates them to their clone, and promotes another instance while an orphan is still promoted.
 */
import { withoutInstance } from '../../../../cib/cluster/find.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { within } from '../../../../cib/cluster/model/relations.js';
import type { Clone, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';

/** The active orphans that were instances of the clone, or members of one. */
export function orphansOf(clone: Clone): Resource[] {
  const { safeguards, resources } = clone.cluster;
  // An anonymous clone outside a bundle keeps its surplus instances as children.
  if (!safeguards || (!clone.unique && !clone.parent)) return [];
  const ids = new Set([...within(clone)].map(({ xml }) => xml.id));
  return resources.filter(
    ({ id, removed, activeNodes }) => removed && activeNodes.length > 0 && ids.has(withoutInstance(id)),
  );
}

/** The node of each orphaned instance that may be promoted, and that the cluster cannot demote. */
export function orphanedPrimaryNodes(clone: Clone): Node[] {
  const byInstance = new Map<string, Node>();
  for (const { id, managed, role, blocked, mayBePromoted, activeNodes } of orphansOf(clone)) {
    if (managed || (role !== Role.promoted && !(blocked && mayBePromoted))) continue;
    // The members of a group share their instance number.
    for (const node of activeNodes) byInstance.set(`${node.id} ${id.slice(withoutInstance(id).length)}`, node);
  }
  return [...byInstance.values()];
}
