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
export function ownStrings(element: Element): Element {
  const { flat, children } = element;
  element.name = ownName(element.name);
  const values: string[] = [];
  for (let i = 1; i < flat.length; i += 2) values.push(flat[i] as string);
  const copy: string[] = values.length > 0 ? JSON.parse(JSON.stringify(values)) : values;
  for (let i = 0; i < flat.length; i += 2) {
    flat[i] = ownName(flat[i] as string);
    flat[i + 1] = copy[i >> 1] as string;
  }
  for (const child of children) {
    if (child.kind === 'element') ownStrings(child);
    else child.text = JSON.parse(JSON.stringify(child.text));
  }
  return element;
}
