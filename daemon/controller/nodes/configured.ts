import type { Element } from '../../../cib/xml/element.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { findElements } from '../../../lib/clients/cib/find.js';
import { touches } from '../../../lib/clients/cib/touches.js';
import type { Membership } from '../../../lib/clients/membership/membership.js';
import type { ConfiguredNodes } from '../effects.js';

/** Changes that cannot affect the node list: to the root's attributes, or inside a node's attribute sets. */
const UNRELATED = /^modify \/cib$|^\w+ \/cib\/configuration\/nodes\/node\[[^\]]*\]\/\w/;

/** Whether a v2 patchset may add, remove or rename a node. A change of its attributes does not. */
export const changesNodeList = (patch: Element): boolean =>
  touches(patch, ['configuration/nodes']) &&
  !patch.elements('change').every((change) => UNRELATED.test(`${change.get('operation')} ${change.get('path')}`));

/**
 * Read the nodes from Corosync's nodelist and from the CIB.
 * @throws CibError
 */
export async function readConfiguredNodes(membership: Membership, cib: LiveClient): Promise<ConfiguredNodes> {
  const [nodelist, entries, remotes] = await Promise.all([
    membership.nodes(),
    findElements(cib, '/cib/configuration/nodes/node', true),
    findElements(cib, "/cib/status/node_state[@remote_node='true']", true),
  ]);
  return {
    nodelist,
    cib: entries
      .filter((node) => node.get('type') !== 'remote' && /^\d+$/.test(node.id ?? ''))
      .map((node) => ({ id: Number(node.id), name: node.get('uname') ?? '' })),
    remote: remotes.flatMap(({ id }) => id ?? []),
  };
}
