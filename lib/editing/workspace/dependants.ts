/** Deletion with dependants, for crm, pcs and merges. */

import { RESOURCES } from '../../../cib/document/elements.js';
import { ownId, REFERENCE_ELEMENTS, targetsOf } from '../../../cib/references/targets.js';
import type { Element } from '../../../cib/xml/element.js';
import { addTo } from '../lists.js';
import { isConstraint } from './constraints.js';

export interface Deletion {
  /** The requested elements and those that cannot exist without them, by id. */
  readonly removed: ReadonlyMap<string, Element>;
  /** By the id of a removed element: the surviving elements that contained or referred to it. */
  readonly holders: ReadonlyMap<string, readonly Element[]>;
}

/** The elements that refer to each id, in document order. */
export function referrersIn(cib: Element): Map<string, Element[]> {
  const referrers = new Map<string, Element[]>();
  for (const element of cib.child('configuration')?.walk() ?? []) {
    for (const id of new Set(targetsOf(element))) addTo(referrers, id, element);
  }
  return referrers;
}

/** How a deletion reads and changes a configuration. */
interface Access {
  referrersOf(id: string): readonly Element[];
  detach(element: Element): void;
  set(element: Element, name: string, value: string): void;
}

/**
 * Delete elements with their members, the references to them, and the containers and constraints left empty.
 * @param goneIds ids of elements that are already gone, whose references are deleted in the same way
 */
export function deleteWithDependants(
  cib: Element,
  elements: readonly Element[],
  goneIds: readonly string[] = [],
): Deletion {
  const referrers = referrersIn(cib);
  const direct: Access = {
    referrersOf: (id) => referrers.get(id) ?? [],
    detach: (element) => element.remove(),
    set: (element, name, value) => element.set(name, value),
  };
  return deleteThrough(direct, elements, goneIds);
}

/** As `deleteWithDependants`, through an editor. */
export function deleteThrough(access: Access, elements: readonly Element[], goneIds: readonly string[]): Deletion {
  const removed = new Map<string, Element>();
  const holders = new Map<string, Element[]>();
  const toRemove = new Set(elements);
  const dropReferences = (id: string): void => {
    for (const referrer of access.referrersOf(id)) {
      if (referrer.name === 'fencing-level') {
        addTo(holders, id, referrer);
        const devices = targetsOf(referrer).filter((device) => device !== id);
        access.set(referrer, 'devices', devices.join(','));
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
    access.detach(element);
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

/** Nodes and ACL users have ids of another namespace: a resource or a role may share them. */
const FOREIGN_IDS = new Set(['node', 'acl_target', 'acl_group']);

/** The ids in a subtree that references can point to. */
export const referableIds = (root: Element): string[] =>
  [...root.walk()].flatMap((element) => (FOREIGN_IDS.has(element.name) ? [] : (ownId(element) ?? [])));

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
