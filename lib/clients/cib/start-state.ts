import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';

/** Maps `PCMK_node_start_state` to the value of the node attribute `standby`. */
export const STANDBY: ReadonlyMap<string, string> = new Map([
  ['standby', 'on'],
  ['online', 'off'],
]);

/** A remote node's id is its name. */
interface NodeIdentity {
  readonly id: number | string;
  readonly name: string;
}

export const attributePath = (id: NodeIdentity['id'], attribute: string, setFilter = ''): string =>
  `/cib/configuration/nodes/node[@id='${id}']/instance_attributes${setFilter}/nvpair[@name='${attribute}']`;

export const removeNodeAttribute = (id: NodeIdentity['id'], attribute: string): Request => ({
  operation: 'delete',
  xpath: attributePath(id, attribute),
  options: { multiple: true },
});

export const setStandby = (node: NodeIdentity, value: string): Request => setNodeAttribute(node, 'standby', value);

export function setNodeAttribute({ id, name }: NodeIdentity, attribute: string, value: string): Request {
  const pair = new Element('nvpair', { id: `nodes-${id}-${attribute}`, name: attribute, value });
  const set = new Element('instance_attributes', { id: `nodes-${id}` }, [pair]);
  const input = new Element('node', { id: String(id), uname: name }, [set]);
  if (id === name) input.set('type', 'remote');
  const duplicatePaths = [
    `${attributePath(id, attribute)}[@id!='${pair.id}']`,
    attributePath(id, attribute, `[@id!='${set.id}']`),
  ];
  return {
    operation: 'transaction',
    requests: [
      ...duplicatePaths.map((xpath): Request => ({ operation: 'delete', xpath, options: { multiple: true } })),
      { operation: 'modify', section: 'nodes', input, options: { canCreate: true } },
    ],
  };
}
