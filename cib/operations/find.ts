import { type Cib, isWithin } from '../document/cib.js';
import type { Element } from '../xml/element.js';

/** The first element at or below `top` with this name and id. An undefined id matches only elements without one. */
export function findSame(cib: Cib, top: Element, name: string, id: string | undefined): Element | undefined {
  if (top.name === name && top.id === id) return top;
  if (id !== undefined) return cib.firstById(id, (element) => element.name === name && isWithin(element, top));
  return first(cib, top, (element) => element !== top && element.name === name && element.id === undefined);
}

/** First element below `top` of that name and, if one is given, that id. */
export function findBelow(cib: Cib, top: Element, name: string, id: string | undefined): Element | undefined {
  if (id === undefined) return first(cib, top, (element) => element !== top && element.name === name);
  return cib.byId(id).find((element) => element.name === name && element !== top && isWithin(element, top));
}

/**
 * The first element below `top` that has the name and all attributes of `search`.
 * @param canRead an unreadable element can match only by its id
 */
export function findLike(
  cib: Cib,
  top: Element,
  search: Element,
  isEqual: (wanted: string, found: string | undefined) => boolean,
  canRead: (element: Element) => boolean = () => true,
): Element | undefined {
  const attributes = search.attributes();
  const testsAttributes = attributes.some(([name]) => name !== 'id');
  const matches = (element: Element): boolean => {
    if (element === top || element.name !== search.name || (testsAttributes && !canRead(element))) return false;
    for (const [name, value] of attributes) {
      if (!isEqual(value, element.get(name))) return false;
    }
    return true;
  };
  if (search.id === undefined) return first(cib, top, matches);
  return cib.byFoldedId(search.id).find((element) => matches(element) && isWithin(element, top));
}

function first(cib: Cib, top: Element, matches: (element: Element) => boolean): Element | undefined {
  for (const element of top.walk()) {
    cib.chargeVisits(1 + element.flat.length / 2);
    if (matches(element)) return element;
  }
  return undefined;
}
