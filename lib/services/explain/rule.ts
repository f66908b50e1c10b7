/** The node attributes behind a location rule. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Element } from '../../../cib/xml/element.js';
import { constraintOf, type Edit, setNodeAttribute } from './edit.js';

function partsOf({ cib }: Cluster, id: string): Element[] {
  const rule = [...(constraintOf(cib, id)?.walk() ?? [])].find((each) => each.name === 'rule' && each.id === id);
  return [...(rule?.walk() ?? [])];
}

/** Omits `#uname`, since the output already names the node. */
export const attributeOf = (part: Element): string | undefined =>
  [part.get('attribute'), part.get('score-attribute')].find((name) => name !== undefined && name !== '#uname');

/** For example ` (mounted ne yes; here mounted=no)`. Empty unless the ID is that of a rule on node attributes. */
export function ruleFacts(cluster: Cluster, id: string, { attributes }: Node): string {
  const parts = partsOf(cluster, id);
  const names = new Set(parts.flatMap((part) => attributeOf(part) ?? []));
  if (!parts[0] || names.size === 0) return '';
  const values = [...names].map((name) =>
    attributes.has(name) ? `${name}=${attributes.get(name)}` : `${name} is not set`,
  );
  return ` (${conditionText(parts[0])}; here ${values.join(', ')})`;
}

/** The condition of a rule, much as in crm syntax. */
export function conditionText(part: Element): string {
  const words = (...names: string[]): string => names.flatMap((name) => part.get(name) ?? []).join(' ');
  const inner = part
    .elements()
    .map((each) => (each.name === 'rule' ? `(${conditionText(each)})` : conditionText(each)));
  if (part.name === 'rule') return part.get('id-ref') ?? inner.join(` ${part.get('boolean-op') ?? 'and'} `);
  if (part.name === 'expression')
    return part.has('value') ? words('attribute', 'operation', 'value') : words('operation', 'attribute');
  if (part.name === 'date_expression') return ['date', words('operation', 'start', 'end'), ...inner].join(' ');
  return part
    .attributes()
    .flatMap(([name, value]) => (name === 'id' ? [] : `${name}=${value}`))
    .join(' ');
}

/** Edits that try attribute values with which a rule might no longer ban the node. */
export function* attributeEdits(cluster: Cluster, id: string, node: string): IterableIterator<Edit> {
  for (const part of partsOf(cluster, id).toSorted((a, b) => Number(b.has('value')) - Number(a.has('value')))) {
    const name = part.get('attribute');
    const value = part.get('value') ?? '1';
    // Built-in attributes cannot be set, and other characters would need quotes in the suggested command.
    if (name === undefined || !/^[\w.-]+$/.test(name + value)) continue;
    const values = /^\d+$/.test(value) ? [0, 1, -1].map((step) => String(Number(value) + step)) : [value];
    for (const each of values) yield setNodeAttribute(cluster.cib, node, name, each);
  }
}
