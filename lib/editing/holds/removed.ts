/** Finds the running resources that must stop before a change deletes or renames them. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive, withinAll } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { configurationOf } from '../../../cib/merge/configuration.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { schedule } from '../../scheduler/schedule.js';
import { instancesNamed } from '../../services/presence.js';
import { busyAmong } from '../../waiting/pending.js';

/**
 * The given resources that would be stopped as orphans, unordered relative to their dependants or new names.
 * A fence device needs no order, and must stay usable in case a stop fails.
 * @param before the CIB with its status
 * @param after the changed CIB, whose options may ask to leave orphans running
 * @param busy resources with pending actions, which are included even if they are not active
 */
export async function resourcesToStop(
  ids: readonly string[],
  before: Element,
  after: Element | undefined,
  now: number,
  busy: readonly string[] = [],
): Promise<string[]> {
  const cluster = await unpacked(before, now);
  if (!cluster) return [];
  const running = ids.filter((id) => {
    const counts = busy.includes(id) ? mayBecomeActive : isActive;
    const active = withinAll(instancesNamed(cluster, id)).filter(counts);
    return active.length > 0 && active.every(({ managed, fenceDevice }) => managed && !fenceDevice);
  });
  if (running.length === 0 || !after) return running;
  const { maintenanceMode, stopRemovedResources } = ((await unpacked(configurationOf(after), now)) ?? cluster).options;
  return maintenanceMode || !stopRemovedResources ? [] : running;
}

/** The given resources that the cluster is starting, stopping or moving, or is about to. */
export async function busyResources(ids: readonly string[], cib: Element, now: number): Promise<string[]> {
  const cluster = await unpacked(cib.clone(), now, schedule);
  return cluster?.dc ? busyAmong(cluster, ids) : [];
}

export const awaitsFencing = async (cib: Element, now: number): Promise<boolean> =>
  (await unpacked(cib, now))?.nodes.some(({ unclean, kind }) => unclean && kind !== 'guest') === true;

async function unpacked(cib: Element, now: number, read: typeof unpack = unpack): Promise<Cluster | undefined> {
  // The part of the CIB that an ACL user sees may not describe a cluster.
  return upgradeConfigured(cib)
    .then(({ root }) => read(root, { now, noCounts: true }))
    .catch(ignoreCibError);
}

/** Ignores unclean nodes: only fencing stops a resource there, and other actions already wait for the fencing. */
const isActive = (resource: Resource): boolean =>
  isPrimitive(resource) && resource.activeNodes.some(({ online, unclean }) => online && !unclean);

const mayBecomeActive = (resource: Resource): boolean =>
  isActive(resource) || (isPrimitive(resource) && resource.activeNodes.length === 0);
