import { hasLoopLimit } from '../../cib/cluster/held-nodes.js';
import { BOOT } from '../../cib/document/boots.js';
import { excuseFencing } from '../../cib/document/fencings.js';
import type { CibClient } from '../clients/cib/client.js';
import { currentState } from '../waiting/waiting.js';

/**
 * Keeps the fencing that a drill may cause from counting towards `fencing-loop-limit`. Any node may be its target.
 * @throws CibError
 */
export async function excuseDrill(client: CibClient, now: Date): Promise<void> {
  if (client.backend !== 'live') return;
  const { cib, cluster } = await currentState(client, now);
  if (!cluster.safeguards || !hasLoopLimit(cluster)) return;
  const requests = (cib.child('status')?.elements('node_state') ?? []).flatMap((state) => {
    const boot = state.get(BOOT);
    const isOnline = cluster.nodes.some(({ id, online }) => online && id === state.id);
    return boot && isOnline ? excuseFencing(state.id ?? '', boot, Math.floor(now.getTime() / 1000)) : [];
  });
  if (requests.length > 0) await client.call({ operation: 'transaction', requests });
}
