/**
 * An edit of a stopped node's file that meets a running cluster. It loses the round, because its empty status would get
 * nodes fenced. If it is an edit of exactly the cluster's configuration, its node then submits it as a change.
 */
import { resolveRequest } from '../../cib/document/dropped.js';
import type { Request } from '../../cib/operations/request.js';
import { guardedRequest } from '../../cib/patch/guarded.js';
import { BOOKKEEPING } from '../../cib/patch/rebase.js';
import { Element } from '../../cib/xml/element.js';
import { areRelated, endsWithFile } from '../../lib/store/lineage.js';
import type { LiveDocument } from './document.js';
import type { ReplicaDocument } from './replication/message.js';

/** From this protocol version on, the members agree on what an edit is. */
export const EDITS_SINCE = 3;

/** The attributes of `cib` that the cluster maintains. The file has stale values. */
const MAINTAINED: ReadonlySet<string> = new Set([
  ...BOOKKEEPING,
  'dc-uuid',
  'have-quorum',
  'crm_feature_set',
  'no-quorum-panic',
]);

/**
 * Call before the winning CIB replaces the local one.
 * @param notice the id of the notice that the local configuration was dropped, which the request resolves
 * @returns a request that fails unless the cluster still has the version that was edited
 */
export function editRequest(local: LiveDocument, winner: ReplicaDocument, notice: string): Request | undefined {
  const { element, version, rank, isNewerEdit } = local;
  const { lineage, configurationTerm } = rank;
  const configuration = element.child('configuration');
  if (!isNewerEdit || !configuration || lineage.quorateEpoch === undefined || !endsWithFile(lineage)) return undefined;
  if (winner.configurationTerm !== configurationTerm || !winner.lineage || !areRelated(lineage, winner.lineage))
    return undefined;
  const attributes = new Element('cib');
  for (const name of element.attributeNames()) if (!MAINTAINED.has(name)) attributes.set(name, element.get(name) ?? '');
  return guardedRequest(
    version.adminEpoch,
    lineage.quorateEpoch,
    { operation: 'modify', input: attributes },
    { operation: 'replace', section: 'configuration', input: configuration.clone() },
    resolveRequest([notice], 'restored'),
  );
}
