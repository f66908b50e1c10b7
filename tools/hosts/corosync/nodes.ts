import { CibError } from '../../../cib/result/error.js';
import { type Section, sectionsIn, setAt, setValue, valueIn, valuesAt } from '../../../daemon/corosync/document.js';
import { hasDevice } from '../../../daemon/corosync/stack.js';
import { deleteNodes, insertNode, needsTwoNode, nodeSections } from './edit.js';

/** The nodes of corosync.conf, and the votes that follow from how many there are. */

/** Of one node: name and addresses, of the first link first. */
export const labelsOf = (node: Section): string[] =>
  ['name', ...Array.from({ length: 8 }, (_, link) => `ring${link}_addr`)].flatMap((key) => valueIn(node, key) ?? []);

export const nodeNamed = (root: Section, which: string): Section | undefined =>
  nodeSections(root).find((node) => labelsOf(node).includes(which));

/** Add a node with the lowest id that is free. @throws CibError `EEXIST` if it is there already */
export function addNode(root: Section, addresses: readonly string[], name: string | undefined): void {
  const taken = [name, ...addresses].find((label) => label !== undefined && nodeNamed(root, label));
  if (taken !== undefined) throw new CibError('EEXIST', `node ${name ?? taken} is already configured`);
  insertNode(root, name, addresses);
  settleVotes(root);
}

/** @throws CibError `ENXIO` if there is no such node */
export function removeNode(root: Section, which: string): void {
  const found = nodeNamed(root, which);
  if (!found) throw new CibError('ENXIO', `node ${which} not found in corosync.conf`);
  deleteNodes(root, [found]);
  settleVotes(root);
}

/**
 * Two nodes decide on quorum in another way than more, unless a device votes with them. The device
 * has one vote, or with `lms` as many as the nodes but one. Its vote is among those that are expected:
 * Corosync's own count leaves it out, and then parts of an odd number of nodes could both have quorum.
 * But told how many to expect, it takes no device for a single node.
 */
export function settleVotes(root: Section): void {
  const nodes = nodeSections(root).length;
  const device = hasDevice(root);
  setAt(root, 'quorum.two_node', needsTwoNode(root) ? '1' : '0');
  const [algorithm] = valuesAt(root, 'quorum.device.net.algorithm');
  const votes = algorithm === 'lms' ? nodes - 1 : 1;
  if (device) setAt(root, 'quorum.device.votes', String(votes));
  const [quorum] = sectionsIn(root, 'quorum');
  if (!quorum || (!device && valueIn(quorum, 'expected_votes') === undefined)) return;
  const expected = nodes + (device ? votes : 0);
  setValue(quorum, 'expected_votes', device && nodes === 1 ? undefined : String(expected));
}
