import { Element } from '../../../cib/xml/element.js';

type Value = string | number | boolean | undefined;

/** An element with the attributes that have a value. */
export function element(
  name: string,
  attributes: Readonly<Record<string, Value>>,
  children: readonly Element[] = [],
): Element {
  const result = new Element(name);
  for (const [key, value] of Object.entries(attributes)) if (value !== undefined) result.set(key, String(value));
  for (const child of children) result.append(child);
  return result;
}

/** Wraps elements in a parent, which is omitted if it would be empty. */
export const around = (name: string, children: readonly Element[]): Element[] =>
  children.length > 0 ? [element(name, {}, children)] : [];
