import { findingAt, type SchemaFinding } from '../schema/finding.js';
import { type Identifiers, identifiersIn } from '../schema/identifiers.js';
import type { Version } from '../schema/versions.js';
import type { Element } from '../xml/element.js';

/**
 * An index of the ids and references in a configuration. It is updated incrementally with `add` and `remove`, so the
 * cost of checking for duplicates and dangling references is proportional to the size of a change.
 */
export class ReferenceIndex {
  private readonly identifiers: ReadonlyMap<string, Identifiers>;
  private readonly owners = new Map<string, Set<Element>>();
  private readonly referrers = new Map<string, Map<Element, Set<string>>>();
  private readonly duplicated = new Set<string>();
  private readonly dangling = new Set<string>();

  constructor(version: Version) {
    this.identifiers = identifiersIn(version);
  }

  /** Index of the configuration of a whole CIB. */
  static of(root: Element, version: Version): ReferenceIndex {
    const index = new ReferenceIndex(version);
    index.add(root);
    return index;
  }

  /** Index a subtree after it has been attached. */
  add(subtree: Element): void {
    for (const element of configurationOf(subtree)) this.indexElement(element);
  }

  /** Remove a subtree from the index before it is detached. */
  remove(subtree: Element): void {
    for (const element of configurationOf(subtree)) this.unindexElement(element);
  }

  /** Index a single element after its attributes have changed. */
  addOne(element: Element): void {
    if (!isStatus(element)) this.indexElement(element);
  }

  /** Remove a single element from the index before its attributes change. */
  removeOne(element: Element): void {
    if (!isStatus(element)) this.unindexElement(element);
  }

  /** The element with that id; the first one added, should there be several. */
  find(id: string): Element | undefined {
    return this.owners.get(id)?.values().next().value;
  }

  /** True if every id is unique and every reference resolves. */
  get sound(): boolean {
    return this.duplicated.size === 0 && this.dangling.size === 0;
  }

  /** The elements that repeat an id, each with the first element that has it. */
  repeated(): { readonly id: string; readonly element: Element; readonly first: Element }[] {
    return [...this.duplicated].flatMap((id) => {
      const [first, ...others] = this.owners.get(id) ?? [];
      return first ? others.map((element) => ({ id, element, first })) : [];
    });
  }

  /** One finding for each repeated id. */
  duplicates(): SchemaFinding[] {
    return this.repeated().map(({ id, element }) => findingAt(element, `ID ${id} redefined`, 'id'));
  }

  /** One finding for each attribute that refers to an unknown id. */
  unresolved(): SchemaFinding[] {
    return [...this.dangling].flatMap((id) =>
      [...(this.referrers.get(id) ?? [])].flatMap(([element, attributes]) =>
        [...attributes].map((attribute) =>
          findingAt(element, `IDREF attribute ${attribute} references an unknown ID "${id}"`, attribute),
        ),
      ),
    );
  }

  private indexElement(element: Element): void {
    const typed = this.identifiers.get(element.name);
    if (!typed) return;
    for (const name of typed.ids) this.addOwner(element, element.get(name)?.trim());
    for (const name of typed.references) this.addReferrer(element, name, element.get(name)?.trim());
  }

  private unindexElement(element: Element): void {
    const typed = this.identifiers.get(element.name);
    if (!typed) return;
    for (const name of typed.ids) this.removeOwner(element, element.get(name)?.trim());
    for (const name of typed.references) this.removeReferrer(element, element.get(name)?.trim());
  }

  private addOwner(element: Element, id: string | undefined): void {
    if (id === undefined) return;
    const owners = this.owners.get(id) ?? new Set();
    this.owners.set(id, owners.add(element));
    if (owners.size > 1) this.duplicated.add(id);
    this.dangling.delete(id);
  }

  private removeOwner(element: Element, id: string | undefined): void {
    if (id === undefined) return;
    const owners = this.owners.get(id);
    if (!owners?.delete(element)) return;
    if (owners.size < 2) this.duplicated.delete(id);
    if (owners.size > 0) return;
    this.owners.delete(id);
    if (this.referrers.has(id)) this.dangling.add(id);
  }

  private addReferrer(element: Element, attribute: string, id: string | undefined): void {
    if (id === undefined) return;
    const referrers = this.referrers.get(id) ?? new Map<Element, Set<string>>();
    this.referrers.set(id, referrers.set(element, (referrers.get(element) ?? new Set()).add(attribute)));
    if (!this.owners.has(id)) this.dangling.add(id);
  }

  private removeReferrer(element: Element, id: string | undefined): void {
    if (id === undefined) return;
    const referrers = this.referrers.get(id);
    if (!referrers) return;
    referrers.delete(element);
    if (referrers.size > 0) return;
    this.referrers.delete(id);
    this.dangling.delete(id);
  }
}

/** The elements of a subtree, except the status section, whose ids and references are not checked. */
function* configurationOf(subtree: Element): IterableIterator<Element> {
  if (!subtree.parent && subtree.name === 'cib') {
    for (const section of subtree.elements()) yield* configurationOf(section);
  } else if (!isStatus(subtree)) {
    yield* subtree.walk();
  }
}

/** True for the status section and anything in it. */
export function isStatus(element: Element): boolean {
  for (let at = element; at.parent; at = at.parent) {
    if (at.name === 'status' && !at.parent.parent) return true;
  }
  return false;
}
