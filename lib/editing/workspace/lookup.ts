import { possibleMentionsOf, targetsOf } from '../../../cib/references/names.js';
import { type Element, equal, positionOf } from '../../../cib/xml/element.js';
import { type ConfiguredObject, objectAt, objectsOf } from '../objects/configured.js';
import type { TakenIds } from '../objects/identity.js';
import { NODE } from '../objects/kinds.js';
import { mayNameNode, nodeNamesIn } from './nodes.js';

/** The indexes of a configuration. Each is built on first use, and then updated incrementally. */
export class Lookup {
  private objectIndex: ObjectIndex | undefined;
  private idIndex: IdIndex | undefined;
  private referrerIndex: Buckets | undefined;
  private mentionIndex: Buckets | undefined;
  private readonly pairIndexes = new Map<Element | null, Buckets>();
  /** Cache for `isCopyOf`: maps an element to its equal original until the element changes. */
  private readonly originals = new Map<Element, Element>();
  private cachedNodeNames: readonly string[] | undefined;

  constructor(readonly cib: Element) {}

  get objects(): ObjectIndex {
    this.objectIndex ??= new ObjectIndex(this.cib);
    return this.objectIndex;
  }

  get ids(): IdIndex {
    if (!this.idIndex) {
      this.idIndex = new IdIndex();
      for (const element of this.configured()) this.idIndex.count(element, 1);
    }
    return this.idIndex;
  }

  get allNodes(): readonly string[] {
    this.cachedNodeNames ??= nodeNamesIn(this.cib);
    return this.cachedNodeNames;
  }

  /** The elements that refer to an id, in document order. */
  referrersOf(id: string): Element[] {
    this.referrerIndex ??= new Buckets(targetsOf, this.configured());
    return inDocumentOrder(this.referrerIndex.get(id));
  }

  /** The elements that may mention a name in free text. */
  mentioning(name: string): Element[] {
    this.mentionIndex ??= new Buckets(possibleMentionsOf, this.configured());
    return this.mentionIndex.get(name);
  }

  /** The first name-value pair of that name in a set. */
  pairIn(set: Element, name: string): Element | undefined {
    const pairs = this.pairIndexes.get(set) ?? new Buckets((pair) => [pair.get('name') ?? ''], set.elements('nvpair'));
    this.pairIndexes.set(set, pairs);
    return inDocumentOrder(pairs.get(name))[0];
  }

  /** Whether `element` equals `original`. The result is cached, so `original` must be immutable. */
  isCopyOf(original: Element, element: Element): boolean {
    if (this.originals.get(element) === original) return true;
    const isEqual = equal(original, element, true);
    if (isEqual) this.originals.set(element, original);
    return isEqual;
  }

  /** Invalidates cached comparisons. Call it before changing an element's attributes or children. */
  touch(element: Element): void {
    for (let above: Element | null = element; above; above = above.parent) this.originals.delete(above);
  }

  /** Indexes a newly inserted element, but not its children. */
  add(element: Element): void {
    if (mayNameNode(element)) this.cachedNodeNames = undefined;
    this.objectIndex?.add(element);
    this.idIndex?.count(element, 1);
    this.mentionIndex?.add(element);
    this.referrerIndex?.add(element);
    if (element.name === 'nvpair') this.pairIndexes.get(element.parent)?.add(element);
  }

  /** Unindexes an element, but not its children. Call it before removing the element or changing its attributes. */
  delete(element: Element): void {
    if (mayNameNode(element)) this.cachedNodeNames = undefined;
    this.originals.delete(element);
    this.objectIndex?.delete(element);
    this.idIndex?.count(element, -1);
    this.mentionIndex?.delete(element);
    this.referrerIndex?.delete(element);
    if (element.name === 'nvpair') this.pairIndexes.get(element.parent)?.delete(element);
  }

  /** Free the reserved ids that were not used. */
  releaseIds(): void {
    this.idIndex?.release();
  }

  private configured(): Iterable<Element> {
    return this.cib.child('configuration')?.walk() ?? [];
  }
}

/** Elements by each of their keys. */
class Buckets {
  private readonly buckets = new Map<string, Set<Element>>();

  constructor(
    private readonly keysOf: (element: Element) => readonly string[],
    elements: Iterable<Element>,
  ) {
    for (const element of elements) this.add(element);
  }

  get(key: string): Element[] {
    return [...(this.buckets.get(key) ?? [])];
  }

  add(element: Element): void {
    for (const key of this.keysOf(element))
      this.buckets.set(key, (this.buckets.get(key) ?? new Set<Element>()).add(element));
  }

