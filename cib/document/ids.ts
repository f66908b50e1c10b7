import type { Element } from '../xml/element.js';

/** An index of a tree, which its Editor keeps up to date. Elements are attached to the tree during each call. */
export interface TreeIndex {
  /** If set, `addOne` and `removeOne` are called only for changes to this attribute. */
  readonly attribute?: string;
  /** A subtree was inserted. */
  add(subtree: Element): void;
  /** A subtree is about to be removed. */
  remove(subtree: Element): void;
  /** The attributes of one element have been changed. */
  addOne(element: Element): void;
  /** The attributes of one element are about to be changed. */
  removeOne(element: Element): void;
}

/** Elements by id. It ignores case, as delete requests do. */
export class IdIndex implements TreeIndex {
  readonly attribute = 'id';
  private readonly elements = new Map<string, Element | Set<Element>>();

  /** Elements with this id, ignoring case, in no particular order. */
  find(id: string): readonly Element[] {
    const found = this.elements.get(id.toLowerCase());
    if (!found) return [];
    return found instanceof Set ? [...found] : [found];
  }

  add(subtree: Element): void {
    for (const element of subtree.walk()) this.addOne(element);
  }

  remove(subtree: Element): void {
    for (const element of subtree.walk()) this.removeOne(element);
  }

  addOne(element: Element): void {
    const key = element.id?.toLowerCase();
    if (key === undefined) return;
    const existing = this.elements.get(key);
    if (!existing) this.elements.set(key, element);
    else if (existing instanceof Set) existing.add(element);
    else if (existing !== element) this.elements.set(key, new Set([existing, element]));
  }

  removeOne(element: Element): void {
    const key = element.id?.toLowerCase();
    if (key === undefined) return;
    const existing = this.elements.get(key);
    if (existing === element) this.elements.delete(key);
    else if (existing instanceof Set && existing.delete(element) && existing.size === 0) this.elements.delete(key);
  }
}
