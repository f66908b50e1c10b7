import { Comment, type Element, type Node } from '../xml/element.js';
import { siblingKey } from '../xml/path.js';
import { parsePath, type Step, stepMatches } from './path.js';

export interface Found {
  /** null for the root */
  readonly parent: Element | null;
  readonly node: Node;
}

/** Below this many children, or this many searches among them, a linear scan is cheaper than indexing. */
const MIN_INDEXED_CHILDREN = 32;
const SEARCHES_BEFORE_INDEXING = 4;

/**
 * Finds nodes by path, and indexes long child lists that are searched often. The caller must report removals, moves to
 * the end and id changes, and must not search after any other insertion.
 */
export class Lookup {
  private readonly searches = new Map<Element, number>();
  /** Each parent's children by name and id. Children with the same key are in document order. */
  private readonly tables = new Map<Element, Map<string, Element[]>>();

  /** @param chargeVisits receives the number of nodes visited, for the work budget */
  constructor(
    private readonly root: Element,
    private readonly chargeVisits?: (nodes: number) => void,
  ) {}

  /** @param commentAt the child index that a comment must have, since comments have no id */
  find(path: string, commentAt?: number): Found | undefined {
    const [first, ...steps] = parsePath(path) as [Step, ...Step[]];
    if (!stepMatches(this.root, first)) return undefined;
    let found: Found = { parent: null, node: this.root };
    for (const [i, step] of steps.entries()) {
      const parent: Node = found.node;
      if (parent.kind !== 'element') return undefined;
      const node = this.child(parent, step, i === steps.length - 1 ? commentAt : undefined);
      if (!node) return undefined;
      found = { parent, node };
    }
    return found;
  }

  removed({ parent, node }: Found): void {
    if (!parent || node.kind !== 'element') return;
    const list = this.tables.get(parent)?.get(siblingKey(node));
    if (list) list.splice(list.indexOf(node), 1);
  }

  putLast({ parent, node }: Found): void {
    if (!parent || node.kind !== 'element') return;
    this.tables.get(parent)?.get(siblingKey(node))?.push(node);
  }

  renamed(element: Element): void {
    if (element.parent) this.tables.delete(element.parent);
  }

  private child(parent: Element, step: Step, commentAt: number | undefined): Node | undefined {
    const { children } = parent;
    if (step.id !== undefined && children.length >= MIN_INDEXED_CHILDREN) {
      const searches = (this.searches.get(parent) ?? 0) + 1;
      this.searches.set(parent, searches);
      if (searches > SEARCHES_BEFORE_INDEXING) return this.table(parent).get(`${step.name}/${step.id}`)?.[0];
    }
    this.chargeVisits?.(children.length);
    return children.find(
      (child, i) =>
        stepMatches(child, step) && (commentAt === undefined || i === commentAt || !(child instanceof Comment)),
    );
  }

  private table(parent: Element): Map<string, Element[]> {
    const known = this.tables.get(parent);
    if (known) return known;
    this.chargeVisits?.(parent.children.length * SEARCHES_BEFORE_INDEXING);
    const table = new Map<string, Element[]>();
    for (const element of parent.elements()) {
      const key = siblingKey(element);
      const list = table.get(key);
      if (list) list.push(element);
      else table.set(key, [element]);
    }
    this.tables.set(parent, table);
    return table;
  }
}
