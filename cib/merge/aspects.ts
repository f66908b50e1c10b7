/** An aspect is a part of a unit that can change independently: its name, parent, an attribute or attribute group. */
import { BOOKKEEPING } from '../patch/rebase.js';
import { ownId } from '../references/names.js';
import type { Alignment } from './alignment.js';
import { isContainer } from './objects.js';
import { NVSETS, nameOf, type Reader } from './table.js';
import { type Unit, VERSIONS, type Version } from './unit.js';

export const NAME = '#name';
export const PLACE = '#place';
export const ELEMENT = '#element';
/** The content of a unit that is merged whole, excluding its name and parent. */
export const VALUE = '#value';

/** A resource that a container can hold. */
export const isMovable = (unit: Unit): boolean => {
  const { node } = unit.appearance;
  return node.kind === 'element' && (node.name === 'primitive' || node.name === 'group');
};

/** Excludes generated ids, because changing them has no effect. */
export function aspectsOf(unit: Unit): string[] {
  const aspects = unit.isObject ? [NAME] : [];
  if (isMovable(unit)) aspects.push(PLACE);
  if (unit.isWhole) return [...aspects, VALUE];
  const attributes = new Set<string>();
  for (const version of VERSIONS) {
    for (const name of unit.element(version)?.attributeNames() ?? []) attributes.add(attributeAspect(unit, name));
  }
  if (!unit.appearance.parent) for (const name of BOOKKEEPING) attributes.delete(name);
  attributes.delete(NAME);
  attributes.delete(GENERATED_ID);
  return [...aspects, ELEMENT, ...attributes];
}

export const GENERATED_ID = '#id';

/** The aspect that an attribute of the unit's own element belongs to. */
export function attributeAspect(unit: Unit, name: string): string {
  const { rule } = unit;
  if (unit.isObject && name === (rule.name ?? 'id')) return NAME;
  if (unit.isWhole) return VALUE;
  if (name === 'id' && !unit.isObject) return GENERATED_ID;
  return rule.together?.find((names) => names.includes(name))?.join(' ') ?? name;
}

/** A value that can be compared between versions; undefined if the version lacks the unit or the attribute. */
function aspectValue(reader: Reader, unit: Unit, version: Version, aspect: string): string | undefined {
  const { node, parent } = unit[version] ?? {};
  if (!node) return undefined;
  if (node.kind !== 'element') return node.text;
  if (aspect === NAME) return nameOf(node);
  if (aspect === PLACE) return parent?.key;
  if (aspect === ELEMENT) return node.name;
  if (aspect === GENERATED_ID) return ownId(node);
  if (aspect === VALUE) return reader.meaning(node);
  const values = aspect.split(' ').map((name) => reader.value(node, name));
  return values.every((value) => value === undefined) ? undefined : values.join('\0');
}

/** Compares with the base as text, and the two sides with each other by meaning. */
export function isSameAspect(alignment: Alignment, unit: Unit, aspect: string, a: Version, b: Version): boolean {
  if (aspect === VALUE && alignment.isIdentical(unit, a, b)) return true;
  // A missing wrapper is equivalent to an empty one.
  if ((aspect === NAME || aspect === ELEMENT) && unit.isWrapper && !(unit[a] && unit[b])) return true;
  const readers = a === 'base' || b === 'base' ? alignment.readers : alignment.canonicalReaders;
  return aspectValue(readers[a], unit, a, aspect) === aspectValue(readers[b], unit, b, aspect);
}

/** The children whose order has a meaning, as lists: the members, and the sets of each element name. */
export function sequencesOf(unit: Unit, version: Version): Unit[][] {
  const children = unit[version]?.children ?? [];
  const sets = [...NVSETS].map((name) => children.filter((child) => child.element(version)?.name === name));
  return [unit.members(version), ...sets];
}

/**
 * Whether a unit differs in meaning between two versions, ignoring its parent and its members' content.
 * @param ignored another aspect, or entries, to ignore
 */
export function differs(
  alignment: Alignment,
  unit: Unit,
  a: Version,
  b: Version,
  ignored?: string | ReadonlySet<Unit>,
): boolean {
  const skipped = typeof ignored === 'object' ? ignored : undefined;
  if ((!unit[a] && !unit[b]) || skipped?.has(unit)) return false;
  if (!unit.isWrapper && !(unit[a] && unit[b])) return true;
  const element = unit.element(a);
  if (element && !isContainer(element) && alignment.isIdentical(unit, a, b)) return false;
  const aspects = aspectsOf(unit).filter((aspect) => aspect !== PLACE && aspect !== ignored);
  if (aspects.some((aspect) => !isSameAspect(alignment, unit, aspect, a, b))) return true;
  if (unit.members(a).length !== unit.members(b).length || unit.members(a).some((each) => each[b]?.parent !== unit)) {
    return true;
  }
  return isReordered(unit, a, b) || unit.entries.some((entry) => differs(alignment, entry, a, b, skipped));
}

/** Whether two versions order the same children differently, where order is significant. */
export function isReordered(unit: Unit, a: Version, b: Version): boolean {
  if ((unit[a]?.children.length ?? 0) < 2) return false;
  const common = (version: Version, other: Version): Unit[] =>
    sequencesOf(unit, version)
      .flat()
      .filter((child) => child[other]?.parent === unit);
  const right = common(b, a);
  return common(a, b).some((child, at) => child !== right[at]);
}
