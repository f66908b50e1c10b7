/**
 * Storage fencing does not stop a node's services. If the node rejoins without a reboot, unfencing would restore their
 * disk access, although the cluster has since started them elsewhere. Pacemaker unfences such a node.
 */
import { isInFencedBoot } from '../document/boots.js';
import type { Element } from '../xml/element.js';
import { UNFENCED } from './attributes.js';
import { recordedId, withoutInstance } from './find.js';
import { note } from './log.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import { bundleOf, cloneOf, primitivesOf } from './model/relations.js';
import type { Resource } from './model/resource.js';

/** Resources that do not require unfencing may start on a fenced node, so they must not put it back in standby. */
export const needsDisk = ({ fenceDevice, requires }: Resource): boolean => !fenceDevice && requires === 'unfencing';

/** A resource without an entry may be running: the history may be only partly rebuilt after a restart or a refresh. */
function hasCompleteHistory(cluster: Cluster, state: Element): boolean {
  const entries = [...state.walk()].filter(({ name }) => name === 'lrm_rsc_op');
  const recorded = new Set(
    entries.flatMap(({ parent }) => parent?.id ?? []).flatMap((id) => [id, withoutInstance(id)]),
  );
  const isRecorded = (primitive: Resource): boolean => recorded.has(recordedId(primitive));
  const runsOnHosts = (primitive: Resource): boolean =>
    !primitive.removed && !(bundleOf(primitive) && cloneOf(primitive));
  return recorded.size > 0 && primitivesOf(cluster).filter(needsDisk).filter(runsOnHosts).every(isRecorded);
}

/**
 * Keeps a node that has not rebooted fenced until its unpacked history shows no active resource that needs the disk.
 */
export function checkFencedBoot(cluster: Cluster, node: Node, state: Element): void {
  if (!cluster.safeguards || !cluster.enableUnfencing || !node.online || !isInFencedBoot(state)) return;
  // A node that is unaware of having been fenced restores this stale attribute when it rejoins.
  node.attributes.delete(UNFENCED);
  // A restarted controller has no history, and a probe without the disk may fail.
  const hasHistory = hasCompleteHistory(cluster, state);
  if (hasHistory && !node.running.some(needsDisk)) return;
  node.staysFenced = true;
  node.standby = true;
  node.probesAllowed = false;
  note(cluster, 'warning', 'checkFencedBoot', `Not unfencing ${node.name}: it has not rebooted since it was fenced`);
}
