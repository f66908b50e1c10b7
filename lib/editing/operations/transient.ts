/** Changes transient node attributes, which on a running cluster belong to the attribute manager. */
import { applyScoreUpdate } from '../../../cib/operations/modify.js';
import { ignoreCibError, ignoreCode } from '../../../cib/result/error.js';
import { plainPairs, transientAttributes } from '../../../cib/view/view.js';
import { unusedId } from '../../../cib/view/write.js';
import { Element } from '../../../cib/xml/element.js';
import { sanitizeId } from '../../../cib/xml/name.js';
import type { Attributes, AttributeUpdate } from '../../clients/attributes/attributes.js';
import type { Daemons } from '../../command/daemons.js';
import { writeEdits } from '../workspace/change.js';
import type { OperationEdits, Remark } from './operation.js';

/** Undefined for a copy of the CIB. */
export type AttributeManager = Daemons['attributes'] | undefined;

interface TransientNode {
  readonly id: string;
  readonly name: string;
  readonly remote: boolean;
}

export const stateOf = (cib: Element, id: string | undefined): Element | undefined =>
  cib.child('status')?.child('node_state', id);

/** The element that holds the transient attributes of a node. It is created if it is missing. */
export function transientOf(cib: Element, id: string, uname: string): Element {
  const status = cib.child('status') ?? cib.append(new Element('status'));
  const state = stateOf(cib, id) ?? status.append(new Element('node_state', { id, uname }));
  return state.child('transient_attributes') ?? state.append(new Element('transient_attributes', { id }));
}

/** @param values undefined deletes an attribute */
export function setTransient(
  base: Element,
  node: TransientNode,
  values: ReadonlyMap<string, string | undefined>,
  manager: AttributeManager,
  remarks: Remark[],
): OperationEdits {
  const cib = base.clone();
  for (const [name, value] of values) {
    const owner = stateOf(cib, node.id)?.child('transient_attributes');
    const pairs = owner ? plainPairs(owner, 'instance_attributes', name) : [];
    if (value !== undefined && pairs.length === 0) pairs.push(newPair(transientOf(cib, node.id, node.name), name));
    for (const pair of pairs) {
      if (value !== undefined) pair.set('value', applyScoreUpdate(pair, 'value', value));
      else pair.remove();
      if (value === undefined && !manager)
        remarks.push({ code: 'done', text: `Deleted status attribute: id=${pair.id} name=${name}` });
    }
  }
  if (!manager) return { cib };
  const updates = [...values].map(([name, value]) => ({ name, value, node: node.name, remote: node.remote }));
  return {
    cib,
    async send(client) {
      const attributes = await manager().catch(ignoreCode('ENOTCONN'));
      if (!attributes) return writeEdits(client, { base, cib });
      try {
        const state = stateOf(base, node.id);
        const stored = (name: string): string | undefined => state && transientAttributes(state).usual(name);
        const isChange = await hasNewValue(attributes, updates, stored);
        await attributes.update(updates);
        return isChange;
      } finally {
        attributes.close();
      }
    },
  };
}

function newPair(owner: Element, name: string): Element {
  const id = `status-${owner.id}`;
  const set = owner.child('instance_attributes', id) ?? owner.append(new Element('instance_attributes', { id }));
  return set.append(new Element('nvpair', { id: unusedId([set], sanitizeId(`${id}-${name}`)), name }));
}

/** The CIB lags behind the attribute manager, but Pacemaker's cannot be queried. */
async function hasNewValue(
  attributes: Attributes,
  updates: readonly AttributeUpdate[],
  stored: (name: string) => string | undefined,
): Promise<boolean> {
  for (const { name, node, value = '' } of updates) {
    const known = await attributes.query(name, node).catch(ignoreCibError);
    // The attribute manager reports a deleted attribute as empty.
    if (((known ? known[0]?.value : stored(name)) ?? '') !== value) return true;
  }
  return false;
}
