import type { Alignment } from '../../../cib/merge/alignment.js';
import { aspectsOf, isReordered, isSameAspect, VALUE } from '../../../cib/merge/aspects.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { alignmentOf, differInPatterns } from '../objects/changes.js';
import { enclosingObject } from '../objects/configured.js';
import { type Author, authorOf } from '../workspace/merge-conflict.js';
import { patchsetWords } from './changed-ids.js';
import { type Journal, rewind } from './past.js';

/** A part of an object, and the author of its last change. */
export interface Blamed {
  readonly element: string;
  readonly id: string;
  /** For an attribute: its name and value. */
  readonly name?: string;
  readonly value?: string;
  /** Absent if the journal records no change of this part. */
  readonly by?: Author;
}

/**
 * The last change of each part of these objects, in document order. Parts are matched by the rules of the merge, so a
 * rename or a regenerated id does not count as a change, and a constraint's parts change together.
 * A pattern that a rename rewrote does count.
 * @param objects elements of the journal's CIB, which this function may rewind in place
 */
export function blame(objects: readonly Element[], { cib, entries }: Journal): Blamed[] {
  const parts = objects.flatMap((each) => [...each.walk()]).filter(({ id }) => id !== undefined);
  const lines: Blamed[] = parts.map(lineOf);
  /** The parts not yet attributed, by line, as of the revision reached so far. */
  const unattributed = new Map(parts.entries());
  let state = cib;
  for (const entry of entries.toReversed()) {
    if (unattributed.size === 0) break;
    if (!mayTouch(entry, unattributed.values())) {
      rewind(state, [entry]);
      continue;
    }
    const before = state.clone();
    rewind(before, [entry]);
    const alignment = alignmentOf(before, state);
    for (const [at, part] of unattributed) {
      const earlier = unchangedBefore(alignment, part);
      if (earlier && !differInPatterns(earlier, part)) unattributed.set(at, earlier);
      else {
        lines[at] = { ...(lines[at] as Blamed), by: authorOf(entry) };
        unattributed.delete(at);
      }
    }
    state = before;
  }
  return lines;
}

function lineOf(part: Element): Blamed {
  const name = part.get('name');
  const value = part.get('value');
  return {
    element: part.name,
    id: part.id as string,
    ...(name === undefined ? {} : { name }),
    ...(value === undefined ? {} : { value }),
  };
}

/** A patchset names every object that it changes, in a path or in a created element. */
function mayTouch({ patch }: JournalEntry, parts: Iterable<Element>): boolean {
  const objects = new Set([...parts].map((part) => enclosingObject(part)?.element));
  const words = patchsetWords(patch);
  return [...objects].some((object) => !object || words.has(object.id ?? object.name));
}

/** The earlier version of a part; undefined if the change created or changed it. */
function unchangedBefore(alignment: Alignment, part: Element): Element | undefined {
  const unit = alignment.unitOf('mine', part);
  if (!unit) {
    const whole = alignment.unitOf('mine', part.parent as Element);
    const isSame = whole && isSameAspect(alignment, whole, VALUE, 'base', 'mine');
    const parent = whole ? isSame && whole.element('base') : unchangedBefore(alignment, part.parent as Element);
    return parent ? (parent.children[positionOf(part)] as Element) : undefined;
  }
  const isSame = aspectsOf(unit).every((aspect) => isSameAspect(alignment, unit, aspect, 'base', 'mine'));
  return isSame && !isReordered(unit, 'base', 'mine') ? unit.element('base') : undefined;
}
