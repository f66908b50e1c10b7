import { epoch, recheckBy } from '../../../cib/cluster/context.js';
import { prefer } from '../../../cib/cluster/model/candidates.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { integer } from '../../../cib/number/integer.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { resourceAction } from '../actions/create.js';

/** Applies `shutdown-lock`, for a recorded lock or for a node that is shutting down now. */
export function lockToNode(primitive: Primitive): void {
  const { cluster, activeNodes } = primitive;
  if (primitive.fenceDevice || primitive.isRemoteConnection) return;
  const [node] = activeNodes;
  if (primitive.lockNode) {
    if (node) unlock(primitive, primitive.lockNode);
  } else if (node && activeNodes.length === 1 && node.shutdown && !node.unclean) {
    primitive.lockNode = node;
    primitive.lockTime = shutdownTime(node, epoch(cluster));
  }
  if (!primitive.lockNode) return;
  const { shutdownLockLimitMs: limit } = cluster.options;
  if (limit > 0) recheckBy(cluster, primitive.lockTime + Math.max(1, Math.round(limit / 1000)) + 1);
  for (const each of cluster.nodes) {
    if (each !== primitive.lockNode)
      prefer(primitive, each, -INFINITY_SCORE, { source: 'lock', other: primitive.lockNode.name });
  }
}

/** Clears the lock and its history entry, because the resource is active again. */
function unlock(primitive: Primitive, node: Node): void {
  resourceAction(primitive, 'lrm_delete', node, false);
  primitive.lockNode = undefined;
  primitive.lockTime = 0;
}

/** Seconds since 1970 at which a node began to shut down. */
function shutdownTime(node: Node, now: number): number {
  const text = node.attributes.get('shutdown');
  const time = text === undefined ? undefined : integer(text);
  return time === undefined || time === 0n ? now : Number(time);
}
