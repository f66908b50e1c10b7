import type { Element } from './element.js';
import { escapeAttribute } from './serialize.js';

/**
 * A faster `openTag` for an element in which the same attribute changes repeatedly. It caches the text around that
 * value.
 */
export class RepeatedTag {
  private name = '';
  private flat: readonly string[] = [];
  /** Index in the flat list of the value that changes. */
  private valueIndex = -1;
  private head = '';
  private tail = '';

  text(element: Element): string {
    const { flat } = element;
    const other = this.name === element.name && this.flat.length === flat.length ? this.difference(flat) : 1;
    if (other >= 0) this.rebuild(element, other % 2 === 1 && other < flat.length ? other : 1);
    const value = flat[this.valueIndex];
    return value === undefined ? this.head : this.head + escapeAttribute(value) + this.tail;
  }

  /** The index of the first difference other than the variable value; -1 if there is none. */
  private difference(flat: readonly string[]): number {
    for (let i = 0; i < flat.length; i++) if (flat[i] !== this.flat[i] && i !== this.valueIndex) return i;
    return -1;
  }

  private rebuild({ name, flat }: Element, valueIndex: number): void {
    this.name = name;
    this.flat = flat.slice();
    this.valueIndex = valueIndex;
    let head = `<${name}`;
    let tail = '';
    for (let i = 0; i < flat.length; i += 2) {
      const before = ` ${flat[i]}="`;
      const value = escapeAttribute(flat[i + 1] as string);
      if (i + 1 < valueIndex) head += `${before}${value}"`;
      else if (i + 1 === valueIndex) {
        head = head + before;
        tail = '"';
      } else tail += `${before}${value}"`;
    }
    this.head = flattened(head);
    this.tail = flattened(tail);
  }
}

/** Engines keep a concatenated string as a rope until a character is read. */
function flattened(text: string): string {
  text.charCodeAt(0);
  return text;
}
