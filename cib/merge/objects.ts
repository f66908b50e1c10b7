import type { Element } from '../xml/element.js';
import { labelOf, nameOf, ruleOf } from './table.js';

export const isObject = (element: Element): boolean => ruleOf(element).namespace !== undefined;

/** Resources that hold other resources. */
export const isContainer = (element: Element): boolean => ruleOf(element).members?.names.includes('primitive') === true;

/** The objects of a configuration in document order. */
export function objectsIn(root: Element, found: Element[] = []): Element[] {
  for (const child of root.children) {
    if (child.kind !== 'element') continue;
    if (isObject(child)) found.push(child);
    if (isContainer(child) || (!isObject(root) && !isObject(child) && ruleOf(child).unit === 'holder')) {
      objectsIn(child, found);
    }
  }
  return found;
}

export const objectKeyOf = (object: Element): string => `${labelOf(object)} ${nameOf(object)}`;
