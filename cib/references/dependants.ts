/** Deletion with dependants, for crm and pcs. */

import { RESOURCES } from '../document/elements.js';
import { addTo } from '../order/lists.js';
import type { Element } from '../xml/element.js';
import { isConstraint } from './constraints.js';
import { targetsOf } from './names.js';
import { REFERENCE_ELEMENTS } from './table.js';
import { referableIds, type Tree } from './tree.js';

export interface Deletion {
  /** The requested elements and those that cannot exist without them, by id. */
  readonly removed: ReadonlyMap<string, Element>;
  /** By the id of a removed element: the surviving elements that contained or referred to it. */
  readonly holders: ReadonlyMap<string, readonly Element[]>;
}

/**
 * Delete elements with their members, the references to them, and the containers and constraints left empty.
 * @param goneIds ids of elements that are already gone, whose references are deleted in the same way
 */
export function deleteWithDependants(
  tree: Tree,
  elements: readonly Element[],
  goneIds: readonly string[] = [],
): Deletion {
  const removed = new Map<string, Element>();
  const holders = new Map<string, Element[]>();
  const toRemove = new Set(elements);
  const dropReferences = (id: string): void => {
    for (const referrer of tree.referrersOf(id)) {
      if (referrer.name === 'fencing-level') {
        addTo(holders, id, referrer);
        const devices = targetsOf(referrer).filter((device) => device !== id);
        tree.set(referrer, 'devices', devices.join(','));
        if (devices.length === 0) toRemove.add(referrer);
      } else if (!inheritsFromTarget(referrer)) toRemove.add(referrer);
    }
  };
  goneIds.forEach(dropReferences);
  for (const element of toRemove) {
    const { id = '', parent } = element;
    if (!REFERENCE_ELEMENTS.has(element.name)) removed.set(id, element);
    referableIds(element).forEach(dropReferences);
    for (const member of element.elements()) if (RESOURCES.has(member.name)) toRemove.add(member);
    if (!parent) continue;
    tree.detach(element);
    if (isEmptied(parent, element.name)) toRemove.add(parent);
    addTo(holders, id, parent);
  }
  for (const [id, all] of holders) {
    const surviving = all.filter((holder) => holder.id !== undefined && !toRemove.has(holder));
    if (surviving.length > 0) holders.set(id, surviving);
    else holders.delete(id);
  }
  return { removed, holders };
}

/**
 * Whether an element uses an id-ref or a template. Deleting it would reconfigure a resource, so it is kept, and
 * validation rejects the dangling reference.
 */
const inheritsFromTarget = (referrer: Element): boolean => referrer.has('id-ref') || referrer.has('template');

/** Has an element lost the last child of a kind that it needs? */
function isEmptied(element: Element, lost: string): boolean {
  if (lost === 'lifetime') return false;
  if (['group', 'clone', 'master'].includes(element.name)) {
    return (
      RESOURCES.has(lost) && !element.children.some((child) => child.kind === 'element' && RESOURCES.has(child.name))
    );
  }
  return (['tag', 'resource_set'].includes(element.name) || isConstraint(element)) && !element.child(lost);
}
