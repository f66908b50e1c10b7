import type { LiveClient } from '../../clients/cib/client.js';
import type { Membership } from '../../clients/membership/membership.js';
import { findElements } from '../cib/query.js';
import type { ConfiguredNodes } from '../effects.js';

/** Read the nodes from Corosync's nodelist and from the CIB. @throws CibError */
export async function readConfiguredNodes(membership: Membership, cib: LiveClient): Promise<ConfiguredNodes> {
  const [nodelist, entries, remotes] = await Promise.all([
    membership.nodes(),
    findElements(cib, '/cib/configuration/nodes/node'),
    findElements(cib, "/cib/status/node_state[@remote_node='true']"),
  ]);
  return {
    nodelist,
    cib: entries
      .filter((node) => node.get('type') !== 'remote' && /^\d+$/.test(node.id ?? ''))
      .map((node) => ({ id: Number(node.id), name: node.get('uname') ?? '' })),
    remote: remotes.flatMap(({ id }) => id ?? []),
  };
}
