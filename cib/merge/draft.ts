import { groupBy } from '../order/lists.js';
import { removeFrom } from '../references/constraints.js';
import { ownId, referenceAttributes, rewritten } from '../references/names.js';
import { plainTree, type Tree } from '../references/tree.js';
import { Element, type Node } from '../xml/element.js';
import { eachVersion } from './alignment.js';
import { attributeAspect, ELEMENT, GENERATED_ID, isMovable, NAME, PLACE, sequencesOf, VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import { type Decisions, ORDER } from './decisions.js';
import { isObject } from './objects.js';
import { mergeOrder } from './order.js';
import { otherSide, type Unit } from './unit.js';

/** An attribute of the merged tree that refers to ids, as `side` wrote it. */
export interface Reference {
  readonly unit: Unit;
  readonly aspect: string;
  readonly side: Side;
  readonly element: Element;
  readonly attribute: string;
}

/** A reference whose target is not in the merged tree. */
export interface BrokenReference extends Reference {
  readonly target: Unit;
}

/** The tree that the decisions so far yield. It may still be inconsistent. */
export class MergedTree {
  readonly root: Element;
  readonly tree: Tree;
  /** The merged node of each unit in the tree. */
  readonly nodes = new Map<Unit, Node>();
  readonly broken: BrokenReference[] = [];
  private readonly references: Reference[] = [];
  /** The members of pruned constraints whose resources are gone. */
  private readonly lostMembers: Element[] = [];
  private readonly contents: Map<Unit, Unit[]>;

  constructor(private readonly decisions: Decisions) {
    const { units, root } = decisions.alignment;
    this.contents = groupBy(units, (unit) => this.parentOf(unit));
    this.root = this.build(root) as Element;
    this.deduplicateIds();
    for (const reference of this.references) this.retarget(reference);
    this.tree = plainTree(this.root);
    for (const [element, references] of groupBy(this.lostMembers, ({ parent }) => parent?.parent as Element)) {
      removeFrom(this.tree, { element, resource: '', references });
    }
  }

  element(unit: Unit): Element | undefined {
    const node = this.nodes.get(unit);
    return node?.kind === 'element' ? node : undefined;
  }

  childrenOf(unit: Unit): Unit[] {
    return (this.contents.get(unit) ?? []).filter((child) => this.nodes.has(child));
  }

  /** The unit's parent in the result. If its container is dropped, a resource gets another parent and is kept. */
  private parentOf(unit: Unit): Unit | undefined {
    const { decisions } = this;
    if (!isMovable(unit)) return unit.appearance.parent;
    const side = decisions.sideOf(unit, PLACE);
    const sides = decisions.isRollback ? [side] : [side, otherSide(side)];
    const parents = decisions.released.has(unit) ? [] : sides.flatMap((each) => unit[each]?.parent ?? []);
    const top = (each: Unit): Unit => (each.isObject && each.appearance.parent ? top(each.appearance.parent) : each);
    return parents.find((parent) => !parent.isObject || decisions.isWanted(parent)) ?? top(unit);
  }

  private build(unit: Unit): Node | undefined {
    const { decisions } = this;
    const isWanted = decisions.isWanted(unit);
    if (!isWanted && (!unit.isWrapper || decisions.isDecided(unit) || !(unit.mine ?? unit.theirs))) return undefined;
    const node = unit.isWhole ? this.buildWhole(unit) : this.buildParts(unit);
    if (unit.isWrapper && isEmpty(node as Element) && (!isWanted || wasOnlyForContent(unit))) return undefined;
    this.nodes.set(unit, node);
    return node;
  }

  private buildWhole(unit: Unit): Node {
    const side = this.decisions.sideOf(unit, VALUE);
    const node = (unit[side] ?? unit.appearance).node.clone();
    if (node.kind !== 'element') return node;
    if (unit.isObject) this.copyAttribute(unit, node, unit.rule.name ?? 'id');
    const writers = this.fillSets(unit, node);
    for (const element of node.walk()) {
      for (const attribute of referenceAttributes(element).filter((name) => element.has(name))) {
        this.references.push({ unit, aspect: VALUE, side: writers?.get(element) ?? side, element, attribute });
      }
    }
    return node;
  }

  /**
   * Give a constraint's sets the members of both sides, if that was decided.
   * @returns the side of each member
   */
  private fillSets(unit: Unit, constraint: Element): Map<Element, Side> | undefined {
    const members = this.decisions.setMembers.get(unit);
    if (!members) return undefined;
    const writers = new Map<Element, Side>();
    for (const [at, set] of constraint.elements('resource_set').entries()) {
      for (const member of set.elements('resource_ref')) member.remove();
      for (const { side, element } of members[at] ?? []) writers.set(set.append(element.clone()), side);
    }
    return writers;
  }

  private buildParts(unit: Unit): Element {
    const { decisions } = this;
    const mine = unit.element('mine');
    const theirs = unit.element('theirs');
    const element = new Element((unit.element(decisions.sideOf(unit, ELEMENT)) ?? theirs ?? (mine as Element)).name);
    for (const attribute of new Set([...(theirs?.attributeNames() ?? []), ...(mine?.attributeNames() ?? [])])) {
      const side = this.copyAttribute(unit, element, attribute);
      if (!element.has(attribute) || !referenceAttributes(element).includes(attribute)) continue;
      this.references.push({ unit, aspect: attributeAspect(unit, attribute), side, element, attribute });
    }
    const children = orderChildren(unit, new Set(this.contents.get(unit)), decisions.chosenSide(unit, ORDER));
    // Schemas before 2.10 require an alert's recipients last.
    if (element.name === 'alert') children.sort((a, b) => Number(isRecipient(a)) - Number(isRecipient(b)));
    for (const child of children) {
      const node = this.build(child);
      if (node) element.append(node);
    }
    return element;
  }

  /** @returns the side that supplied the value */
  private copyAttribute(unit: Unit, element: Element, attribute: string): Side {
    const aspect = attributeAspect(unit, attribute);
    let side = this.decisions.sideOf(unit, aspect);
    if (!unit[side] && (aspect === NAME || aspect === GENERATED_ID)) side = otherSide(side);
    const value = unit.element(side)?.get(attribute);
    if (value === undefined) element.unset(attribute);
    else element.set(attribute, value);
    return side;
  }

  /** Both sides may have generated the same id. An object has priority, then the element that has it in the cluster. */
  private deduplicateIds(): void {
    const usedIds = new Set<string>();
    const repeated = new Set<string>();
    for (const element of this.root.walk()) {
      const id = xmlIdOf(element);
      if (id !== undefined && usedIds.size === usedIds.add(id).size) repeated.add(id);
    }
    if (repeated.size === 0) return;
    const owned = [...this.nodes].flatMap(([unit, node]) => {
      const elements = node.kind !== 'element' ? [] : unit.isWhole ? [...node.walk()] : [node];
      return elements.filter((element) => repeated.has(xmlIdOf(element) ?? '')).map((element) => ({ unit, element }));
    });
    for (const [id, owners] of groupBy(owned, ({ element }) => element.id)) {
      const keeper =
        owners.find(({ element }) => isObject(element)) ??
        owners.find(({ unit }) => this.decisions.alignment.ownerOf('theirs', id) === unit) ??
        owners[0];
      for (const { element } of owners.filter((owner) => owner !== keeper && !isObject(owner.element))) {
        let count = 0;
        while (usedIds.has(`${id}-${count}`)) count++;
        usedIds.add(`${id}-${count}`);
        element.set('id', `${id}-${count}`);
      }
    }
  }

  /** Update a reference to its targets' merged ids. A reference that was already dangling is unchanged. */
  private retarget(reference: Reference): void {
    const { unit, side, element, attribute } = reference;
    const mergedId = (id: string): string => {
      const target = this.decisions.alignment.ownerOf(side, id);
      if (!target) return id;
      const merged = this.element(target);
      const container = this.decisions.redirected.get(unit)?.get(target);
      const mergedContainer = container && this.element(container);
      if (mergedContainer?.some((part) => part === merged)) return mergedContainer.id as string;
      const found = target.element(side)?.id === id ? merged?.id : merged?.some((part) => part.id === id) && id;
      if (found) return found;
      if (element.name === 'resource_ref' && this.decisions.pruned.has(unit)) this.lostMembers.push(element);
      else this.broken.push({ ...reference, target });
      return id;
    };
    element.set(attribute, rewritten(element, attribute, element.get(attribute) as string, mergedId));
  }
}

/** Nodes and ACL users have ids of another namespace. */
const xmlIdOf = (element: Element): string | undefined =>
  element.name === 'node' || element.name === 'acl_target' ? undefined : ownId(element);

const isEmpty = (wrapper: Element): boolean =>
  wrapper.children.length === 0 && wrapper.attributeNames().every((name) => name === 'id');

/** Whether a wrapper exists only to contain children. It is dropped if the merge leaves it none. */
const wasOnlyForContent = ({ base, mine, theirs }: Unit): boolean =>
  (!base || isPlainOperations(base.node)) && [mine, theirs].every((side) => side?.children.length !== 0);

/** Without an id, nothing can refer to the list. crm syntax cannot express an empty one. */
const isPlainOperations = (node: Node): boolean =>
  node.kind === 'element' && node.name === 'operations' && node.id === undefined;

const isRecipient = ({ appearance: { node } }: Unit): boolean => node.kind === 'element' && node.name === 'recipient';

/** Order matters only within a sequence (see `sequencesOf`), so each sequence is also merged on its own. */
function orderChildren(unit: Unit, wanted: ReadonlySet<Unit>, leader: Side | undefined): Unit[] {
  const all = eachVersion((version) => unit[version]?.children ?? []);
  let children = mergeOrder(all, wanted, leader);
  if (children.length < 3) return children;
  const sequences = eachVersion((version) => sequencesOf(unit, version));
  for (const at of sequences.base.keys()) {
    const orders = eachVersion((version) => sequences[version][at] as Unit[]);
    const members = new Set(Object.values(orders).flat());
    const sorted = mergeOrder(orders, new Set(children.filter((child) => members.has(child))), leader).values();
    children = children.map((child) => (members.has(child) ? (sorted.next().value as Unit) : child));
  }
  return children;
}
