import type { Element, Node } from '../../cib/xml/element.js';

/** A key that identifies a child among its siblings, in all versions of the parent. */
function keyOf(node: Node, seen: Map<string, number>): string {
  const base = baseKey(node);
  // Siblings with the same name and no id are distinguished by position.
  const count = seen.get(base) ?? 0;
  seen.set(base, count + 1);
  return count === 0 ? base : `${count} ${base}`;
}

function baseKey(node: Node): string {
  if (node.kind !== 'element') return `#${node.kind} ${node.text}`;
  const id = node.get('id') ?? node.get('id-ref');
  return id === undefined ? node.name : `${node.name} @${id}`;
}

/** Children by key, in their order. */
export function childrenOf(element: Element | undefined): Map<string, Node> {
  const children = new Map<string, Node>();
  const seen = new Map<string, number>();
  for (const node of element?.children ?? []) children.set(keyOf(node, seen), node);
  return children;
}

export const sameOrder = <T>(a: readonly T[], b: readonly T[]): boolean =>
  a.length === b.length && a.every((key, i) => key === b[i]);
