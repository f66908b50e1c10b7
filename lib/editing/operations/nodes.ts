/** Standby, the end of maintenance mode, and the removal of nodes. */
import { isTrue } from '../../../cib/options/boolean.js';
import {
  type Change,
  mayBe,
  overridesOf,
  plainPairs,
  settingsOf,
  transientAttributes,
} from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { dryRunning } from '../../clients/cib/forced.js';
import { changeCib, deleteNode, withoutNode, writeEdits } from '../workspace/change.js';
import { setAttribute } from '../workspace/meta.js';
import { nodeNamed } from '../workspace/nodes.js';
import type { Operation, OperationEdits, Remark } from './operation.js';
import { type AttributeManager, stateOf, transientOf } from './transient.js';

const KIND = 'instance_attributes';

const idsIn = (cib: Element): Set<string> => new Set([...cib.walk()].flatMap(({ id }) => id ?? []));

const standbyPairs = (owner: Element | undefined): Element[] => (owner ? plainPairs(owner, KIND, 'standby') : []);

const mayBePermanentlyOn = (node: Element): boolean => mayBe(settingsOf(node, KIND).get('standby'), isTrue);

function transientStandby(cib: Element, node: Element): string | undefined {
  const state = stateOf(cib, node.id);
  return state && transientAttributes(state).usual('standby');
}

/** `reboot` and `forever` are the lifetimes of a standby. */
type Standby = 'off' | 'reboot' | 'forever';

function editStandby(cib: Element, node: Element, wanted: Standby, ids: Set<string>): void {
  const { id = '' } = node;
  const transient = stateOf(cib, id)?.child('transient_attributes');
  const assign = (owner: Element, value: string): void =>
    setAttribute(owner, KIND, ['standby', value], ids, `${owner === node ? 'nodes' : 'status'}-${id}`);
  if (wanted === 'forever') assign(node, 'on');
  if (wanted === 'off') {
    for (const owner of [node, transient])
      if (owner && settingsOf(owner, KIND).usual('standby') !== undefined) assign(owner, 'off');
  }
  if (wanted !== 'reboot') {
    // A transient `off` would override a later permanent standby. It is only needed against a rule.
    if (wanted === 'forever' || !mayBePermanentlyOn(node)) for (const pair of standbyPairs(transient)) pair.remove();
    return;
  }
  // A permanent `off` does no harm, and its removal would need quorum.
  if (mayBePermanentlyOn(node)) for (const pair of standbyPairs(node)) pair.remove();
  assign(transientOf(cib, id, node.get('uname') ?? ''), 'on');
}

export function setStandby(
  base: Element,
  names: readonly string[],
  wanted: Standby,
  manager: AttributeManager,
  remarks: Remark[],
): OperationEdits {
  const cib = base.clone();
  const ids = idsIn(cib);
  const updates = [...new Set(names)].flatMap((node) => {
    const owner = nodeNamed(cib, node);
    if (!owner) return [];
    const before = transientStandby(cib, owner);
    editStandby(cib, owner, wanted, ids);
    const value = transientStandby(cib, owner);
    const setting = { owner, kind: KIND, name: 'standby', value: String(wanted !== 'off') };
    for (const text of value === undefined ? overridesOf(setting) : []) remarks.push({ code: 'overridden', text });
    // A standby that becomes permanent must last until the CIB has that.
    const isEarly = wanted === 'off' || !isTrue(before) || value !== undefined;
    return before === value ? [] : { name: 'standby', node, value, isEarly };
  });
  const update = async (some: typeof updates): Promise<void> => {
    // Without an attribute manager, the CIB is all there is.
    const attributes = some.length > 0 ? await manager?.().catch(() => undefined) : undefined;
    await attributes?.update(some.map(({ isEarly: _, ...each }) => each)).finally(() => attributes.close());
  };
  if (updates.length === 0) return { cib };
  return {
    cib,
    // The attribute manager writes its values back when a command changes the status, so it gets the new ones first,
    // once a dry run has passed. On Pacemaker, a dry run does not check ACLs.
    async send(client) {
      const early = !manager || (await client.installedScheduler?.()) ? [] : updates.filter(({ isEarly }) => isEarly);
      if (early.length > 0) await writeEdits(dryRunning(client), { base, cib });
      await update(early);
      await changeCib(client, (current) => {
        const used = idsIn(current);
        for (const name of new Set(names)) editStandby(current, nodeNamed(current, name) as Element, wanted, used);
      });
      await update(updates.filter((each) => !early.includes(each)));
    },
  };
}

/** @param warningsOf what overrides a setting, also in the status */
export async function endMaintenance(
  base: Element,
  names: readonly string[],
  warningsOf: (change: Change) => Promise<string[]>,
  remarks: Remark[],
): Promise<OperationEdits> {
  const cib = base.clone();
  const ids = idsIn(cib);
  for (const owner of names.flatMap((name) => nodeNamed(cib, name) ?? [])) {
    setAttribute(owner, KIND, ['maintenance', 'false'], ids, `nodes-${owner.id}`);
    for (const text of await warningsOf({ owner, kind: KIND, name: 'maintenance', value: 'false' }))
      remarks.push({ code: 'overridden', text });
  }
  return { cib };
}

/** @param purge makes the daemons forget the node, which can change the CIB too */
export const removeNode =
  (name: string, purge: () => Promise<void>): Operation =>
  (base) => ({
    cib: withoutNode(base.clone(), name),
    async send(client) {
      await purge();
      await deleteNode(client, name);
    },
  });
