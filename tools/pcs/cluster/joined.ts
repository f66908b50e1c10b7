/** Detects whether a started node has joined the running cluster. Until its links are up, the node is its own DC. */

import type { QuorumView } from '../../../lib/corosync/tally.js';
import { onEach } from '../../../lib/hosts/fanout.js';

export interface NodeQueries {
  /** pcsd's response to `pacemaker_node_status`. */
  status(node: string): Promise<{ readonly online?: boolean; readonly pending?: boolean; readonly is_dc?: boolean }>;
  view(node: string): Promise<Pick<QuorumView, 'isQuorate' | 'members'> | undefined>;
}

/** @returns `unconfirmed` if the node is the DC, but an unreachable peer may also be a DC */
export async function joinState(
  queries: NodeQueries,
  node: string,
  nodes: readonly string[],
): Promise<'waiting' | 'unconfirmed' | 'joined'> {
  const { online, pending, is_dc: isDc } = await queries.status(node);
  if (online !== true || pending !== false) return 'waiting';
  if (!isDc) return 'joined';
  const view = await queries.view(node);
  const members = view?.members.map(({ name }) => name) ?? [];
  // A majority need not wait for a minority.
  const isMajority = view?.isQuorate && members.length > 1;
  const peers = nodes.filter((name) => name !== node && (!isMajority || members.includes(name)));
  const results = await onEach(peers, queries.status);
  if (results.some((each) => each.ok && each.value.online && (each.value.is_dc || !members.includes(each.node))))
    return 'waiting';
  return results.every(({ ok }) => ok) ? 'joined' : 'unconfirmed';
}
