import type { Element } from '../../cib/xml/element.js';

/**
 * Convert elements to JSON data: one array for each element name, with attributes, text and children. If the names are
 * interleaved, `order` lists them in document order, separated by spaces.
 */
export function asData(elements: readonly Element[]): Record<string, unknown> {
  const data: Record<string, unknown[]> = {};
  for (const element of elements) {
    const text = textIn(element);
    const entry = {
      ...Object.fromEntries(element.attributes()),
      ...(text !== '' && { text }),
      ...asData(element.elements()),
    };
    const list = data[element.name] ?? [];
    list.push(entry);
    data[element.name] = list;
  }
  const names = elements.map(({ name }) => name);
  return areInterleaved(names) ? { ...data, order: names.join(' ') } : data;
}

const textIn = ({ children }: Element): string =>
  children.map((child) => (child.kind === 'text' ? child.text : '')).join('');

const areInterleaved = (names: readonly string[]): boolean =>
  names.some((name, at) => at > 0 && names[at - 1] !== name && names.indexOf(name) < at);
