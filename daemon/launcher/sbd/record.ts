import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import type { Request } from '../../../cib/operations/request.js';
import { selfFencingNodes, UNWATCHED_ATTRIBUTE, unwatchedNodes } from '../../../cib/options/self-fencing.js';
import { removeNodeAttribute, setNodeAttribute } from '../../../lib/clients/cib/start-state.js';
import type { WatchState } from './guard.js';

/**
 * The request that records the guard's watch state in the CIB, if a change is needed. With diskless SBD, an unwatched node
 * is marked even before `fencing-watchdog-timeout` is set, so that the front ends can refuse to set that option. With
 * disk-based SBD the watcher is optional.
 */
export function recordWatchState(
  cluster: Cluster,
  name: string,
  watchState: WatchState | undefined,
  isDiskless: boolean,
): Request | undefined {
  const node = findNode(cluster, name);
  if (!node || watchState === undefined) return undefined;
  const { cib, run } = cluster;
  const isWanted = watchState === 'unwatched' && (isDiskless || selfFencingNodes(cib, run.now).includes(node.name));
  if (isWanted === unwatchedNodes(cib).includes(node.name)) return undefined;
  return isWanted
    ? setNodeAttribute(node, UNWATCHED_ATTRIBUTE, 'true')
    : removeNodeAttribute(node.id, UNWATCHED_ATTRIBUTE);
}
