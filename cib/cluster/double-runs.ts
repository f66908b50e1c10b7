/** The resources that are known to run, or to be promoted, on more nodes than they may. */

import type { DoubleRun } from '../document/double-runs.js';
import { groupBy } from '../order/lists.js';
import { mayBeOutdated } from './history/outdated.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import { cloneOf } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { Role } from './model/role.js';

/** A failed or pending operation only leaves open whether it runs. Fence devices and connections hold no data. */
const isKnownToRun = (resource: Resource): boolean =>
  !(resource.failed || resource.migrationTarget || resource.fenceDevice || resource.isRemoteConnection) &&
  resource.pendingAction === undefined &&
  // An operator may have moved an unmanaged resource, which leaves its history outdated.
  (resource.managed || resource.blocked) &&
  !resource.activeNodes.some((node) => mayBeOutdated(resource, node));

const isSeen = ({ online, unclean }: Node): boolean => online && !unclean;

function doubleRun(resource: Resource, nodes: readonly Node[], role: DoubleRun['role']): DoubleRun {
  const names = nodes.map(({ name }) => name).sort();
  return { resource: resource.xml.id ?? resource.id, nodes: names.join(' '), role };
}

export function doubleRunsOf({ nodes }: Cluster): DoubleRun[] {
  const running = nodes.filter(isSeen).flatMap((node) => node.running);
  const copies = [...new Set(running.filter(({ activeNodes }) => activeNodes.length > 1))]
    .filter((resource) => isKnownToRun(resource) && resource.activeNodes.filter(isSeen).length > 1)
    .map((resource) => doubleRun(resource, resource.activeNodes.filter(isSeen), 'active'));
  const promoted = running.filter((resource) => resource.role === Role.promoted && isKnownToRun(resource));
  const primaries = [...groupBy(promoted, ({ xml }) => xml.id).values()].flatMap((instances) => {
    const [first] = instances as [Resource];
    const limit = cloneOf(first)?.promotedMax ?? Infinity;
    const hosts = instances.flatMap(({ activeNodes }) => activeNodes);
    return instances.length > Math.max(1, limit) ? doubleRun(first, hosts, 'promoted') : [];
  });
  return [...copies, ...primaries];
}
