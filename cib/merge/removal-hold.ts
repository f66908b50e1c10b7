/** A commit stops a running resource before it deletes or renames it. A reversal does not restore that temporary stop. */
import type { Element } from '../xml/element.js';

/** Part of the id of the set that stops the resource. */
export const REMOVAL_HOLD = 'stop-before-removal';

const holdsIn = (cib: Element): Element[] =>
  [...(cib.child('configuration')?.child('resources')?.walk() ?? [])].filter(
    ({ name, id }) => name === 'meta_attributes' && id?.includes(`-${REMOVAL_HOLD}`),
  );

/** The CIB before a change, without the holds that the change ended. */
export function withoutEndedHolds(before: Element, after: Element): Element {
  if (holdsIn(before).length === 0) return before;
  const remaining = new Set(holdsIn(after).map(({ id }) => id));
  const copy = before.clone();
  for (const set of holdsIn(copy)) if (!remaining.has(set.id)) set.remove();
  return copy;
}
