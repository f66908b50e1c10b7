/** The comparisons of section 3.4 of XPath 1.0. A comparison with nodes holds if it holds for any of them. */
import type { Tree } from './tree.js';
import { booleanOf, NodeSet, numberOf, type Value } from './values.js';

export type Comparison = '=' | '!=' | '<' | '<=' | '>' | '>=';

export function compare(tree: Tree, operator: Comparison, left: Value, right: Value): boolean {
  if (operator === '=' || operator === '!=') return compareEquality(tree, operator === '=', left, right);
  const [lower, upper] = operator.startsWith('<') ? [left, right] : [right, left];
  const low = boundOf(tree, lower, upper, 'min');
  const high = boundOf(tree, upper, lower, 'max');
  return operator.endsWith('=') ? low <= high : low < high;
}

/** The number of a value that is the most likely to satisfy an inequality. */
function boundOf(tree: Tree, value: Value, other: Value, end: 'min' | 'max'): number {
  if (!(value instanceof NodeSet)) return numberOf(tree, value);
  return typeof other === 'boolean' ? Number(booleanOf(value)) : value.numbers(tree)[end];
}

function compareEquality(tree: Tree, equal: boolean, left: Value, right: Value): boolean {
  if (typeof left === 'boolean' || typeof right === 'boolean') return (booleanOf(left) === booleanOf(right)) === equal;
  if (left instanceof NodeSet) return compareNodes(tree, equal, left, right);
  if (right instanceof NodeSet) return compareNodes(tree, equal, right, left);
  if (typeof left === 'string' && typeof right === 'string') return (tree.read(left) === right) === equal;
  return (numberOf(tree, left) === numberOf(tree, right)) === equal;
}

function compareNodes(tree: Tree, equal: boolean, set: NodeSet, other: NodeSet | string | number): boolean {
  if (set.nodes.length === 0) return false;
  if (typeof other === 'string') return compareText(tree, equal, set, other);
  if (typeof other === 'number') return Number.isNaN(other) ? !equal : holds(equal, set.numbers(tree).all, other);
  // Look up the smaller set's values in the larger one.
  const [smaller, larger] = set.nodes.length < other.nodes.length ? [set, other] : [other, set];
  return smaller.nodes.some((node) => compareText(tree, equal, larger, tree.textOf(node)));
}

function compareText(tree: Tree, equal: boolean, set: NodeSet, text: string): boolean {
  if (set.nodes.length === 1) return (tree.textOf(set.nodes[0] as number) === text) === equal;
  return holds(equal, set.texts(tree), tree.read(text));
}

/** Whether any of the values is equal to this one, or differs from it. */
const holds = <T>(equal: boolean, values: ReadonlySet<T>, value: T): boolean =>
  equal ? values.has(value) : values.size > 1 || !values.has(value);
