import type { Element } from '../xml/element.js';
import type { TreeIndex } from './ids.js';

const MAX_CACHED_PATHS = 4096;

/**
 * Caches the paths of frequently changed elements. They stay valid until an element is added or removed, or an id
 * changes.
 */
export class Addresses implements TreeIndex {
  readonly attribute = 'id';
  private readonly cached = new Map<Element, string | undefined>();

  /** The cached result of `find`. */
  of(element: Element, find: (element: Element) => string | undefined): string | undefined {
    const cached = this.cached.get(element);
    if (cached !== undefined || this.cached.has(element)) return cached;
    const path = find(element);
    if (this.cached.size >= MAX_CACHED_PATHS) this.cached.clear();
    this.cached.set(element, path);
    return path;
  }

  add(): void {
    this.invalidate();
  }

  remove(): void {
    this.invalidate();
  }

  addOne(): void {
    this.invalidate();
  }

  removeOne(): void {
    this.invalidate();
  }

  private invalidate(): void {
    if (this.cached.size > 0) this.cached.clear();
  }
}
