import { ownId, type Renamer, rewritten } from '../references/names.js';
import type { Node } from '../xml/element.js';
import { canonicalValue } from './equivalence.js';
import type { Reader } from './table.js';

/**
 * @param keyOf maps a name in this version to a key that is the same in all versions
 * @param ignoresSpelling read `on` as `true`, and so on
 */
export function readerOf(keyOf: Renamer, ignoresSpelling = false): Reader {
  const reader: Reader = {
    target: (id) => keyOf(id, 'reference'),
    meaning: (node) => meaningOf(node, reader),
    value(element, attribute) {
      const value = ignoresSpelling ? canonicalValue(element, attribute) : element.get(attribute);
      return value && rewritten(element, attribute, value, keyOf);
    },
  };
  return reader;
}

/** The separators are characters that XML does not allow, so no value can imitate them. */
function meaningOf(node: Node, reader: Reader): string {
  if (node.kind !== 'element') return `#${node.kind}\0${node.text}`;
  let text = node.name;
  for (const name of node.attributeNames().sort()) {
    if (name === 'id' && ownId(node) !== undefined) continue;
    const value = reader.value(node, name);
    if (value !== undefined) text += `\0${name}=${value}`;
  }
  for (const child of node.children) text += `\u0001${meaningOf(child, reader)}\u0002`;
  return text;
}
