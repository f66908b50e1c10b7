/**
 * Fencing from a disk does not end a live migration from the fenced node, so the resource can still arrive on the
 * target. Until the source is unfenced or confirmed to be off, the resource may run only there. Pacemaker starts it
 * anywhere.
 */
import { MIGRATION, TRACKED } from '../document/migrations.js';
import { UNFENCED } from './attributes.js';
import { needsDisk } from './fenced-boot.js';
import { findResource } from './find.js';
import { unknownOn } from './history/migration.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import { isGuest } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { findNode, findNodeBy } from './nodes.js';

export interface LateMigration {
  readonly resource: Resource;
  readonly source: Node;
  readonly target: Node;
}

/** A guest is fenced by a stop of its container, which ends its migrations. */
export const mayOutlastFencing = (resource: Resource, source: Node): boolean =>
  resource.cluster.safeguards &&
  resource.cluster.enableUnfencing &&
  needsDisk(resource) &&
  resource.unique &&
  !isGuest(source);

/** The record outlasts the unfencing if the DC is lost before it has removed it. */
const hasReturned = ({ online, attributes }: Node): boolean => online && Number(attributes.get(UNFENCED)) > 0;

/** The migrations that can still complete although their source is fenced, or about to be. */
export function* lateMigrations(cluster: Cluster): IterableIterator<LateMigration> {
  for (const record of cluster.cib.child('status')?.elements(MIGRATION) ?? []) {
    const source = findNodeBy(cluster, record.get('source') ?? '', undefined);
    const target = findNode(cluster, record.get('target'));
    const isTracked = record.has(TRACKED);
    if (!source || !target || (!source.unclean && (isTracked || hasReturned(source)))) continue;
    const resource = findResource(cluster, record.id ?? '');
    if (!resource || !mayOutlastFencing(resource, source)) continue;
    const isOpen = !isTracked || target.arriving.get(resource)?.includes(source) || unknownOn(resource, source.name);
    if (isOpen) yield { resource, source, target };
  }
}
