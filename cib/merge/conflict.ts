import type { Element } from '../xml/element.js';

export type Party = 'mine' | 'theirs';

export type Versions<T> = Readonly<Record<Party | 'base', T>>;

/** A place that both sides changed, each in its own way. */
export interface Conflict extends Versions<Side> {
  /** My version of the element, or theirs if I deleted it. */
  readonly element: Element;
  /** The element, by the names and ids on the way to it. */
  readonly path: string;
  /** Id of the element, or of the nearest one around it that has one. */
  readonly id: string | undefined;
  /** The attribute; the element as a whole, or its place, if absent. */
  readonly attribute?: string;
  /** A new reference, by one side, to the element that the other side deleted. */
  readonly referrer?: Element;
}

/** What one side has there: a value, an element, the order of ids; undefined if nothing. */
export type Side = string | Element | readonly string[] | undefined;

export function nearestId(element: Element): string | undefined {
  for (let at: Element | null = element; at; at = at.parent) {
    const id = at.get('id');
    if (id !== undefined) return id;
  }
  return undefined;
}
