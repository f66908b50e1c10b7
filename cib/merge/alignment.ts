import { ownId, type Renamer, targetsOf } from '../references/names.js';
import { kindsOf, type Renaming, renamerOf } from '../references/rename.js';
import { plainTree, type Tree } from '../references/tree.js';
import { type Element, equal, type Node } from '../xml/element.js';
import type { Side, Versions } from './conflict.js';
import { matchEntries } from './entries.js';
import { readerOf } from './meaning.js';
import { isObject, objectKeyOf, objectsIn } from './objects.js';
import { type Doubt, type Match, Pairing } from './pairing.js';
import type { Renames } from './recorded.js';
import { matchObjects, suspectRenames } from './renames.js';
import { nameOf, type Reader, ruleOf } from './table.js';
import { type Appearance, otherSide, SIDES, Unit, VERSIONS, type Version } from './unit.js';

type Matches = Record<Side, Map<Node, Match<Node>>>;

/** Each side's recorded renames and deletions. */
export type Recorded = Readonly<Partial<Record<Side, Renames | undefined>>>;

export const eachVersion = <T>(read: (version: Version) => T): Versions<T> => ({
  base: read('base'),
  mine: read('mine'),
  theirs: read('theirs'),
});

/** Matches the corresponding elements in three versions of a configuration. Each match is a unit. */
export class Alignment {
  readonly root: Unit;
  /** Objects, each container before its members in the base, and then all other units. */
  readonly units: Unit[] = [];
  readonly readers: Versions<Reader>;
  /** Like `readers`, but they normalize equivalent spellings of a value. */
  readonly canonicalReaders: Versions<Reader>;
  readonly trees: Versions<Tree>;
  /** Whether any object has different ids, or any id names different objects, across the versions. */
  hasRenames = false;
  private readonly unitsByNode = eachVersion(() => new Map<Node, Unit>());
  private objects: readonly Unit[] = [];
  private readonly objectIndexes: Partial<Record<Version, Map<string, Unit>>> = {};
  private readonly baseRenamers: Partial<Record<Version, Renamer>> = {};
  private readonly owners: Partial<Record<Version, Map<string, Unit>>> = {};
  private readonly referrers: Partial<Record<Version, Map<Unit, Set<Unit>>>> = {};

  /** @param guesses resolve uncertain matches by the likelier interpretation, so that they cause no conflicts */
  constructor(
    roots: Versions<Element>,
    private readonly recorded: Recorded = {},
    private readonly guesses = false,
  ) {
    const keysIn =
      (version: Version): Renamer =>
      (name, kind) => {
        if (kind === 'reference') return this.objectsById(version).get(name)?.key ?? name;
        return this.hasRenames ? this.baseNames(version)(name, kind) : name;
      };
    this.trees = eachVersion((version) => plainTree(roots[version]));
    this.readers = eachVersion((version) => readerOf(keysIn(version)));
    this.canonicalReaders = eachVersion((version) => readerOf(keysIn(version), true));
    const base = objectsIn(roots.base);
    this.alignObjects(eachVersion((version) => (roots[version] === roots.base ? base : objectsIn(roots[version]))));
    this.root = this.create(roots.base);
    for (const version of VERSIONS) this.place(this.root, version, roots[version]);
    for (const unit of [this.root, ...this.objects]) this.alignChildren(unit);
  }

  /** The unit of an XML node; undefined if the node is only part of a unit. */
  unitOf(version: Version, node: Node): Unit | undefined {
    return this.unitsByNode[version].get(node);
  }

  /** Whether the unit is equal in both versions, including its ids and the objects that they refer to. */
  isIdentical(unit: Unit, a: Version, b: Version): boolean {
    if (unit.isUntouched) return true;
    const left = unit[a]?.node;
    const right = unit[b]?.node;
    return !this.hasRenames && left !== undefined && right !== undefined && (left === right || equal(left, right));
  }

  /** The unit that has or contains an id which references can point to. */
  ownerOf(version: Version, id: string): Unit | undefined {
    return this.objectsById(version).get(id) ?? this.innerOwners(version).get(id);
  }

  /** The units that refer to a unit or, if it is merged as a whole, to a part of it. */
  referrersOf(version: Version, target: Unit): ReadonlySet<Unit> {
    this.referrers[version] ??= this.findReferrers(version);
    return this.referrers[version].get(target) ?? NO_UNITS;
  }

