import { DROPPED_XPATH, type DroppedChange, resolveRequest, unresolvedChanges } from '../../../cib/document/dropped.js';
import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';

/** Changes that merges have dropped and that are neither redone nor dismissed, as far as this user may see them. */
export async function droppedChanges(client: CibClient): Promise<DroppedChange[]> {
  try {
    const { output } = await client.call({ operation: 'query', xpath: DROPPED_XPATH });
    if (!output) return [];
    return unresolvedChanges(output.name === 'xpath-query' ? output.elements() : [output]);
  } catch (error) {
    if (error instanceof CibError && (error.code === 'ENXIO' || error.code === 'EACCES')) return [];
    throw error;
  }
}

/** @param revision or `all` @returns how many were dismissed */
export async function dismissChanges(client: CibClient, revision: string): Promise<number> {
  const changes = (await droppedChanges(client)).filter((change) => revision === 'all' || change.revision === revision);
  const ids = changes.map(({ id }) => id);
  if (ids.length > 0) await client.call(resolveRequest(ids, 'dismissed'));
  else if (revision !== 'all')
    throw new CibError('ENXIO', `No dropped change has revision '${revision}'; see 'crm status'`);
  return ids.length;
}
