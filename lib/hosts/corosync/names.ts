import type { Element } from '../../../cib/xml/element.js';
import { type Section, valueIn } from '../../corosync/document.js';
import { nodeSections } from './edit.js';

/** Maps the address of each unnamed node in corosync.conf to its name in the CIB. */
export function namesByAddress(root: Section, cib: Element | undefined): Map<string, string> {
  const recorded = cib?.child('configuration')?.child('nodes')?.elements('node') ?? [];
  const names = new Map<string, string>();
  for (const node of nodeSections(root).filter((each) => valueIn(each, 'name') === undefined)) {
    const address = valueIn(node, 'ring0_addr');
    const name = recorded.find(({ id }) => id === valueIn(node, 'nodeid'))?.get('uname');
    if (address && name) names.set(address, name);
  }
  return names;
}
