/** The agents that maintain a node attribute. */
import { parameters } from './meta.js';
import type { Node } from './model/node.js';
import { printableId } from './model/relations.js';
import type { Primitive } from './model/resource.js';

/** The attribute that a primitive maintains on a node, if any. */
export function attributeOf(primitive: Primitive, node?: Node): string | undefined {
  const { provider, type } = primitive.agent;
  if (provider !== 'pacemaker' || (type !== 'ping' && type !== 'attribute')) return undefined;
  return parameters(primitive, node).get('name') || (type === 'ping' ? 'pingd' : `opa-${printableId(primitive)}`);
}

export interface AttributeAgent {
  readonly primitive: Primitive;
  /** The hosts or the interface that it tests. */
  readonly target: string | undefined;
}

/** The primitive that sets an attribute. Predictions do not simulate `ethmonitor`. */
export function agentSetting(primitives: readonly Primitive[], name: string, node?: Node): AttributeAgent | undefined {
  for (const primitive of primitives) {
    if (attributeOf(primitive, node) === name)
      return { primitive, target: parameters(primitive, node).get('host_list') };
    const values = primitive.agent.type === 'ethmonitor' ? parameters(primitive, node) : undefined;
    const device = values?.get('interface');
    if (device && name === (values?.get('name') || `ethmonitor-${device}`))
      return { primitive, target: `the network of ${device}` };
  }
  return undefined;
}
