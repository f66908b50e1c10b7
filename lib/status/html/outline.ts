import type { Element } from '../../../cib/xml/element.js';
import type { Outline } from '../../command/outline.js';
import { tag } from './write.js';

/** A heading and a list below it, at the outermost level. */
export const section = (title: string, items: readonly Element[]): Element[] => [
  tag('h2', {}, title),
  tag('ul', {}, ...items),
];

/** A heading and a list, nested in another list. */
export const subsection = (title: string, items: readonly Element[]): Element =>
  tag('li', {}, tag('h3', {}, title), tag('ul', {}, ...items));

/** A list item of text spans, each with an optional CSS class. */
export const listItem = (...spans: readonly (readonly [text: string, mark?: string])[]): Element =>
  tag('li', {}, ...spans.map(([text, mark]) => tag('span', mark === undefined ? {} : { class: mark }, text)));

/** Lists with their headings. */
export function sectionsOf(entries: readonly Outline[]): Element[] {
  return entries.flatMap(({ text, below }) => section(title(text), listItems(below ?? [])));
}

/** List items. An entry followed by an untitled list becomes that list's heading. */
export function listItems(entries: readonly Outline[]): Element[] {
  const items: Element[] = [];
  for (let i = 0; i < entries.length; i++) {
    const { text, below, mark } = entries[i] as Outline;
    const next = entries[i + 1];
    if (text === undefined) items.push(...listItems(below ?? []));
    else if (below) items.push(subsection(title(text), listItems(below)));
    else if (next && next.text === undefined) {
      items.push(subsection(text, listItems(next.below ?? [])));
      i++;
    } else items.push(mark ? listItem([text, mark]) : tag('li', {}, text));
  }
  return items;
}

const title = (text = ''): string => text.replace(/:$/, '');
