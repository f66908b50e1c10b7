import type { Version } from '../operations/request.js';
import { VERSION_ATTRIBUTES, versionOf } from '../patch/patchset.js';
import { type Element, positionOf } from '../xml/element.js';
import { pathOf } from '../xml/path.js';
import { Addresses } from './addresses.js';
import { type Budget, COST } from './budget.js';
import { IdIndex, type TreeIndex } from './ids.js';
import { sectionOf } from './sections.js';

/** A CIB held in memory. Only an Editor changes it, and one at a time. */
export class Cib {
  /** The remaining budget of the current request, if it has one. */
  budget: Budget | undefined;
  private ids: IdIndex | undefined;
  private addresses: Addresses | undefined;
  /** The cached version, with the attribute values that it was parsed from. */
  private cachedVersion: { readonly texts: readonly (string | undefined)[]; readonly version: Version } | undefined;
  private readonly observers: TreeIndex[] = [];

  constructor(readonly root: Element) {}

  /** A missing or invalid counter is 0. Returns the same object until the version changes. */
  get version(): Version {
    const { root, cachedVersion } = this;
    const a = root.get(VERSION_ATTRIBUTES[0]);
    const b = root.get(VERSION_ATTRIBUTES[1]);
    const c = root.get(VERSION_ATTRIBUTES[2]);
    if (cachedVersion && cachedVersion.texts[2] === c && cachedVersion.texts[1] === b && cachedVersion.texts[0] === a)
      return cachedVersion.version;
    const [adminEpoch, epoch, numUpdates] = versionOf(root, [0, 0, 0]);
    const version = { adminEpoch, epoch, numUpdates };
    this.cachedVersion = { texts: [a, b, c], version };
    return version;
  }

  /** The name of the configured schema. */
  get schema(): string | undefined {
    return this.root.get('validate-with');
  }

  /** The element of a section by name (`resources`, `status` …); the root if there is no name. */
  section(name?: string): Element | undefined {
    return sectionOf(this.root, name);
  }

  /** Elements with an id, in document order. The first call indexes the document. */
  byId(id: string): readonly Element[] {
    const found = this.withId(id);
    // Fast path: a single exact match.
    if (found.length === 1 && found[0]?.id === id) return found;
    return this.sorted(found.filter((element) => element.id === id));
  }

  /** The first element with this id that satisfies the predicate. */
  firstById(id: string, matches: (element: Element) => boolean): Element | undefined {
    const found = this.withId(id).filter((element) => element.id === id);
    this.chargeSorting(found);
    return inOrder(found.filter(matches), this.root)[0];
  }

  /** Like `byId`, for ids that equal the given one if letter case is ignored. */
  byFoldedId(id: string): readonly Element[] {
    return this.sorted(this.withId(id));
  }

  /** First child of that name and id, found by the index. */
  childOf(parent: Element, name: string, id: string): Element | undefined {
    const matches = this.withId(id).filter(
      (element) => element.parent === parent && element.name === name && element.id === id,
    );
    if (matches.length < 2) return matches[0];
    this.chargeVisits(parent.children.length);
    return parent.child(name, id);
  }

  /** Whether no sibling has the same name and, if the element has one, the same id. */
  isDistinct(element: Element): boolean {
    const { name, id, parent } = element;
    return !parent || !this.hasChild(parent, name, id, element);
  }

  /** Whether the parent has a child other than `except` with this name and, if given, this id. */
  hasChild(parent: Element, name: string, id: string | undefined, except?: Element): boolean {
    if (id === undefined) this.chargeVisits(parent.children.length);
    const candidates = id === undefined ? parent.elements(name) : this.withId(id);
    for (const other of candidates) {
      if (other === except || other.parent !== parent || other.name !== name) continue;
      if (id === undefined || other.id === id) return true;
    }
    return false;
  }

  /** An unambiguous path to the element; undefined if there is none. */
  addressOf(element: Element): string | undefined {
    if (!this.addresses) {
      this.addresses = new Addresses();
      this.observe(this.addresses);
    }
    return this.addresses.of(element, (it) => this.findAddress(it));
  }

  /** Register an index for updates. */
  observe(index: TreeIndex): void {
    this.observers.push(index);
  }

  unobserve(index: TreeIndex): void {
    const at = this.observers.indexOf(index);
    if (at >= 0) this.observers.splice(at, 1);
  }

  /** The indexes that an Editor must update. */
  get indexes(): readonly TreeIndex[] {
    return this.observers;
  }

  /**
   * Charge the budget for visiting this many nodes.
   * @throws CibError `E2BIG` if it is exhausted
   */
  chargeVisits(nodes: number): void {
    this.budget?.spend(nodes * COST.visit);
  }

  private withId(id: string): readonly Element[] {
    const found = this.idIndex().find(id);
    this.chargeVisits(found.length);
    return found;
  }

  private sorted(elements: readonly Element[]): readonly Element[] {
    this.chargeSorting(elements);
    return inOrder(elements, this.root);
  }

  private chargeSorting(elements: readonly Element[]): void {
    if (this.budget && elements.length > 1) for (const _ of this.root.walk()) this.chargeVisits(2);
  }

  private findAddress(element: Element): string | undefined {
    for (let at = element; at.parent; at = at.parent)
      if (hasPathSyntaxInId(at) || !this.isDistinct(at)) return undefined;
    return pathOf(element);
  }

  private idIndex(): IdIndex {
    if (!this.ids) {
      this.ids = new IdIndex();
      this.ids.add(this.root);
      this.observe(this.ids);
    }
    return this.ids;
  }
}

/** Whether the id contains a character that delimits path steps. */
export const hasPathSyntaxInId = ({ id }: Element): boolean => id !== undefined && /['/]/.test(id);

/** Elements of a tree, sorted into document order. */
export function inOrder(elements: readonly Element[], root: Element): readonly Element[] {
  if (elements.length < 2) return elements;
  if (elements.length < TREE_WALK_THRESHOLD) return [...elements].sort(inDocumentOrder);
  // Each comparison scans the siblings, so one tree walk is cheaper for many elements.
  const wanted = new Set(elements);
  return [...root.walk()].filter((element) => wanted.has(element));
}

const TREE_WALK_THRESHOLD = 50;

/** Negative if `a` precedes `b`. An ancestor precedes its descendants. */
export function inDocumentOrder(a: Element, b: Element): number {
  if (a === b) return 0;
  const chainA = chainTo(a);
  const chainB = chainTo(b);
  let i = 0;
  while (i < chainA.length && i < chainB.length && chainA[i] === chainB[i]) i++;
  if (i === chainA.length || i === chainB.length) return chainA.length - chainB.length;
  return positionOf(chainA[i] as Element) - positionOf(chainB[i] as Element);
}

function chainTo(element: Element): Element[] {
  const chain: Element[] = [];
  for (let at: Element | null = element; at; at = at.parent) chain.push(at);
  return chain.reverse();
}

/** Is `element` the ancestor itself or below it? */
export function isWithin(element: Element, ancestor: Element): boolean {
  for (let at: Element | null = element; at; at = at.parent) if (at === ancestor) return true;
  return false;
}
