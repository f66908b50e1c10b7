import type { Element } from '../../cib/xml/element.js';
import type { Paint } from './paint.js';

/** The context for printing an element in crm syntax. */
export interface PrintOptions {
  readonly paint: Paint;
  /** Whether another element references this id, in which case it must be printed. */
  isReferredTo(id: string): boolean;
  /** How many nodes are configured. */
  readonly nodeCount: number;
}

/** Fast path: nearly every word is ASCII, which needs no Unicode classes. */
const ASCII_BARE = /^[A-Za-z0-9_.-]+$/;
const BARE = /^[\p{L}\p{N}_.-]+$/u;

export const isBare = (text: string): boolean => ASCII_BARE.test(text) || BARE.test(text);

export const quoted = (text: string): string => (isBare(text) ? text : `"${text.replaceAll('"', '\\"')}"`);

/** `name=value`, or just the name where there is no value. */
export function pair(name: string, value: string | undefined, paint: Paint): string {
  return value === undefined ? paint.name(name) : `${paint.name(name)}=${paint.value(quoted(value))}`;
}

/** A score as it is written before a colon; '' if there is none. */
export function scoreOf(element: Element): string {
  return element.get('score')?.replace('INFINITY', 'inf') || element.get('score-attribute') || '';
}

/** The `description="…"` line, or no lines if the element has no description. */
export function description(element: Element, paint: Paint): string[] {
  const text = element.get('description');
  return text ? [pair('description', text, paint)] : [];
}
