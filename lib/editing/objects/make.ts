import { agentParts } from '../../../cib/view/agent.js';
import { Element } from '../../../cib/xml/element.js';
import { type DraftObject, REFERENCE } from './configured.js';
import { GROUP, type OP_DEFAULTS, PRIMITIVE, PROPERTY, type RSC_DEFAULTS } from './kinds.js';

/** Builds configuration objects from plain values, for setup code. */

export type Values = Readonly<Record<string, string>>;

export const pairsOf = (values: Values): Element[] =>
  Object.entries(values).map(([name, value]) => new Element('nvpair', { name, value }));

export const properties = (values: Values): DraftObject => ({
  kind: PROPERTY,
  element: new Element('cluster_property_set', {}, pairsOf(values)),
});

/** Defaults of resources or operations. */
export const defaultsOf = (kind: typeof OP_DEFAULTS | typeof RSC_DEFAULTS, values: Values): DraftObject => ({
  kind,
  element: new Element('meta_attributes', {}, pairsOf(values)),
});

export interface Details {
  readonly meta?: Values;
  readonly parameters?: Values;
  readonly monitor?: { readonly interval: string; readonly timeout?: string };
}

/** @param agent `class:provider:type` or `class:type` */
export function primitive(id: string, agent: string, { meta, parameters, monitor }: Details): DraftObject {
  const [standard = '', ...rest] = agentParts(agent);
  const [type = '', provider] = rest.reverse();
  const element = new Element('primitive', { id, class: standard, ...(provider ? { provider } : {}), type });
  if (meta) element.append(new Element('meta_attributes', {}, pairsOf(meta)));
  if (parameters) element.append(new Element('instance_attributes', {}, pairsOf(parameters)));
  if (monitor) element.append(new Element('operations', {}, [new Element('op', { name: 'monitor', ...monitor })]));
  return { kind: PRIMITIVE, element };
}

/** A group of separately defined resources. */
export const group = (id: string, members: readonly string[], meta: Values): DraftObject => ({
  kind: GROUP,
  element: new Element('group', { id }, [
    ...members.map((member) => new Element(REFERENCE, { id: member })),
    new Element('meta_attributes', {}, pairsOf(meta)),
  ]),
});
