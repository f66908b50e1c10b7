import { unpack } from '../../cib/cluster/unpack.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { findElements, queryCib } from '../../lib/clients/cib/find.js';
import { isSameName } from '../../lib/clients/membership/registry.js';

const STOPPED_WITH_HISTORY = "/cib/status/node_state[@expected='down'][lrm/lrm_resources/lrm_resource]";

/**
 * Whether a cluster node has stopped cleanly while resources were active there. sbd does not reset such a node.
 * @param now milliseconds since 1970
 * @throws CibError
 */
export async function hasLeftResourcesRunning(client: CibClient, target: string, now: number): Promise<boolean> {
  // A node that was lost is not among these, so its fencing does not wait for the whole CIB.
  const stopped = await findElements(client, STOPPED_WITH_HISTORY);
  if (!stopped.some((state) => isSameName(state.get('uname') ?? '', target))) return false;
  const node = unpack(await queryCib(client), { now }).nodes.find(({ name }) => isSameName(name, target));
  return node?.kind === 'cluster' && !node.online && node.running.some(({ fenceDevice }) => !fenceDevice);
}
