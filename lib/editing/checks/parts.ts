import { MEMBERS } from '../../../cib/document/elements.js';
import type { Element } from '../../../cib/xml/element.js';

/** The elements of one name in an object, without those of its members. */
export function partsNamed(object: Element, name: string, found: Element[] = []): Element[] {
  for (const child of object.children) {
    if (child.kind !== 'element' || MEMBERS.has(child.name)) continue;
    if (child.name === name) found.push(child);
    partsNamed(child, name, found);
  }
  return found;
}
