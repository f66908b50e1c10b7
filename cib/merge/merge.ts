import { ownId, targetsOf } from '../references/targets.js';
import { type Element, equal, type Node } from '../xml/element.js';
import { pathOf } from '../xml/path.js';
import { sameOrder } from './children.js';
import { type Conflict, nearestId, type Party, type Side, type Versions } from './conflict.js';
import { contradicts, mergeOrder, ORDERED } from './order.js';
import { isCollection, settingOf } from './settings.js';
import { childKeys, type Entry, elementAt, indexVersion, ROOT, type Version } from './version.js';

export interface Merged {
  /** Both sides' changes; where they conflict, those of the preferred side. */
  readonly element: Element;
  readonly conflicts: readonly Conflict[];
}

export interface MergeOptions {
  /** The side that wins all conflicts, or a choice for each; mine if absent. */
  readonly prefer?: Party | ((conflict: Conflict) => Party);
  /** Attributes of the root that are no part of the merge: theirs are kept. */
  readonly ignored?: ReadonlySet<string>;
}

/**
 * Merge two versions of a tree that have the same ancestor. Elements are the same if they have the same name
 * and id, wherever they are. The merge decides which nodes exist, then the parent of each, then attributes and
 * order. None of the trees is changed.
 */
export function mergeThreeWay(base: Element, mine: Element, theirs: Element, options: MergeOptions = {}): Merged {
  const versions = { base: indexVersion(base), mine: indexVersion(mine), theirs: indexVersion(theirs) };
  const merger = new Merger(versions, options);
  return { element: merger.run(), conflicts: merger.conflicts };
}

const NEVER_EMPTY = new Set(['group', 'tag', 'resource_set']);

const other = (party: Party): Party => (party === 'mine' ? 'theirs' : 'mine');

class Merger {
  readonly conflicts: Conflict[] = [];
  /** Nodes that are as one side has them, or absent if it lacks them. */
  private readonly takenFrom = new Map<string, Party>();
  /** Nodes that are merged as usual, but under the parent that one side gives them. */
  private readonly placedBy = new Map<string, Party>();
  /** Collections that go unless something is left in them. */
  private readonly dispensable = new Set<string>();
  private readonly referrers: Partial<Record<Party, Map<string, Element>>> = {};

  constructor(
    private readonly versions: Versions<Version>,
    private readonly options: MergeOptions,
  ) {}

  run(): Element {
    this.mergeEmptied();
    this.mergeDeletions('mine');
    this.mergeDeletions('theirs');
    this.mergeCreations();
    this.mergeSettings();
    return this.build(ROOT) as Element;
  }

  /** Each side took different members out of a container, and together they would leave it empty. */
  private mergeEmptied(): void {
    for (const [key, { node }] of this.versions.base) {
      if (node.kind !== 'element' || !NEVER_EMPTY.has(node.name)) continue;
      const members = this.each((version) => memberKeys(version, key));
      const areAllTaken = (party: Party): boolean =>
        members[party].length > 0 &&
        members[party].every((member) => members.base.includes(member) && !members[other(party)].includes(member));
      if (!areAllTaken('mine') || !areAllTaken('theirs')) continue;
      const winner = this.memberConflict(key);
      const isDeleted = (part: string): boolean => !this.versions[other(winner)].has(part);
      for (const member of members[winner]) {
        if (isDeleted(member)) this.award(member, winner, isDeleted);
        else this.placedBy.set(member, winner);
      }
    }
  }

  /** Decide about everything that `keeper` still has and the other side deleted. */
  private mergeDeletions(keeper: Party): void {
    const deleter = other(keeper);
    const { base, [keeper]: kept, [deleter]: remaining } = this.versions;
    const isDeleted = (key: string): boolean => !remaining.has(key) && base.has(key);
    const subtree = (key: string): string[] => [key, ...childKeys(kept, key).filter(isDeleted).flatMap(subtree)];
    for (const key of kept.keys()) {
      if (!isDeleted(key) || this.takenFrom.has(key)) continue;
      const elements = this.elements(key);
      const element = elements[keeper];
      const hasMoved = kept.get(key)?.parent !== base.get(key)?.parent;
      const isPlainCollection = element && isCollection(element) && isCollection(elements.base as Element);
      if (isPlainCollection && !hasMoved && !this.referrer(keeper, key)) {
        this.dispensable.add(key);
        continue;
      }
      const parts = subtree(key);
      const referrer = parts.map((part) => this.referrer(keeper, part)).find(Boolean);
      const isContested = referrer !== undefined || parts.some((part) => this.isChanged(keeper, part));
      const winner = isContested ? this.conflict(key, elements, referrer && { referrer }) : deleter;
      this.award(key, winner, (part) => !remaining.has(part));
    }
  }

