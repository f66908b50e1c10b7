import type { Element } from '../../xml/element.js';

/** The reserved id prefix of elements that the upgrade from 3.10 adds. */
export const ID_PREFIX = 'pcmk__3_10_upgrade-';

/**
 * Tracks copied and changed elements across the upgrade steps. The first step expands references, and the last restores
 * them where a copy is still a duplicate.
 */
export class Provenance {
  /** Copies and additions: not part of the document as it was given. */
  readonly #derived = new WeakSet<Element>();
  readonly #changed = new WeakSet<Element>();

  isDerived(element: Element): boolean {
    return this.#derived.has(element);
  }

  isChanged(element: Element): boolean {
    return this.#changed.has(element);
  }

  /** Marks an element as derived, and returns it. */
  derive(element: Element): Element {
    this.#derived.add(element);
    return element;
  }

  /** Marks an element and its descendants as derived, and returns it. */
  deriveAll(element: Element): Element {
    for (const each of element.walk()) this.#derived.add(each);
    return element;
  }

  /** Marks an element as having changed attributes, and returns it. */
  change(element: Element): Element {
    this.#changed.add(element);
    return element;
  }

  /** Passes an element's marks on to its copy. Suitable as `Rules.copied`. */
  readonly inherit = (from: Element, to: Element): void => {
    if (this.#derived.has(from)) this.#derived.add(to);
    if (this.#changed.has(from)) this.#changed.add(to);
  };
}
