/** The node attributes behind a location rule. */

import { agentSetting } from '../../../cib/cluster/attribute-agents.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';

/** The constraint with this ID, or the one that contains a rule or set with it. */
export const constraintOf = (cib: Element, id: string): Element | undefined =>
  sectionEntries(cib, 'constraints').find((constraint) => constraint.some((each) => each.id === id));

/** A location rule and all within it. */
export function partsOf({ cib }: Cluster, id: string): Element[] {
  const rule = [...(constraintOf(cib, id)?.walk() ?? [])].find((each) => each.name === 'rule' && each.id === id);
  return [...(rule?.walk() ?? [])];
}

/** Omits `#uname`, since the output already names the node. */
export const attributeOf = (part: Element): string | undefined =>
  [part.get('attribute'), part.get('score-attribute')].find((name) => name !== undefined && name !== '#uname');

/** The resources whose agents set the attributes of a location rule. */
export const agentsOfRule = (cluster: Cluster, id: string): Primitive[] =>
  partsOf(cluster, id)
    .flatMap((part) => attributeOf(part) ?? [])
    .flatMap((name) => agentSetting(primitivesOf(cluster), name)?.primitive ?? []);

/** For example ` (mounted ne yes; here mounted=no)`. Empty unless the ID is that of a rule on node attributes. */
export function ruleFacts(cluster: Cluster, id: string, node: Node): string {
  const parts = partsOf(cluster, id);
  const names = new Set(parts.flatMap((part) => attributeOf(part) ?? []));
  if (!parts[0] || names.size === 0) return '';
  const values = [...names].map((name) => {
    const value = node.attributes.get(name);
    const agent = agentSetting(primitivesOf(cluster), name, node);
    const origin = agent ? ` by ${agent.primitive.xml.id}${agent.target ? `, which tests ${agent.target}` : ''}` : '';
    return value === undefined ? `${name} is not set${origin}` : `${name}=${value}${origin && `, set${origin}`}`;
  });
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
