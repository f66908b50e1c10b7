import { type Element, type Node, Text } from './element.js';

const isText = (node: Node): boolean => node instanceof Text && !node.cdata;

/** Removes all text except CDATA. It has no meaning in Pacemaker's documents. */
export function dropText(root: Element): Element {
  for (const { children } of root.walk()) {
    if (!children.some(isText)) continue;
    const kept = children.filter((child) => !isText(child));
    children.length = 0;
    for (const child of kept) children.push(child);
  }
  return root;
}
