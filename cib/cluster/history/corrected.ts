import { SNAPSHOT_ELEMENT } from '../../document/snapshot.js';
import type { Element } from '../../xml/element.js';
import { withoutInstance } from '../find.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { primitivesOf } from '../model/relations.js';
import type { Primitive } from '../model/resource.js';
import { findNode } from '../nodes.js';
import { calculateDigests } from '../operations/digest.js';
import { digestTask } from './kept-digests.js';
import { Exit, intervalOf } from './operation.js';
import { exitOf, readEntry } from './record.js';

const PARAMETER_ERRORS: ReadonlySet<number> = new Set([Exit.invalidParameter, Exit.notConfigured]);

/** A result that no retry, cleanup or reboot cures: invalid parameters, or a missing feature, privilege or program. */
export interface HardError {
  readonly resource: string;
  readonly node: string;
  readonly action: string;
  readonly exit: number;
  /** It reports invalid parameters, and the resource's parameters have changed since. */
  readonly isCorrected: boolean;
}

/** The hard errors in the history of a resource on a node. */
export const hardErrorsIn = (cluster: Cluster, node: string, history: Element): HardError[] =>
  history.elements('lrm_rsc_op').flatMap((entry) => {
    const exit = exitOf(entry);
    if (exit < Exit.invalidParameter || exit > Exit.notConfigured) return [];
    const resource = withoutInstance(history.id ?? '');
    const isCorrected = PARAMETER_ERRORS.has(exit) && hasNewParameters(cluster, node, resource, entry);
    return { resource, node, action: readEntry(entry).action, exit, isCorrected };
  });

function hasNewParameters(cluster: Cluster, nodeName: string, resource: string, entry: Element): boolean {
  const primitive = primitivesOf(cluster).find(({ xml }) => xml.id === resource);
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