  /** The units that a version of a unit refers to. */
  targetsOf(version: Version, unit: Unit): Unit[] {
    return ownElements(unit, version)
      .flatMap(targetsOf)
      .flatMap((id) => this.ownerOf(version, id) ?? []);
  }

  /** @param idOf the id that an object is to have instead of the one in `version` */
  renamings(version: Version, idOf: (object: Unit) => string | undefined): Renaming[] {
    return [...this.objectsById(version)].flatMap(([from, unit]) => {
      const to = idOf(unit) ?? from;
      return to === from ? [] : [{ from, to, kinds: kindsOf(unit.element(version) as Element) }];
    });
  }

  private baseNames(version: Version): Renamer {
    this.baseRenamers[version] ??= renamerOf(this.renamings(version, (unit) => unit.element('base')?.id));
    return this.baseRenamers[version];
  }

  private objectsById(version: Version): Map<string, Unit> {
    if (this.objectIndexes[version]) return this.objectIndexes[version];
    const index = new Map<string, Unit>();
    for (const unit of this.objects) {
      const id = unit.rule.namespace === 'id' ? unit.element(version)?.id : undefined;
      if (id !== undefined && !index.has(id)) index.set(id, unit);
    }
    this.objectIndexes[version] = index;
    return index;
  }

  private innerOwners(version: Version): Map<string, Unit> {
    if (this.owners[version]) return this.owners[version];
    const owners = new Map<string, Unit>();
    for (const unit of this.units) {
      for (const element of ownElements(unit, version)) {
        const id = isObject(element) ? undefined : ownId(element);
        if (id !== undefined) owners.set(id, unit);
      }
    }
    this.owners[version] = owners;
    return owners;
  }

  private findReferrers(version: Version): Map<Unit, Set<Unit>> {
    const referrers = new Map<Unit, Set<Unit>>();
    for (const unit of this.units) {
      for (const target of this.targetsOf(version, unit)) {
        referrers.set(target, (referrers.get(target) ?? new Set<Unit>()).add(unit));
      }
    }
    return referrers;
  }

  private alignObjects(objects: Versions<Element[]>): void {
    const matched = {
      mine: matchObjects(objects.base, objects.mine, this.recorded.mine ?? []),
      theirs: matchObjects(objects.base, objects.theirs, this.recorded.theirs ?? []),
    };
    for (const side of this.guesses ? [] : SIDES) {
      suspectRenames(objects.base, matched[side], matched[otherSide(side)]);
    }
    const matches = { mine: matched.mine.matches, theirs: matched.theirs.matches };
    const units = this.link(objects, matches, (mine, theirs) => {
      const pairing = new Pairing(mine as Element[], theirs as Element[]);
      pairing.by(objectKeyOf, objectKeyOf);
      return pairing.matches;
    });
    this.objects = units;
    this.hasRenames = units.some((unit) => isRenamed(unit, 'mine') || isRenamed(unit, 'theirs'));
    for (const unit of units) {
      this.markIfUntouched(unit);
      if (!this.guesses && !unit.isUntouched) this.markUncertainIfRedefined(unit);
    }
  }

  /** A resource with a different agent, or a set with a different rule, may be a new object under the old name. */
  private markUncertainIfRedefined(unit: Unit): void {
    const identity = (version: Version): string | undefined => {
      const element = unit.element(version);
      return element && unit.rule.identity?.(element, this.readers[version]);
    };
    if (!unit.base || !unit.rule.identity) return;
    for (const side of SIDES) {
      if (unit[side] && identity(side) !== identity('base')) unit.doubts = { [side]: 'likely', ...unit.doubts };
    }
  }

  private alignChildren(unit: Unit): void {
    if (unit.isWhole) return;
    const entries = eachVersion((version) => ({
      nodes: (unit.element(version)?.children ?? []).filter((child) => !this.unitsByNode[version].get(child)?.isObject),
      reader: this.readers[version],
    }));
    const relation = this.guesses ? 'reverted' : 'edited';
    const created = this.link(
      eachVersion((version) => entries[version].nodes),
      {
        mine: matchEntries(entries.base, entries.mine, relation),
        theirs: matchEntries(entries.base, entries.theirs, relation),
      },
      (mine, theirs) =>
        matchEntries({ ...entries.mine, nodes: mine }, { ...entries.theirs, nodes: theirs }, 'independent'),
    );
    for (const version of VERSIONS) {
      const appearance = unit[version];
      if (appearance?.node.kind !== 'element') continue;
      appearance.children = appearance.node.children.flatMap((child) => this.unitsByNode[version].get(child) ?? []);
      for (const child of appearance.children) (child[version] as Appearance).parent = unit;
    }
    for (const child of created) this.alignChildren(child);
  }

