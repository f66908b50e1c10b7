/** Features that identify an object across a rename. */
import { groupBy } from '../order/lists.js';
import { ownId, referenceAttributes, targetsOf } from '../references/names.js';
import type { Element } from '../xml/element.js';
import { isObject, objectKeyOf } from './objects.js';
import { isWrapper, labelOf, nameOf, type Reader, ruleOf } from './table.js';

export const identityOf = (object: Element, reader: Reader): string => {
  const identity = ruleOf(object).identity?.(object, reader);
  return identity === undefined || identity === nameOf(object) ? '' : identity;
};

/**
 * An object's content as a key. Only the names of members are included, so that editing a member does not change it.
 */
export function contentOf(object: Element, reader: Reader): string {
  const parts = object.children.map((child) =>
    child.kind === 'element' && isObject(child) ? reader.target(nameOf(child)) : reader.meaning(child),
  );
  return [reader.meaning(object.cloneShallow()), ...parts].join('\u0003');
}

export const membersOf = (object: Element, reader: Reader): string[] =>
  object.elements().flatMap((child) => (isObject(child) ? reader.target(nameOf(child)) : []));

/** Marks a feature that many unrelated objects have, such as a score. */
const COMMON_FEATURE = '\u0004';
export const isDistinctive = (feature: string): boolean => !feature.endsWith(COMMON_FEATURE);

/** A constraint's resources and attributes, or another object's members and innermost entries. */
export function featuresOf(object: Element, reader: Reader): Set<string> {
  const features = membersOf(object, reader);
  if (ruleOf(object).unit === 'whole') {
    for (const id of referencesIn(object)) features.push(reader.target(id));
    for (const [name, value] of object.attributes()) {
      if (name === 'id' || referenceAttributes(object).includes(name)) continue;
      features.push(`${name}=${value}${name === 'ticket' || name === 'rsc-pattern' ? '' : COMMON_FEATURE}`);
    }
  } else {
    const leaves = partsOf(object).filter((part) => part !== object && part.children.length === 0 && !isWrapper(part));
    for (const leaf of leaves) features.push(reader.meaning(leaf));
  }
  return new Set(features.map((feature) => [labelOf(object), identityOf(object, reader), feature].join('\u0003')));
}

/** Whether two objects share more than half of their features, or one has all of the other's. */
export function isSimilar(a: ReadonlySet<string> | undefined, b: ReadonlySet<string>): boolean {
  if (!a) return false;
  const shared = [...a].filter((feature) => b.has(feature)).length;
  return shared * 4 > a.size + b.size || shared === Math.min(a.size, b.size);
}

/** An object and its descendants, without its members. */
const partsOf = (object: Element): Element[] => [
  object,
  ...object.elements().flatMap((child) => (isObject(child) ? [] : [...child.walk()])),
];

export const innerIds = (object: Element): string[] =>
  partsOf(object).flatMap((part) => (part === object ? [] : (ownId(part) ?? [])));

/** The ids that an object refers to. */
export const referencesIn = (object: Element): string[] => partsOf(object).flatMap(targetsOf);

/** For each object that is referred to, the names of the objects that do so. */
export function referrersOf(objects: readonly Element[]): [Element, string][] {
  const references = objects.flatMap((object) => referencesIn(object).map((id) => ({ id, object })));
  const byTarget = groupBy(references, ({ id }) => id);
  return objects.flatMap((object): [Element, string][] => {
    const names = byTarget.get(nameOf(object))?.map((each) => objectKeyOf(each.object));
    return names ? [[object, names.sort().join()]] : [];
  });
}
