import type { Element } from './element.js';

/** A CIB uses about 200 names; the limits keep other input from filling the table. */
const MAX_NAMES = 1000;
const MAX_NAME_LENGTH = 64;

const names = new Map<string, string>();

/** An interned copy: it does not keep a parsed text in memory, and compares with a literal by its address. */
export function ownName(name: string): string {
  let own = names.get(name);
  if (own !== undefined) return own;
  own = Object.keys({ [name]: 0 })[0] as string;
  if (names.size >= MAX_NAMES) names.clear();
  if (own.length <= MAX_NAME_LENGTH) names.set(own, own);
  return own;
}

/**
 * Copy the strings of a parsed tree. They are slices of the parsed text, so a single value that is kept would keep all
 * of that text in memory: a whole CIB for each replacement that changed one attribute.
 */
export function ownStrings(root: Element): Element {
  copyStrings(root, new Map());
  return root;
}

/** @param previous the attributes of the last element of each name; the next such element usually shares most values */
function copyStrings(element: Element, previous: Map<string, readonly string[]>): void {
  const { flat, children } = element;
  element.name = ownName(element.name);
  const previousFlat = previous.get(element.name) ?? [];
  const indexesToCopy: number[] = [];
  for (let i = 0; i < flat.length; i++) {
    if (flat[i] === previousFlat[i]) flat[i] = previousFlat[i] as string;
    else if (i % 2 === 0) flat[i] = ownName(flat[i] as string);
    else indexesToCopy.push(i);
  }
  if (indexesToCopy.length > 0) {
    const copies: string[] = JSON.parse(JSON.stringify(indexesToCopy.map((index) => flat[index])));
    for (let i = 0; i < indexesToCopy.length; i++) flat[indexesToCopy[i] as number] = copies[i] as string;
  }
  previous.set(element.name, flat);
  for (const child of children) {
    if (child.kind === 'element') copyStrings(child, previous);
    else child.text = JSON.parse(JSON.stringify(child.text));
  }
}