  /** Two different objects created under one id are not blended into a third. */
  private mergeCreations(): void {
    const isNew = (key: string): boolean => !this.versions.base.has(key);
    for (const key of this.versions.mine.keys()) {
      if (!isNew(key) || this.takenFrom.has(key)) continue;
      const elements = this.elements(key);
      const { mine, theirs } = elements;
      if (!mine || !theirs || equal(mine, theirs) || isBlendable(mine, theirs)) continue;
      this.award(key, this.conflict(key, elements), isNew);
    }
  }

  /** Keep one definition of a setting that both sides added under different ids. */
  private mergeSettings(): void {
    const theirSettings = this.addedSettings('theirs');
    for (const [setting, myKey] of this.addedSettings('mine')) {
      const theirKey = theirSettings.get(setting);
      if (theirKey === undefined) continue;
      const mine = elementAt(this.versions.mine, myKey) as Element;
      const theirs = elementAt(this.versions.theirs, theirKey) as Element;
      const isSame = equal(mine.clone().set('id', theirs.id ?? ''), theirs);
      const winner = isSame ? 'theirs' : this.conflict(myKey, { base: undefined, mine, theirs });
      const loser = winner === 'mine' ? theirKey : myKey;
      this.takenFrom.set(loser, winner);
      this.dispensable.add(this.versions[other(winner)].get(loser)?.parent as string);
    }
  }

  private addedSettings(party: Party): Map<string, string> {
    const { base, [party]: own, [other(party)]: others } = this.versions;
    const keys = new Map<string, string>();
    for (const [key, { node, parent = ROOT }] of own) {
      if (base.has(key) || others.has(key) || this.takenFrom.has(key) || node.kind !== 'element') continue;
      const setting = settingOf(node);
      if (setting !== undefined) keys.set(`${own.get(parent)?.parent} ${setting}`, key);
    }
    return keys;
  }

  /** Take a subtree from one side. Children that are not part of it, such as a group's members, are only placed. */
  private award(key: string, winner: Party, isPart: (key: string) => boolean): void {
    this.takenFrom.set(key, winner);
    this.placedBy.set(key, winner);
    for (const child of new Set([...childKeys(this.versions.mine, key), ...childKeys(this.versions.theirs, key)])) {
      if (!isPart(child)) this.placedBy.set(child, winner);
      else if (!this.takenFrom.has(child)) this.award(child, winner, isPart);
    }
  }

  /** Has a side changed this node itself: its attributes, its parent or its list of children? */
  private isChanged(party: Party, key: string): boolean {
    const [before, after] = [this.versions.base.get(key), this.versions[party].get(key)] as [Entry, Entry];
    if (before.node.kind !== 'element' || after.node.kind !== 'element') return false;
    return (
      before.parent !== after.parent ||
      !sameOrder(before.children, after.children) ||
      !equal(before.node.cloneShallow(), after.node.cloneShallow())
    );
  }

  /** An element by which a side has started to refer to a node. */
  private referrer(party: Party, key: string): Element | undefined {
    const element = elementAt(this.versions[party], key);
    const id = element && ownId(element);
    if (id === undefined) return undefined;
    this.referrers[party] ??= addedReferences(this.versions.base, this.versions[party]);
    return this.referrers[party].get(id);
  }

  private exists(key: string): boolean {
    const party = this.takenFrom.get(key);
    return party === undefined || this.versions[party].has(key);
  }

  private parentOf(key: string): string | undefined {
    const parents = this.each((version) => version.get(key)?.parent);
    const { base, mine, theirs } = parents;
    if (mine === theirs || mine === undefined || theirs === undefined) return mine ?? theirs;
    let party = this.placedBy.get(key);
    if (!party && (mine === base || theirs === base)) party = mine === base ? 'theirs' : 'mine';
    party ??= this.conflict(
      key,
      this.each((version) => placeOf(elementAt(version, key))),
    );
    this.placedBy.set(key, party);
    // Both sides still have this node, so it must not disappear with a container.
    return this.exists(parents[party] as string) ? parents[party] : parents[other(party)];
  }

