import { Alignment, isRenamed } from '../../cib/merge/alignment.js';
import { differs } from '../../cib/merge/aspects.js';
import { configurationOf } from '../../cib/merge/configuration.js';
import type { Unit, Version } from '../../cib/merge/unit.js';
import type { Element } from '../../cib/xml/element.js';
import { kindOf } from './kinds.js';
import { type ConfiguredObject, idOf } from './objects.js';

export interface ObjectChange extends ConfiguredObject {
  readonly change: 'create' | 'update' | 'delete';
  /** What it was, unless it is created. A renamed object has another id there. */
  readonly earlier?: ConfiguredObject;
}

/** Which elements of two CIBs are the same, by the rules of the merge. The later CIB is `mine`. */
export const alignmentOf = (before: Element, after: Element): Alignment => {
  const base = configurationOf(before);
  return new Alignment({ base, mine: configurationOf(after), theirs: base });
};

/**
 * The objects that mean something else in one CIB than in another, ordered by kind, with the deleted ones last.
 * A change inside a member is not a change of its group or clone, nor a rename one of what refers to it.
 */
export function changedObjects(before: Element, after: Element): ObjectChange[] {
  const alignment = alignmentOf(before, after);
  const changes = alignment.units.flatMap((unit): ObjectChange[] => {
    if (unit.isUntouched) return [];
    const [earlier, later] = [objectIn(unit, 'base'), objectIn(unit, 'mine')];
    const deletion = earlier ? [{ ...earlier, change: 'delete', earlier } as const] : [];
    if (!earlier || !later || (isRenamed(unit, 'mine') && unit.doubts?.mine === 'possible')) {
      return later ? [{ ...later, change: 'create' }, ...deletion] : deletion;
    }
    return differs(alignment, unit, 'base', 'mine') ? [{ ...later, change: 'update', earlier }] : [];
  });
  const rank = ({ change, kind }: ObjectChange): number => kind.rank + (change === 'delete' ? 1000 : 0);
  return changes.sort((a, b) => rank(a) - rank(b));
}

/** The new id of each renamed object. */
export function renamesBetween(before: Element, after: Element): Map<string, string> {
  const changes = changedObjects(before, after);
  return new Map(changes.flatMap(({ id, earlier }) => (earlier && earlier.id !== id ? [[earlier.id, id]] : [])));
}

function objectIn(unit: Unit, version: Version): ConfiguredObject | undefined {
  const element = unit.element(version);
  const kind = element && kindOf(element);
  return kind && { kind, id: idOf(kind, element), element };
}
