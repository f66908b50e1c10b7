/** Reads and rewrites the names in an element, by the places in `table.ts`. */
import { groupBy } from '../order/lists.js';
import { posixPattern } from '../posix/pattern.js';
import type { Element } from '../xml/element.js';
import { type NameKind, PATTERNS, PLACES, type Place, REFERENCE_ELEMENTS } from './table.js';

/** Maps a name to its replacement, or to itself. */
export type Renamer = (name: string, kind: NameKind) => string;

const NONE: readonly never[] = [];

function byElement(places: readonly Place[]): (element: Element) => readonly Place[] {
  const index = groupBy(places, ({ element }) => element);
  return ({ name }) => index.get(name) ?? NONE;
}

const placesOf = byElement(PLACES);
const referencePlacesOf = byElement(PLACES.filter(({ kind }) => kind === 'reference'));
const MENTIONS = PLACES.filter(({ kind }) => kind !== 'reference');
const mentionPlacesOf = byElement(MENTIONS);
const possiblePlacesOf = byElement(MENTIONS.map(({ whenUsed: _, ...place }) => place));

const applies = ({ when, whenUsed }: Place, element: Element): boolean =>
  when?.(element) !== false && whenUsed?.(element) !== false;

function read(element: Element, place: Place): readonly string[] {
  const { attribute, names } = place;
  const value = element.get(attribute);
  if (!value || !applies(place, element)) return NONE;
  return names ? (value.match(names) ?? NONE) : [value];
}

export const namesOf = (element: Element, kind: NameKind): string[] =>
  placesOf(element).flatMap((place) => (place.kind === kind ? read(element, place) : NONE));

/** The attributes by which an element can refer to others. */
export const referenceAttributes = (element: Element): string[] =>
  referencePlacesOf(element).map(({ attribute }) => attribute);

/** The ids that an element refers to. Unlike the schema's IDREFs, this includes the devices of a fencing level. */
export function targetsOf(element: Element): string[] {
  const targets: string[] = [];
  for (const place of referencePlacesOf(element)) targets.push(...read(element, place));
  return targets;
}

/** The key under which `mentionsOf` lists the elements with a pattern. It is not a valid id. */
export const ANY_RESOURCE = '*';

/** The names in an element's free text, as keys for an index. A node's is also listed in lower case. */
export const mentionsOf = (element: Element): string[] => keysIn(element, mentionPlacesOf(element));

/** The same for an index that outlives edits of other objects, which can make a text a name. */
export const possibleMentionsOf = (element: Element): string[] => keysIn(element, possiblePlacesOf(element));

function keysIn(element: Element, places: readonly Place[]): string[] {
  const keys = element.name === 'rsc_location' && element.has('rsc-pattern') ? [ANY_RESOURCE] : [];
  for (const place of places) {
    for (const name of read(element, place)) keys.push(name, ...(place.kind === 'node' ? [name.toLowerCase()] : NONE));
  }
  return keys;
}

/** The node that a move or ban applies to. With a lifetime, it is in a rule. */
export const nodeOfLocation = (location: Element): string | undefined =>
  [...location.walk()].flatMap((part) => namesOf(part, 'node'))[0];

/** The id by which other elements can refer to this one. */
export const ownId = (element: Element): string | undefined =>
  REFERENCE_ELEMENTS.has(element.name) ? undefined : element.id;

/** A value of an element's attribute, with each name in it replaced. */
export function rewritten(element: Element, attribute: string, value: string, rename: Renamer): string {
  let result = value;
  for (const place of placesOf(element)) {
    if (place.attribute !== attribute || !applies(place, element)) continue;
    result = place.names ? result.replace(place.names, (name) => rename(name, place.kind)) : rename(result, place.kind);
  }
  return result;
}

export interface Rewrite {
  readonly element: Element;
  readonly place: Place;
  readonly before: string;
  readonly after: string;
}

/** The attributes of an element that a rename changes. */
export function rewritesOf(element: Element, rename: Renamer): Rewrite[] {
  const rewrites = new Map<string, Rewrite>();
  for (const place of placesOf(element)) {
    if (read(element, place).every((name) => rename(name, place.kind) === name)) continue;
    const before = element.get(place.attribute) as string;
    rewrites.set(place.attribute, {
      element,
      place,
      before,
      after: rewritten(element, place.attribute, before, rename),
    });
  }
  return [...rewrites.values()];
}

export function rewrite(element: Element, rename: Renamer): void {
  for (const { place, after } of rewritesOf(element, rename)) element.set(place.attribute, after);
}

/** Point an element's references to one id at another id. */
export const retarget = (element: Element, from: string, to: string): void =>
  rewrite(element, (name, kind) => (kind === 'reference' && name === from ? to : name));

/** Whether an element's pattern would match a name, but once rewritten not its replacement; or the reverse. */
export function breaksPattern(element: Element, name: string, rename: Renamer): boolean {
  const matches = (pattern: string, text: string): boolean =>
    Boolean(posixPattern(pattern.replace(/^!/, ''))?.exec(text));
  return PATTERNS.some(({ attribute, kind }) => {
    const pattern = element.get(attribute);
    if (pattern === undefined) return false;
    return matches(pattern, name) !== matches(rewritten(element, attribute, pattern, rename), rename(name, kind));
  });
}
