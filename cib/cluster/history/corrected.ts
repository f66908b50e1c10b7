import { SNAPSHOT_ELEMENT } from '../../document/snapshot.js';
import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { withoutInstance } from '../find.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { primitivesOf } from '../model/relations.js';
import type { Primitive } from '../model/resource.js';
import { findNode } from '../nodes.js';
import { calculateDigests } from '../operations/digest.js';
import { digestTask } from './kept-digests.js';
import { intervalOf } from './operation.js';

/** The OCF results "invalid parameter" and "not configured". */
const PARAMETER_ERRORS: ReadonlySet<number> = new Set([2, 6]);

/** Whether a history entry reports invalid parameters, and the resource's parameters have changed since. */
export function isCorrectedError(cluster: Cluster, nodeName: string, historyId: string, entry: Element): boolean {
  if (!PARAMETER_ERRORS.has(int(entry.get('rc-code'), 0))) return false;
  const primitive = primitivesOf(cluster).find(({ xml }) => xml.id === withoutInstance(historyId));
  const node = findNode(cluster, nodeName);
  if (!primitive || !node || !hasNewDigest(primitive, node, entry)) return false;
  // The digest of a recurring operation also covers its timeout, so another entry must confirm the change.
  const entries = entry.parent?.elements('lrm_rsc_op') ?? [];
  return entries.some((each) => intervalOf(each) === 0 && hasNewDigest(primitive, node, each));
}

/**
 * A cluster report masks passwords but keeps their digests, so only `op-secure-digest` can show a change there. A
 * snapshot has the digests of its masked parameters.
 */
function hasNewDigest(primitive: Primitive, node: Node, operation: Element): boolean {
  const query = { task: digestTask(operation), intervalMs: intervalOf(operation), operation, secure: true };
  const { parameters, all, secure } = calculateDigests(primitive, node, query);
  const isMasked = [...parameters.values()].some((value) => value.startsWith('****'));
  const recorded = operation.get('op-secure-digest');
  if (isMasked && recorded === secure) return false;
  if (isMasked && recorded === undefined && !primitive.cluster.cib.child('status')?.child(SNAPSHOT_ELEMENT))
    return false;
  return operation.has('op-digest') && operation.get('op-digest') !== all;
}
