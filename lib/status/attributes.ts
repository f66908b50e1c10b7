import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { int } from '../../cib/number/int.js';
import { includesNode, type Names } from './view.js';

/** Attributes that are internal or shown elsewhere. */
const HIDDEN = /^(?:fail-count|last-failure|shutdown|terminate|standby|#)/;

export interface ShownAttribute {
  readonly name: string;
  readonly value: string;
  /** For a ping resource's attribute, the value when all hosts are reachable. */
  readonly expected: number | undefined;
}

/** A node's visible attributes, sorted by name. */
export function shownAttributes(node: Node): ShownAttribute[] {
  return [...node.attributes]
    .filter(([name]) => !HIDDEN.test(name))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => ({ name, value, expected: expectedScore(node, node.running, name) }));
}

/** The selected online nodes that have attributes to show. */
export const attributesByNode = ({ nodes }: Cluster, only: Names): { node: Node; attributes: ShownAttribute[] }[] =>
  nodes
    .filter((node) => node.online && includesNode(only, node))
    .map((node) => ({ node, attributes: shownAttributes(node) }))
    .filter(({ attributes }) => attributes.length > 0);

function expectedScore(node: Node, resources: readonly Resource[], attribute: string): number | undefined {
  for (const resource of resources) {
    const inside = expectedScore(node, resource.children, attribute);
    if (inside !== undefined) return inside;
    if (!/^pingd?$/i.test(resource.meta.get('type') ?? '')) continue;
    const values = parameters(resource, node);
    if ((values.get('name') ?? 'pingd').toLowerCase() !== attribute.toLowerCase()) continue;
    const hosts = values.get('host_list')?.split(' ').length ?? 0;
    return hosts * int(values.get('multiplier'), 1);
  }
  return undefined;
}

/** The warning for a ping attribute; '' for full connectivity or any other attribute. */
export function connectivityText({ value, expected }: ShownAttribute): string {
  if (expected === undefined) return '';
  const score = int(value, -1);
  if (score <= 0) return 'Connectivity is lost';
  return score < expected ? `Connectivity is degraded (Expected=${expected})` : '';
}
