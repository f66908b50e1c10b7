import { ATTRIBUTE_SETS } from '../../cib/document/elements.js';
import { mergeOrder } from '../../cib/merge/order.js';
import type { Element, Node } from '../../cib/xml/element.js';
import { areCompeting, defaultAttributesOf } from '../../lib/editing/objects.js';
import { childrenOf, sameOrder } from './children.js';

/** Elements in which the order of the members has a meaning. */
const ORDERED: ReadonlySet<string> = new Set([
  'group',
  'resource_set',
  'rsc_order',
  'rsc_colocation',
  'fencing-topology',
  'recipient',
]);

/**
 * Revert cosmetic changes in a new version of a tree: insignificant reordering of attributes, children and comments,
 * and the omission of explicit defaults.
 */
export function revertCosmeticChanges(before: Element, after: Element): void {
  const defaults = defaultAttributesOf(after) ?? [];
  for (const [name, value] of defaults) if (before.get(name) === value && !after.has(name)) after.set(name, value);
  const names = inFormerOrder(before.attributeNames(), after.attributeNames());
  const values = names.flatMap((name) => [name, after.get(name) as string]);
  after.flat.splice(0, after.flat.length, ...values);
  const old = childrenOf(before);
  const current = childrenOf(after);
  for (const [key, node] of current) {
    const was = old.get(key);
    if (node.kind === 'element' && was?.kind === 'element') revertCosmeticChanges(was, node);
  }
  const order = inFormerOrder([...old.keys()], [...current.keys()]).map((key) => current.get(key) as Node);
  if (order.every((node, at) => node === after.children[at]) || changesPrecedence(after, order)) return;
  if (ORDERED.has(after.name) && !sameOrder(membersAmong(order), membersAmong(after.children))) return;
  after.children.splice(0, after.children.length, ...order);
}

const inFormerOrder = (former: readonly string[], keys: readonly string[]): string[] =>
  mergeOrder({ base: former, mine: former, theirs: keys }, new Set(keys), 'mine');

function changesPrecedence(parent: Element, order: readonly Node[]): boolean {
  return [...ATTRIBUTE_SETS, 'cluster_property_set'].some((name) => {
    const sets = parent.elements(name);
    const reordered = order.filter((node) => node.kind === 'element' && node.name === name);
    return reordered.some((set, at) => set !== sets[at]) && areCompeting(sets);
  });
}

const membersAmong = (nodes: readonly Node[]): Node[] =>
  nodes.filter((node) => node.kind === 'element' && !ATTRIBUTE_SETS.has(node.name));
