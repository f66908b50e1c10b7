import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { LiveClient } from '../clients/cib/client.js';
import type { Membership } from '../clients/membership/membership.js';
import type { ConfiguredNodes } from './effects.js';

/** Read the nodes from Corosync's nodelist and from the CIB. @throws CibError */
export async function readConfiguredNodes(membership: Membership, cib: LiveClient): Promise<ConfiguredNodes> {
  const [nodelist, entries, remotes] = await Promise.all([
    membership.nodes(),
    find(cib, '/cib/configuration/nodes/node'),
    find(cib, "/cib/status/node_state[@remote_node='true']"),
  ]);
  return {
    nodelist,
    cib: entries
      .filter((node) => node.get('type') !== 'remote' && /^\d+$/.test(node.id ?? ''))
      .map((node) => ({ id: Number(node.id), name: node.get('uname') ?? '' })),
    remote: remotes.flatMap(({ id }) => id ?? []),
  };
}

async function find(cib: LiveClient, xpath: string): Promise<readonly Element[]> {
  const request: Request = { operation: 'query', xpath, options: { noChildren: true } };
  try {
    const { output } = await cib.call(request);
    if (!output) return [];
    return output.name === 'xpath-query' ? output.elements() : [output];
  } catch (error) {
    if (error instanceof CibError && error.code === 'ENXIO') return [];
    throw error;
  }
}
