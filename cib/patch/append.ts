import type { Element } from '../xml/element.js';
import type { PatchChange } from './patchset.js';

/** Elements whose members start in order. */
const ORDERED_PARENT = /\/(group|resource_set)\[@id='([^']*)'\]$/;

/** A position beyond the last child appends, in Pacemaker too. */
const BEYOND_LAST = 1_000_000;

/**
 * Make members that a patch appends to a group or set come last, even if ACLs hid other members from the patch's
 * author.
 * @param after the CIB that the changes lead to, as the author sees it
 */
export function appendingLast(changes: readonly PatchChange[], after: Element): PatchChange[] {
  const places = new Set(
    changes.flatMap((change) =>
      change.operation === 'create' && ORDERED_PARENT.test(change.path) ? `${change.path} ${change.position}` : [],
    ),
  );
  if (places.size === 0) return [...changes];
  const parents = new Map(
    [...(after.child('configuration')?.walk() ?? [])].map((each) => [`${each.name} ${each.id}`, each]),
  );
  return changes.map((change) => {
    if (change.operation !== 'create' || !places.has(`${change.path} ${change.position}`)) return change;
    const [, name, id] = ORDERED_PARENT.exec(change.path) ?? [];
    const siblings = parents.get(`${name} ${id}`)?.children ?? [];
    const lastOld = siblings.findLastIndex((_, at) => !places.has(`${change.path} ${at}`));
    return lastOld >= 0 && change.position > lastOld ? { ...change, position: BEYOND_LAST + change.position } : change;
  });
}
