import type { Reading } from '../options/secrets.js';
import { Element, type Node } from '../xml/element.js';
import { type Match, select } from '../xpath/select.js';
import { unpackAcl } from './acl.js';
import { Marks } from './marks.js';
import { maskPasswords } from './passwords.js';

/** A copy of the readable part of a document, with a map back to the original nodes. */
export class View {
  private readonly originals = new Map<Node, Node>();
  /** Undefined if nothing is readable. */
  readonly root: Element | undefined;

  constructor(root: Element, marks: Marks, reading?: Reading) {
    this.root = this.copy(root, marks, false);
    if (this.root) maskPasswords(this.root, (copy) => marks.may(this.originals.get(copy) as Element, 'write'), reading);
  }

  /**
   * Evaluate an XPath on the readable part.
   * @returns nodes of the original document
   */
  select(expression: string): Match[] {
    if (!this.root) return [];
    return select(this.root, expression).map((match) => {
      if (match.kind === 'document') return match;
      if (match.kind === 'attribute') return { ...match, element: this.originals.get(match.element) as Element };
      return this.originals.get(match) as Exclude<Match, { kind: 'attribute' | 'document' }>;
    });
  }

  /** An unreadable ancestor of a readable element keeps only its id. */
  private copy(element: Element, marks: Marks, inherited: boolean): Element | undefined {
    const own = marks.own(element);
    const visible = own === undefined ? inherited : own !== 'deny';
    const copy = visible ? element.cloneShallow() : idOnlyCopy(element);
    for (const child of element.children) {
      const kept = child.kind === 'element' ? this.copy(child, marks, visible) : visible ? child.clone() : undefined;
      if (!kept) continue;
      copy.append(kept);
      this.originals.set(kept, child);
    }
    if (!visible && copy.children.length === 0) return undefined;
    this.originals.set(copy, element);
    return copy;
  }
}

function idOnlyCopy({ name, id }: Element): Element {
  return new Element(name, id === undefined ? [] : ['id', id]);
}

/** The part of a CIB that a user may read, as a copy; undefined if that is nothing. */
export function readable(root: Element, user: string, groups: readonly string[] = []): Element | undefined {
  return new View(root, new Marks(root, unpackAcl(root, user, groups))).root;
}
