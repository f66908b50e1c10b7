/** The CIB changes by which the DC remembers a live migration beyond the fencing of its source. */
import { MIGRATION, RECORD_MIGRATION, TRACKED } from '../../../cib/document/migrations.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import { migrationTargetsPath, statePath } from '../operations/cib-requests.js';
import type { GraphAction } from '../transition/graph.js';

const HISTORIES = 'lrm/lrm_resources/lrm_resource';

const recordsFrom = (source: string): string => `/cib/status/${MIGRATION}[@source=${xpathLiteral(source)}]`;

const removeAll = (xpath: string): Request => ({ operation: 'delete', xpath, options: { multiple: true } });

/** The record is written when `migrate_to` begins, and removed when `migrate_from` does. */
export function recordMigration({ task, node, resource, parameters }: GraphAction): Request[] {
  if (!node || !resource || !parameters[`CRM_meta_${RECORD_MIGRATION}`]) return [];
  const { id } = resource;
  if (task !== 'migrate_to') return [removeAll(`/cib/status/${MIGRATION}[@id=${xpathLiteral(id)}]`)];
  const target = parameters['CRM_meta_migrate_target'] ?? '';
  const input = new Element(MIGRATION, { id, source: node.id, target, [TRACKED]: 'true' });
  return [{ operation: 'modify', section: 'status', input, options: { canCreate: true } }];
}

/**
 * Marks the migrations from a fenced node that are not known to have ended: a history shows one, or the node has no
 * result for the resource, as after a respawn of its controller. The other records are
 * deleted, or a later DC would take the erased history for a missing result. It must precede that erasure.
 */
export function migrationsInterrupted(source: string): Request[] {
  const has = (entry: string): string => `@id=${statePath(source)}/${HISTORIES}[lrm_rsc_op[${entry}]]/@id`;
  const isPending = has("@call-id='-1' and @operation='migrate_to'");
  const isAnnounced = `@id=${migrationTargetsPath(source)}/@id`;
  const interrupted = `${recordsFrom(source)}[${isPending} or not(${has("@call-id!='-1'")}) or ${isAnnounced}]`;
  return [removeAll(`${interrupted}/@${TRACKED}`), removeAll(`${recordsFrom(source)}[@${TRACKED}]`)];
}

/** No migration from this node can complete any more. The interrupted ones may have, so their targets are probed. */
export function migrationsEnded(source: string): Request[] {
  const late = `${recordsFrom(source)}[not(@${TRACKED})]`;
  const histories = `/cib/status/node_state[@uname=${late}/@target]/${HISTORIES}[@id=${late}/@id]`;
  return [removeAll(histories), removeAll(recordsFrom(source))];
}