  private build(key: string): Node | undefined {
    const { node } = (this.versions.theirs.get(key) ?? this.versions.mine.get(key)) as Entry;
    if (node.kind !== 'element') return node.clone();
    const result = this.mergeAttributes(key);
    for (const child of this.mergeChildren(key, node.name)) {
      const built = this.build(child);
      if (built) result.append(built);
    }
    return result.children.length === 0 && this.dispensable.has(key) ? undefined : result;
  }

  private mergeAttributes(key: string): Element {
    const elements = this.elements(key);
    const { base, mine, theirs } = elements;
    const party = this.takenFrom.get(key);
    const result = ((party ? elements[party] : (theirs ?? mine)) as Element).cloneShallow();
    if (party || !mine || !theirs || sameOrder(mine.flat, theirs.flat)) return result;
    for (const attribute of new Set([...theirs.attributeNames(), ...mine.attributeNames()])) {
      if (key === ROOT && this.options.ignored?.has(attribute)) continue;
      const values = { base: base?.get(attribute), mine: mine.get(attribute), theirs: theirs.get(attribute) };
      if (values.mine === values.base || values.mine === values.theirs) continue;
      if (values.theirs !== values.base && this.conflict(key, values, { attribute }) === 'theirs') continue;
      if (values.mine === undefined) result.unset(attribute);
      else result.set(attribute, values.mine);
    }
    return result;
  }

  private mergeChildren(key: string, name: string): readonly string[] {
    const orders = this.each((version) => childKeys(version, key));
    if (sameOrder(orders.mine, orders.theirs)) return orders.mine;
    const belongs = (child: string): boolean => this.exists(child) && this.parentOf(child) === key;
    const wanted = new Set([...orders.mine, ...orders.theirs].filter(belongs));
    const merged = mergeOrder(orders, wanted, this.takenFrom.get(key));
    if (!ORDERED.has(name) || this.takenFrom.has(key)) return merged;
    const members = this.each((version) => memberKeys(version, key));
    return contradicts(merged, members) ? mergeOrder(orders, wanted, this.memberConflict(key)) : merged;
  }

  private memberConflict(key: string): Party {
    const ids = this.each((version) => memberKeys(version, key).map((child) => elementAt(version, child)?.id ?? ''));
    return this.conflict(key, ids);
  }

  /** Record a conflict. @returns the side that wins it */
  private conflict(key: string, sides: Versions<Side>, details?: Pick<Conflict, 'attribute' | 'referrer'>): Party {
    const { mine, theirs } = this.elements(key);
    const element = (mine ?? theirs) as Element;
    const conflict = { element, path: pathOf(element), id: nearestId(element), ...details, ...sides };
    this.conflicts.push(conflict);
    const { prefer = 'mine' } = this.options;
    return typeof prefer === 'string' ? prefer : prefer(conflict);
  }

  private elements(key: string): Versions<Element | undefined> {
    return this.each((version) => elementAt(version, key));
  }

  private each<T>(read: (version: Version) => T): Versions<T> {
    const { base, mine, theirs } = this.versions;
    return { base: read(base), mine: read(mine), theirs: read(theirs) };
  }
}

/** Children other than comments and attribute sets. */
const memberKeys = (version: Version, key: string): string[] =>
  childKeys(version, key).filter((child) => {
    const element = elementAt(version, child);
    return element !== undefined && !isCollection(element);
  });

function placeOf(element: Element | undefined): string | undefined {
  const parent = element?.parent;
  return parent ? `in ${parent.name} ${parent.id ?? ''}`.trimEnd() : undefined;
}

/** Can two elements that were created independently be merged part by part? */
function isBlendable(mine: Element, theirs: Element): boolean {
  if (mine.name === 'node' || (isCollection(mine) && isCollection(theirs))) return true;
  const areLeaves = mine.children.length + theirs.children.length === 0;
  return areLeaves && sameOrder(mine.attributeNames().sort(), theirs.attributeNames().sort());
}

/** The references that a version has and its base does not: the referring element, by target id. */
function addedReferences(base: Version, version: Version): Map<string, Element> {
  const found = new Map<string, Element>();
  for (const [key, { node }] of version) {
    if (node.kind !== 'element') continue;
    for (const target of targetsOf(node)) {
      const before = elementAt(base, key);
      if (!before || !targetsOf(before).includes(target)) found.set(target, node);
    }
  }
  return found;
}
