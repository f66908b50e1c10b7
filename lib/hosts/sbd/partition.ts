import type { HostEngine } from '../hosts.js';
import { viewsOf } from '../quorum.js';
import { refuseUnlessForced } from '../refusal.js';

/**
 * An edit of the CIB reaches only one partition. The other would fence with the old disks and timeouts, and its CIB can
 * win when they merge.
 * @throws CibError `EBUSY`, unless the operation is forced
 */
export async function checkOnePartition(
  engine: HostEngine,
  nodes: readonly string[],
  skipsNodes = false,
): Promise<void> {
  const [first, ...others] = await viewsOf(engine, nodes);
  if (!first) return;
  const [node, { members, isQuorate }] = first;
  const [apart] = others.find(([, { self }]) => !members.some(({ id }) => id === self)) ?? [];
  if (apart === undefined && (isQuorate || !skipsNodes)) return;
  const cause = apart ? `${node} does not see ${apart}, which is in another partition` : `${node} has no quorum`;
  const problem = `${cause}, so some nodes may keep the old fencing configuration`;
  refuseUnlessForced(engine, problem, 'reconnect the nodes first');
}
