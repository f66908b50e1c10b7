import { CibError } from '../../../cib/result/error.js';
import { type Section, valueIn } from '../../corosync/document.js';
import { quorumOption } from '../../corosync/votes.js';
import { deleteNodes, insertNode, nodeSections } from './edit.js';
import { type OptionStyle, updateVotes } from './voters.js';

/** The nodes of corosync.conf. */

/** A node's name, followed by its addresses in link order. */
export const labelsOf = (node: Section): string[] =>
  ['name', ...Array.from({ length: 8 }, (_, link) => `ring${link}_addr`)].flatMap((key) => valueIn(node, key) ?? []);

export const nodeNamed = (root: Section, nameOrAddress: string): Section | undefined =>
  nodeSections(root).find((node) => labelsOf(node).includes(nameOrAddress));

/**
 * Adds a node with the lowest free id.
 * @throws CibError `EEXIST` if its name or an address is in use
 */
export function addNode(root: Section, addresses: readonly string[], name: string | undefined): void {
  const taken = [name, ...addresses].find((label) => label !== undefined && nodeNamed(root, label));
  if (taken !== undefined) throw new CibError('EEXIST', `node ${name ?? taken} is already configured`);
  insertNode(root, name, addresses);
  updateVotes(root);
}

/** @throws CibError `ENXIO` if there is no such node */
export function removeNode(root: Section, nameOrAddress: string): void {
  const found = nodeNamed(root, nameOrAddress);
  if (!found) throw new CibError('ENXIO', `node ${nameOrAddress} not found in corosync.conf`);
  removeNodes(root, [found]);
}

/** @throws CibError `EINVAL` if the quorum device breaks ties in favour of one of them */
export function removeNodes(root: Section, nodes: readonly Section[], style?: OptionStyle): void {
  const id = quorumOption(root, 'device.net.tie_breaker');
  const preferred = nodes.find((node) => id !== undefined && valueIn(node, 'nodeid') === id);
  if (preferred && nodes.length < nodeSections(root).length)
    throw new CibError('EINVAL', `${labelsOf(preferred)[0]} is the quorum device's tie breaker`, {}, [
      'Change quorum.device.net.tie_breaker first, and restart corosync-qdevice on all nodes',
    ]);
  deleteNodes(root, nodes);
  updateVotes(root, style);
}
