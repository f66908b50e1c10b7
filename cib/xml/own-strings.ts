import type { Element } from './element.js';

/**
 * Copy the strings of a parsed tree. They are slices of the parsed text, so a single value that is kept would keep all
 * of that text in memory: a whole CIB for each replacement that changed one attribute.
 */
export function ownStrings(element: Element): Element {
  const { flat, children } = element;
  const copy: string[] = JSON.parse(JSON.stringify(flat.concat(element.name)));
  element.name = copy[flat.length] as string;
  for (let i = 0; i < flat.length; i++) flat[i] = copy[i] as string;
  for (const child of children) {
    if (child.kind === 'element') ownStrings(child);
    else child.text = JSON.parse(JSON.stringify(child.text));
  }
  return element;
}
