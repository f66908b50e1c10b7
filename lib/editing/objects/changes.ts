import { Alignment, isRenamed } from '../../../cib/merge/alignment.js';
import { differs } from '../../../cib/merge/aspects.js';
import { configurationOf } from '../../../cib/merge/configuration.js';
import type { Renames } from '../../../cib/merge/recorded.js';
import type { Unit, Version } from '../../../cib/merge/unit.js';
import { PATTERNS } from '../../../cib/references/table.js';
import { Element, equal, type Node } from '../../../cib/xml/element.js';
import { type ConfiguredObject, idOf } from './configured.js';
import { kindOf } from './kinds.js';

export interface ObjectChange extends ConfiguredObject {
  readonly change: 'create' | 'update' | 'delete';
  /** The previous version, unless the object is new. For a renamed object it has the old id. */
  readonly earlier?: ConfiguredObject;
}

/** Matches the elements of two CIBs as the merge does. `after` is the side `mine`. */
export const alignmentOf = (before: Element, after: Element, renames: Renames = []): Alignment => {
  const base = configurationOf(before);
  // Recorded deletions are left out: an object that is deleted and defined again counts as changed.
  const mine = renames.filter((ids) => !ids.includes(undefined));
  return new Alignment({ base, mine: configurationOf(after), theirs: base }, { mine });
};

/**
 * The objects that differ in meaning between two CIBs, ordered by kind, with the deleted ones last. A changed member
 * does not count for its group or clone, nor a rename for the objects that refer to it.
 * @param renames the recorded ones; others are inferred
 * @param alsoDiffers further differences that count
 */
export function changedObjects(
  before: Element,
  after: Element,
  renames?: Renames,
  alsoDiffers?: (earlier: Element, later: Element) => boolean,
): ObjectChange[] {
  const alignment = alignmentOf(before, after, renames);
  const changes = alignment.units.flatMap((unit): ObjectChange[] => {
    if (unit.isUntouched) return [];
    const earlier = objectIn(unit, 'base');
    const later = objectIn(unit, 'mine');
    const deletion = earlier ? [{ ...earlier, change: 'delete', earlier } as const] : [];
    if (!earlier || !later || (isRenamed(unit, 'mine') && unit.doubts?.mine === 'possible')) {
      return later ? [{ ...later, change: 'create' }, ...deletion] : deletion;
    }
    const isChanged = differs(alignment, unit, 'base', 'mine') || alsoDiffers?.(earlier.element, later.element);
    return isChanged ? [{ ...later, change: 'update', earlier }] : [];
  });
  const rank = ({ change, kind }: ObjectChange): number => kind.rank + (change === 'delete' ? 1000 : 0);
  return changes.sort((a, b) => rank(a) - rank(b));
}

const patternsIn = (object: Element): string =>
  [object, ...object.elements()]
    .flatMap((part) => PATTERNS.flatMap(({ attribute }) => part.get(attribute) ?? []))
    .sort()
    .join('\0');

export const differInPatterns = (earlier: Element, later: Element): boolean =>
  patternsIn(earlier) !== patternsIn(later);

/** The changes for diffs and the history. A reader expects references to follow a rename, but not patterns. */
export const reportedChanges = (before: Element, after: Element, renames?: Renames): ObjectChange[] =>
  changedObjects(before, after, renames, differInPatterns);

/** The sections that can have thousands of objects, in an order that has no meaning. */
export const LARGE_SECTIONS: ReadonlySet<string> = new Set(['resources', 'constraints']);

type IsEqual = (earlier: Element, later: Element) => boolean;

/** Like `changedObjects`, but aligns only the objects that differ, so it is quick enough for every command. */
export function differingObjects(before: Element, after: Element, isEqual: IsEqual = equal): ObjectChange[] {
  const kept = new Map<Node | undefined, Element[]>();
  for (const name of LARGE_SECTIONS) {
    const [earlier, later] = [before, after].map((cib) => cib.child('configuration')?.child(name));
    const [onlyEarlier, onlyLater] = withoutEqual(earlier?.elements() ?? [], later?.elements() ?? [], isEqual);
    kept.set(earlier, onlyEarlier).set(later, onlyLater);
  }
  const reduced = (cib: Element): Element => {
    const configuration = cib.child('configuration') ?? new Element('configuration');
    const sections = configuration.elements().map((section) => {
      const objects = kept.get(section);
      return objects ? withChildren(section, objects) : section;
    });
    return withChildren(cib, [withChildren(configuration, sections)]);
  };
  return changedObjects(reduced(before), reduced(after));
}

/** The children are shared, and keep their parent. */
function withChildren(element: Element, children: readonly Element[]): Element {
  const copy = element.cloneShallow();
  copy.parent = element.parent;
  for (const child of children) copy.children.push(child);
  return copy;
}

/** Two lists without the elements that are in both. */
export function withoutEqual(
  left: readonly Element[],
  right: readonly Element[],
  isEqual: IsEqual,
): [Element[], Element[]] {
  const isInPlace = left.map((element, at) => at < right.length && isEqual(element, right[at] as Element));
  const rest = new Set(right.filter((_, at) => !isInPlace[at]));
  const byId = new Map([...rest].map((element) => [element.id, element]));
  const onlyLeft: Element[] = [];
  for (const element of left.filter((_, at) => !isInPlace[at])) {
    const other = byId.get(element.id);
    if (other && isEqual(element, other)) rest.delete(other);
    else onlyLeft.push(element);
  }
  return [onlyLeft, [...rest]];
}

/** The new id of each renamed object. */
export const renamesAmong = (changes: readonly ObjectChange[]): Map<string, string> =>
  new Map(changes.flatMap(({ id, earlier }) => (earlier && earlier.id !== id ? [[earlier.id, id]] : [])));

export const renamesBetween = (before: Element, after: Element, renames?: Renames): Map<string, string> =>
  renamesAmong(changedObjects(before, after, renames));

function objectIn(unit: Unit, version: Version): ConfiguredObject | undefined {
  const element = unit.element(version);
  const kind = element && kindOf(element);
  return kind && { kind, id: idOf(kind, element), element };
}
