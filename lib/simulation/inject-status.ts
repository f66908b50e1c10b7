import type { Element } from '../../cib/xml/element.js';

/** Whether an element has, at any depth, two children of the same name and id: a cluster never writes that. */
export function isAmbiguous(element: Element): boolean {
  const seen = new Set<string>();
  for (const child of element.elements()) {
    const key = `${child.name} ${child.id}`;
    if (seen.has(key) || isAmbiguous(child)) return true;
    if (child.id !== undefined) seen.add(key);
  }
  return false;
}

/** Merges like a CIB `modify`, by name and ID. Of duplicate children, the first gets the updates of both. */
export function injectStatus(target: Element, update: Element): void {
  for (const [name, value] of update.attributes()) target.set(name, value);
  for (const child of update.elements()) {
    const known = target.child(child.name, child.id);
    if (known) injectStatus(known, child);
    else target.append(child.clone());
  }
}