  /** Most objects are untouched. Skipping them keeps the cost of a merge close to that of comparing the trees. */
  private markIfUntouched(unit: Unit): void {
    const base = unit.element('base');
    if (!base || unit.rule.members || unit.rule.unit === 'holder' || ACL_ELEMENTS.has(base.name)) return;
    const isSame = (side: Side): boolean =>
      unit.element(side)?.parent?.id === base.parent?.id &&
      unit.element(side)?.parent?.name === base.parent?.name &&
      this.isIdentical(unit, 'base', side);
    unit.isUntouched = isSame('mine') && isSame('theirs');
    if (unit.isUntouched) unit.isWhole = true;
  }

  /**
   * Create the units for a list of siblings.
   * @param matchAdded pairs the nodes that both sides added
   */
  private link(
    nodes: Versions<readonly Node[]>,
    matches: Matches,
    matchAdded: (mine: Node[], theirs: Node[]) => Map<Node, Match<Node>>,
  ): Unit[] {
    const first = this.units.length;
    if (this.guesses) resolveDoubts(matches);
    for (const node of nodes.base) this.place(this.create(node), 'base', node);
    for (const side of SIDES) {
      for (const [node, { earlier, doubt }] of matches[side]) {
        const unit = this.unitOf('base', earlier) as Unit;
        this.place(unit, side, node);
        if (doubt) unit.doubts = { ...unit.doubts, [side]: doubt };
      }
    }
    const [mine, theirs] = SIDES.map((side) => nodes[side].filter((node) => !matches[side].has(node))) as [
      Node[],
      Node[],
    ];
    const shared = mine.length > 0 && theirs.length > 0 ? matchAdded(mine, theirs) : undefined;
    for (const node of mine) this.place(this.create(node), 'mine', node);
    for (const node of theirs) {
      const counterpart = shared?.get(node)?.earlier;
      this.place(counterpart ? (this.unitOf('mine', counterpart) as Unit) : this.create(node), 'theirs', node);
    }
    return this.units.slice(first);
  }

  private create(node: Node): Unit {
    const unit = new Unit(`#${this.units.length}`, ruleOf(node));
    this.units.push(unit);
    return unit;
  }

  private place(unit: Unit, version: Version, node: Node): void {
    unit[version] = { node, parent: undefined, children: [] };
    this.unitsByNode[version].set(node, unit);
  }
}

const NO_UNITS: ReadonlySet<Unit> = new Set();

/** ACL objects are never marked as untouched, because a user's access also depends on their unchanged entries. */
const ACL_ELEMENTS = new Set(['acl_role', 'acl_target', 'acl_group']);

/** The elements that belong to a unit and to none of its children. */
export function ownElements(unit: Unit, version: Version): Element[] {
  const element = unit.element(version);
  if (!element) return [];
  return unit.isWhole ? [...element.walk()] : [element];
}

/**
 * Treat a likely match as certain, and a possible match as a deletion plus a creation. A likely match in `theirs` is
 * also split if `mine` deleted the element, because the replacement would otherwise be lost. If both sides replaced an
 * element, its match stays uncertain.
 */
function resolveDoubts(matches: Matches): void {
  const doubtsIn = (side: Side): Map<Node, Doubt | undefined> =>
    new Map([...matches[side].values()].map(({ earlier, doubt }) => [earlier, doubt]));
  if (SIDES.every((side) => [...matches[side].values()].every(({ doubt }) => !doubt))) return;
  const doubts = { mine: doubtsIn('mine'), theirs: doubtsIn('theirs') };
  for (const side of SIDES) {
    const others = doubts[otherSide(side)];
    for (const [node, { earlier, doubt }] of matches[side]) {
      if (!doubt || others.get(earlier)) continue;
      if (doubt === 'likely' && (side === 'mine' || others.has(earlier))) matches[side].set(node, { earlier });
      else matches[side].delete(node);
    }
  }
}

export const isRenamed = (unit: Unit, side: Side): boolean => {
  const before = unit.element('base');
  const after = unit.element(side);
  return unit.isObject && before !== undefined && after !== undefined && nameOf(before) !== nameOf(after);
};
