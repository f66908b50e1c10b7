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

/** Whether no list of the same kind had this name and value. Ids do not count, because a rename changes them. */
export function isNewPair(pair: Element, base: Element): boolean {
  const keyOf = (each: Element): string => [each.get('value'), each.parent?.name, each.parent?.parent?.name].join('\n');
  const isSame = (each: Element): boolean => each.get('name') === pair.get('name') && keyOf(each) === keyOf(pair);
  return !base.child('configuration')?.some(isSame);
}
