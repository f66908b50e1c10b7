import { ownId, referenceAttributes } from '../references/targets.js';
import type { Element, Node } from '../xml/element.js';
import type { Reader } from './table.js';

/** @param keyOf gives the key of the object that has an id in this version, if it is an object's */
export function readerOf(keyOf: (id: string) => string | undefined): Reader {
  const reader: Reader = { target: (id) => keyOf(id) ?? id, meaning: (node) => meaningOf(node, reader) };
  return reader;
}

/** An attribute's value, with references resolved. */
export function attributeMeaning(element: Element, name: string, reader: Reader): string | undefined {
  const value = element.get(name);
  if (value === undefined || !referenceAttributes(element).includes(name)) return value;
  return value
    .split(',')
    .map((id) => reader.target(id))
    .join(',');
}

/** The separators are characters that XML does not allow, so no value can imitate them. */
function meaningOf(node: Node, reader: Reader): string {
  if (node.kind !== 'element') return `#${node.kind}\0${node.text}`;
  let text = node.name;
  for (const name of node.attributeNames().sort()) {
    if (name === 'id' && ownId(node) !== undefined) continue;
    const value = attributeMeaning(node, name, reader);
    if (value !== undefined) text += `\0${name}=${value}`;
  }
  for (const child of node.children) text += `\u0001${meaningOf(child, reader)}\u0002`;
  return text;
}