  delete(element: Element): void {
    for (const key of this.keysOf(element)) this.buckets.get(key)?.delete(element);
  }
}

export function inDocumentOrder(elements: Element[]): Element[] {
  if (elements.length < 2) return elements;
  const pathOf = (element: Element): number[] =>
    element.parent ? [...pathOf(element.parent), positionOf(element)] : [];
  const compare = (a: readonly number[], b: readonly number[]): number => {
    const at = a.findIndex((position, depth) => position !== b[depth]);
    return at < 0 ? a.length - b.length : (a[at] as number) - (b[at] ?? -1);
  };
  return elements
    .map((element) => ({ element, path: pathOf(element) }))
    .sort((a, b) => compare(a.path, b.path))
    .map(({ element }) => element);
}

/** The ids in the configuration, and those reserved for elements that an edit is about to add. */
export class IdIndex implements TakenIds {
  private readonly counts = new Map<string, number>();
  private readonly reserved = new Set<string>();

  has(id: string): boolean {
    return (this.counts.get(id) ?? 0) > 0 || this.reserved.has(id);
  }

  add(id: string): void {
    this.reserved.add(id);
  }

  /** Free the id of an element that an edit has removed directly. */
  delete(id: string): void {
    this.counts.delete(id);
    this.reserved.delete(id);
  }

  count({ id }: Element, by: 1 | -1): void {
    if (id === undefined) return;
    this.counts.set(id, (this.counts.get(id) ?? 0) + by);
    this.reserved.delete(id);
  }

  release(): void {
    this.reserved.clear();
  }
}

class ObjectIndex {
  private readonly byElement = new Map<Element, ConfiguredObject>();
  /** Objects other than nodes, by id. They share an id only in an invalid CIB, or across namespaces. */
  private readonly nonNodes = new Map<string, readonly ConfiguredObject[]>();
  private readonly nodes = new Map<string, readonly ConfiguredObject[]>();
  private listed: readonly ConfiguredObject[] | undefined;
  private readonly byKind = new Map<string, readonly ConfiguredObject[]>();
  private names: readonly string[] | undefined;

  constructor(private readonly cib: Element) {
    this.listed = objectsOf(cib);
    for (const object of this.listed) this.register(object);
  }

  get all(): readonly ConfiguredObject[] {
    this.listed ??= objectsOf(this.cib).map((object) => this.byElement.get(object.element) ?? object);
    return this.listed;
  }

  get nodeNames(): readonly string[] {
    this.names ??= this.ofKind(NODE.name)
      .map(({ element }) => element.get('uname') ?? '')
      .sort();
    return this.names;
  }

  ofKind(name: string): readonly ConfiguredObject[] {
    let objects = this.byKind.get(name);
    if (!objects) this.byKind.set(name, (objects = this.all.filter(({ kind }) => kind.name === name)));
    return objects;
  }

  unordered(name: string): ConfiguredObject[] {
    return [...this.byElement.values()].filter(({ kind }) => kind.name === name);
  }

  other(id: string): ConfiguredObject | undefined {
    return this.nonNodes.get(id)?.[0];
  }

  node(name: string): ConfiguredObject | undefined {
    return this.nodes.get(name)?.at(-1);
  }

  named(id: string): ConfiguredObject[] {
    return [...new Set(this.nodes.get(id)), ...(this.nonNodes.get(id) ?? [])];
  }

  add(element: Element): void {
    const object = objectAt(element);
    if (!object) return;
    this.register(object);
    this.invalidate(object);
  }

  delete(element: Element): void {
    const object = this.byElement.get(element);
    if (!object) return;
    this.byElement.delete(element);
    this.updateBuckets(object, (bucket) => bucket.filter((each) => each !== object));
    this.invalidate(object);
  }

  private register(object: ConfiguredObject): void {
    this.byElement.set(object.element, object);
    this.updateBuckets(object, (bucket) =>
      bucket.length === 0 ? [object] : [...bucket, object].sort((a, b) => a.kind.rank - b.kind.rank),
    );
  }

  /** Update each bucket that lists an object. */
  private updateBuckets(
    { kind, id, element }: ConfiguredObject,
    change: (bucket: readonly ConfiguredObject[]) => readonly ConfiguredObject[],
  ): void {
    const lists = kind === NODE ? this.nodes : this.nonNodes;
    for (const key of kind === NODE ? [id, element.get('uname') ?? ''] : [id]) {
      lists.set(key, change(lists.get(key) ?? []));
    }
  }

  private invalidate({ kind }: ConfiguredObject): void {
    this.listed = undefined;
    this.byKind.delete(kind.name);
    if (kind === NODE) this.names = undefined;
  }
}
