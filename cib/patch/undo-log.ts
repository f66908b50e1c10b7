import { Element, type Node } from '../xml/element.js';

/** The three primitive edits that apply a patchset. */
export interface Edits {
  /** `flat` replaces all attributes. */
  setAttributes(element: Element, flat: readonly string[]): void;
  removeAt(parent: Element, index: number): Node;
  insertAt(parent: Element, index: number, node: Node): void;
  /** Charges visited nodes to the work budget, and throws if that is exceeded. */
  chargeVisits?(nodes: number): void;
}

/**
 * Edits to a tree that can be rolled back. An element's state is saved when it is first edited, so the cost does not
 * depend on the size of the tree.
 */
export class UndoLog implements Edits {
  protected readonly attributes = new Map<Element, readonly string[]>();
  protected readonly children = new Map<Element, readonly Node[]>();

  constructor(private readonly root: Element) {}

  setAttributes(element: Element, flat: readonly string[]): void {
    this.keepAttributes(element);
    assign(element.flat, flat);
  }

  removeAt(parent: Element, index: number): Node {
    this.saveChildren(parent);
    const [node] = parent.children.splice(index, 1) as [Node];
    node.parent = null;
    return node;
  }

  insertAt(parent: Element, index: number, node: Node): void {
    this.saveChildren(parent);
    parent.insert(node, index);
  }

  rollback(): void {
    for (const [element, flat] of this.attributes) assign(element.flat, flat);
    for (const [element, children] of this.children) {
      for (const child of element.children) child.parent = null;
      assign(element.children, children);
    }
    // A separate pass, because a child may have moved between two edited parents.
    for (const [element, children] of this.children) for (const child of children) child.parent = element;
  }

  /**
   * The tree before the edits. Unchanged subtrees are shared with the live tree, so do not follow `parent` links in the
   * result.
   */
  before(): Element {
    // The edited elements and their ancestors. A removed element's former parent counts as edited.
    const affected = new Set<Element>();
    for (const touched of [...this.attributes.keys(), ...this.children.keys()]) {
      for (let at: Element | null = touched; at && !affected.has(at); at = at.parent) affected.add(at);
    }
    return this.original(this.root, affected);
  }

  /** Make the current tree the new baseline. */
  protected forget(): void {
    this.attributes.clear();
    this.children.clear();
  }

  private original(element: Element, affected: ReadonlySet<Element>): Element {
    if (!affected.has(element)) return element;
    const original = new Element(element.name);
    assign(original.flat, this.attributes.get(element) ?? element.flat);
    for (const child of this.children.get(element) ?? element.children) {
      original.children.push(child.kind === 'element' ? this.original(child, affected) : child);
    }
    return original;
  }

  protected keepAttributes(element: Element): void {
    if (!this.attributes.has(element)) this.attributes.set(element, element.flat.slice());
  }

  private saveChildren(element: Element): void {
    if (this.children.has(element)) return;
    this.children.set(element, element.children.slice());
  }
}

/** Like splice, for lists too long to be spread into arguments. */
function assign<T>(list: T[], items: readonly T[]): void {
  for (let i = 0; i < items.length; i++) list[i] = items[i] as T;
  if (list.length > items.length) list.length = items.length;
}
