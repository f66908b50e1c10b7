import { Element } from '../../../cib/xml/element.js';

export const nodesOf = (cib: Element): Element[] => [
  ...(cib.child('configuration')?.child('nodes')?.elements('node') ?? []),
];

/** Names of remote and guest nodes, from their connection resources. */
export function remoteNodesIn(cib: Element): string[] {
  const resources = cib.child('configuration')?.child('resources');
  const templates = new Map(resources?.elements('template').map((template) => [template.id, template]));
  return [...(resources?.walk() ?? [])].flatMap((element) => {
    if (element.name === 'nvpair' && element.get('name') === 'remote-node') return element.get('value') ?? [];
    if (element.name !== 'primitive') return [];
    const agent = templates.get(element.get('template')) ?? element;
    return agent.get('type') === 'remote' && agent.get('provider') === 'pacemaker' ? (element.id ?? []) : [];
  });
}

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

/** Node names are case-insensitive. */
export const spelledAsIn = (names: readonly string[], name: string): string | undefined =>
  names.includes(name) ? name : names.find((each) => each.toLowerCase() === name.toLowerCase());
