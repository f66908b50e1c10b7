import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { withoutInstance } from '../find.js';
import type { Cluster } from '../model/cluster.js';
import { primitivesOf } from '../model/relations.js';
import { findNode } from '../nodes.js';
import { compareDigests } from '../operations/digest.js';

/** The OCF results "invalid parameter" and "not configured". */
const PARAMETER_ERRORS: ReadonlySet<number> = new Set([2, 6]);

/** Whether a history entry reports invalid parameters, and the resource has other parameters by now. */
export function isCorrectedError(cluster: Cluster, nodeName: string, historyId: string, entry: Element): boolean {
  if (!PARAMETER_ERRORS.has(int(entry.get('rc-code'), 0))) return false;
  const primitive = primitivesOf(cluster).find(({ xml }) => xml.id === withoutInstance(historyId));
  const node = findNode(cluster, nodeName);
  const verdict = primitive && node && compareDigests(primitive, node, entry).verdict;
  return verdict === 'mismatch' || verdict === 'restart';
}
