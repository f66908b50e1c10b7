import { type Element, equal, type Node } from '../../cib/xml/element.js';
import { MEMBERS } from './elements.js';
import { type ConfiguredObject, objectKey, objectsOf } from './objects.js';

export interface ObjectChange extends ConfiguredObject {
  readonly change: 'create' | 'update' | 'delete';
}

/** The objects that differ between two CIBs. A change inside a member is not a change of its group or clone. */
export function changedObjects(before: Element, after: Element): ObjectChange[] {
  const remaining = new Map(objectsOf(before).map((object) => [objectKey(object), object]));
  const changes: ObjectChange[] = [];
  for (const object of objectsOf(after)) {
    const key = objectKey(object);
    const old = remaining.get(key);
    remaining.delete(key);
    if (!old) changes.push({ ...object, change: 'create' });
    else if (!isSameObject(old.element, object.element)) changes.push({ ...object, change: 'update' });
  }
  for (const object of remaining.values()) changes.push({ ...object, change: 'delete' });
  return changes;
}

const isSameObject = (a: Element, b: Element): boolean =>
  a.children.length === b.children.length &&
  equal(a.cloneShallow(), b.cloneShallow()) &&
  a.children.every((child, at) => isSamePart(child, b.children[at] as Node));

const isSamePart = (a: Node, b: Node): boolean =>
  a.kind === 'element' && b.kind === 'element' && MEMBERS.has(a.name) ? a.id === b.id : equal(a, b);
