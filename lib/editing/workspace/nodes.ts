import { configuredPrimitives, sectionEntries } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';

export const nodesOf = (cib: Element): Element[] => sectionEntries(cib, 'nodes', 'node');

/** Names of remote and guest nodes, from their connection resources. */
export const remoteNodesIn = (cib: Element): string[] =>
  configuredPrimitives(cib).flatMap(({ nodeName }) => nodeName ?? []);

/**
 * The element of a node. It is created for a remote node that has none yet.
 * @returns undefined if there is no such node
 */
export function nodeNamed(cib: Element, name: string): Element | undefined {
  const known = nodesOf(cib).find((node) => node.get('uname') === name);
  if (known || !remoteNodesIn(cib).includes(name)) return known;
  const configuration = cib.child('configuration');
  const nodes = configuration?.child('nodes') ?? configuration?.append(new Element('nodes'));
  return nodes?.append(new Element('node', { id: name, type: 'remote', uname: name }));
}

/** Names of all cluster, remote and guest nodes. */
export const nodeNamesIn = (cib: Element): string[] => [
  ...new Set([...nodesOf(cib).flatMap((node) => node.get('uname') ?? []), ...remoteNodesIn(cib)]),
];

/** Whether `nodeNamesIn` can depend on the attributes of this element. */
export const mayNameNode = (element: Element): boolean =>
  element.name === 'node' ||
  element.has('template') ||
  element.get('type')?.toLowerCase() === 'remote' ||
  element.get('name') === 'remote-node';

/** Node names are case-insensitive. */
export const spelledAsIn = (names: readonly string[], name: string): string | undefined =>
  names.includes(name) ? name : names.find((each) => each.toLowerCase() === name.toLowerCase());
