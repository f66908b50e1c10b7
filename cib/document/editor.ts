import { isBookkeeping } from '../digest/digest.js';
import { diff } from '../patch/diff.js';
import { type Patchset, versionIn, versionOf } from '../patch/patchset.js';
import { UndoLog } from '../patch/undo-log.js';
import type { Comment, Element, Node } from '../xml/element.js';
import { costOf } from './budget.js';
import type { Cib } from './cib.js';
import { fold } from './fold.js';
import type { TreeIndex } from './ids.js';
import { reconcile } from './reconcile.js';

/** The changes to elements that exist both before and after the edit. */
export interface ChangeSet {
  /** Elements with changed attributes, and their previous attributes as a flat list. */
  readonly modified: ReadonlyMap<Element, readonly string[]>;
  /** The roots of new subtrees. */
  readonly created: readonly Node[];
  /** Removed nodes, with their former parents. */
  readonly removed: readonly { readonly node: Node; readonly parent: Element }[];
  /** Elements whose children may have been reordered. */
  readonly reordered: ReadonlySet<Element>;
}

/**
 * The only way to change a CIB. Edits are logged, so the cost of a rollback, a patchset or an index update is
 * proportional to the change.
 */
export class Editor extends UndoLog {
  private readonly undo: (() => void)[] = [];
  private configuration = false;
  private touched = false;
  private readonly created = new Set<Node>();
  /** The former parent of each removed node. */
  private readonly removed = new Map<Node, Element>();
  private readonly reordered = new Set<Element>();
  /** Whether there are edits outside the configuration and the status. */
  private hasOtherEdits = false;
  private readonly unchanged = new Set<Element>();

  /** @param tracksUnchanged also record writes that change nothing */
  constructor(
    readonly cib: Cib,
    private readonly tracksUnchanged = false,
  ) {
    super(cib.root);
  }

  /** Whether there are edits, even if they cancel each other out. */
  get dirty(): boolean {
    return this.touched || this.undo.length > 0;
  }

  /** Has anything in the configuration section been edited, or the section itself? */
  get changesConfiguration(): boolean {
    return this.configuration;
  }

  /** Whether only the status and the root's bookkeeping attributes were edited. */
  get changesStatusOnly(): boolean {
    if (this.configuration || this.hasOtherEdits) return false;
    const { root } = this.cib;
    const before = this.attributes.get(root);
    return before === undefined || hasSameSignificantAttributes(before, root.flat);
  }

  /** Elements whose attributes or comments were written with their existing values. */
  get unchangedWrites(): ReadonlySet<Element> {
    return this.unchanged;
  }

  /** Count as a change of the configuration, for a change that is stored beside it. */
  touchConfiguration(): void {
    this.touched = true;
    this.configuration = true;
  }

  recordUnchanged(element: Element): void {
    if (this.tracksUnchanged) this.unchanged.add(element);
  }

  setAttribute(element: Element, name: string, value: string): void {
    const { flat } = element;
    for (let i = 0; i < flat.length; i += 2) {
      if (flat[i] === name) {
        if (flat[i + 1] !== value) this.setValue(element, i + 1, value);
        else this.recordUnchanged(element);
        return;
      }
    }
    this.setAttributes(element, [...flat, name, value]);
  }

  removeAttribute(element: Element, name: string): void {
    const { flat } = element;
    for (let i = 0; i < flat.length; i += 2) {
      if (flat[i] === name) this.setAttributes(element, flat.toSpliced(i, 2));
    }
  }

  /** Give an element these attributes in this order, and no others. */
  override setAttributes(element: Element, flat: readonly string[]): void {
    const difference = differenceOf(element.flat, flat);
    if (difference === undefined) {
      if (flat.length > 2 || (flat.length === 2 && flat[0] !== 'id')) this.recordUnchanged(element);
      return;
    }
    if (difference >= 0) {
      this.setValue(element, difference, flat[difference] as string);
      return;
    }
    const before = element.flat.slice();
    const isAffected = ({ attribute }: TreeIndex) =>
      attribute === undefined || valueIn(before, attribute) !== valueIn(flat, attribute);
    const assign = (items: readonly string[]) => {
      for (const index of this.cib.indexes) if (isAffected(index)) index.removeOne(element);
      super.setAttributes(element, items);
      for (const index of this.cib.indexes) if (isAffected(index)) index.addOne(element);
    };
    this.recordSection(element);
    assign(flat);
    this.undo.push(() => assign(before));
  }

  /** Fast path for the most common edit: one attribute value. */
  private setValue(element: Element, valueIndex: number, value: string): void {
    this.recordSection(element);
    this.keepAttributes(element);
    const before = element.flat[valueIndex] as string;
    this.putValue(element, valueIndex, value);
    this.undo.push(() => this.putValue(element, valueIndex, before));
  }

  private putValue(element: Element, valueIndex: number, value: string): void {
    const name = element.flat[valueIndex - 1];
    const isAffected = ({ attribute }: TreeIndex) => attribute === undefined || attribute === name;
    for (const index of this.cib.indexes) if (isAffected(index)) index.removeOne(element);
    element.flat[valueIndex] = value;
    for (const index of this.cib.indexes) if (isAffected(index)) index.addOne(element);
  }

  setText(comment: Comment, text: string): void {
    const { parent } = comment;
    const copy = comment.clone();
    copy.text = text;
    if (!parent) throw new Error('a comment outside the tree cannot be edited');
    const index = parent.children.indexOf(comment);
    this.removeAt(parent, index);
    this.insertAt(parent, index, copy);
  }

  /** Insert a node without copying it, by default at the end. */
  insert<T extends Node>(parent: Element, node: T, position = parent.children.length): T {
    this.insertAt(parent, position, node);
    return node;
  }

  /** @returns false for the root, which cannot be removed */
  remove(node: Node): boolean {
    const { parent } = node;
    if (!parent) return false;
    this.removeAt(parent, parent.children.indexOf(node));
    return true;
  }

  /** Move a node among its siblings. */
  move(node: Node, position: number): void {
    const { parent } = node;
    if (!parent) return;
    const index = parent.children.indexOf(node);
    if (index === position) return;
    this.removeAt(parent, index);
    this.insertAt(parent, position, node);
  }

  /**
   * Make an element equal to a model of the same name by editing only the differences. Children match by name and id.
   */
  become(element: Element, model: Element): void {
    // Pacemaker counts a replacement as a change even if the content is identical.
    this.touched = true;
    if (element.parent) this.recordSection(element.parent);
    reconcile(this, element, model);
  }

  override removeAt(parent: Element, index: number): Node {
    const node = parent.children[index] as Node;
    // Indexes walk the whole subtree. Shifting the siblings is much cheaper.
    this.cib.budget?.spend(costOf(node) + parent.children.length / 16);
    this.recordSection(parent, node);
    if (!this.created.delete(node) && !this.isNew(parent)) this.removed.set(node, parent);
    this.detach(parent, index);
    this.undo.push(() => this.attach(parent, index, node));
    return node;
  }

  override insertAt(parent: Element, index: number, node: Node): void {
    this.recordSection(parent, node);
    if (this.removed.get(node) === parent) {
      this.removed.delete(node);
      this.reordered.add(parent);
    } else if (!this.isNew(parent)) this.created.add(node);
    this.attach(parent, index, node);
    this.undo.push(() => this.detach(parent, index));
  }

  chargeVisits(nodes: number): void {
    this.cib.chargeVisits(nodes);
  }

  /** Revert all edits. */
  override rollback(): void {
    for (let undo = this.undo.pop(); undo; undo = this.undo.pop()) undo();
    this.configuration = false;
    this.hasOtherEdits = false;
    this.touched = false;
    this.unchanged.clear();
    this.created.clear();
    this.removed.clear();
    this.reordered.clear();
    this.forget();
  }

  changes(): ChangeSet {
    if (this.children.size === 0) return { ...NOTHING_MOVED, modified: this.attributes };
    const modified = new Map<Element, readonly string[]>();
    for (const [element, before] of this.attributes) if (this.isPreexisting(element)) modified.set(element, before);
    const created = [...this.created].filter(({ parent }) => parent && this.isPreexisting(parent));
    const removed = [...this.removed].flatMap(([node, parent]) =>
      this.isPreexisting(parent) ? [{ node, parent }] : [],
    );
    const reordered = new Set([...this.reordered].filter((element) => this.isPreexisting(element)));
    return { modified, created, removed, reordered };
  }

  /** The edits as a patchset that reproduces the current CIB exactly. */
  patchset(): Patchset {
    const { root } = this.cib;
    const source = versionIn(this.attributes.get(root) ?? root.flat, [1, 1, 1]);
    const target = versionOf(root, source);
    const renamed =
      this.removed.size > 0 &&
      [...this.removed.keys()].some((node) => node.kind === 'element' && this.attributes.has(node));
    const folded = renamed ? undefined : fold(this.cib, this.changes());
    const changes = folded ?? diff(this.before(), root, { exact: true }).changes;
    return { source, target, changes };
  }

  /** The value that an attribute had before the edits. */
  originalAttribute(element: Element, name: string): string | undefined {
    return valueIn(this.attributes.get(element) ?? element.flat, name);
  }

  /** Whether the element was in the tree before the edits, and still is. */
  private isPreexisting(element: Element): boolean {
    let at = element;
    for (; at.parent; at = at.parent) if (this.created.has(at)) return false;
    return at === this.cib.root;
  }

  /** Whether this editor created the element or one of its ancestors. */
  private isNew(element: Element): boolean {
    for (let at: Element | null = element; at; at = at.parent) if (this.created.has(at)) return true;
    return false;
  }

  private attach(parent: Element, index: number, node: Node): void {
    super.insertAt(parent, index, node);
    if (node.kind === 'element') for (const observer of this.cib.indexes) observer.add(node);
    else this.refresh(parent);
  }

  private detach(parent: Element, index: number): void {
    const node = parent.children[index] as Node;
    if (node.kind === 'element') for (const observer of this.cib.indexes) observer.remove(node);
    else this.refresh(parent);
    super.removeAt(parent, index);
  }

  /** After a comment is added or removed, update the indexes that cover whole elements. */
  private refresh(element: Element): void {
    for (const index of this.cib.indexes) {
      if (index.attribute !== undefined) continue;
      index.removeOne(element);
      index.addOne(element);
    }
  }

  /** Record which section an edit affects. */
  private recordSection(element: Element, child?: Node): void {
    if (this.configuration) return;
    let section: Node = child ?? element;
    for (let at: Element | null = element; at?.parent; at = at.parent) section = at;
    if (section === this.cib.root) return;
    if (section.kind === 'element' && section.name === 'configuration') this.configuration = true;
    else if (section.kind !== 'element' || section.name !== 'status' || section === child) this.hasOtherEdits = true;
  }
}

/** The index of the only differing value; -1 for any other difference, and undefined for equal lists. */
function differenceOf(a: readonly string[], b: readonly string[]): number | undefined {
  if (a.length !== b.length) return -1;
  let found: number | undefined;
  for (let i = 0; i < a.length; i++) {
    if (a[i] === b[i]) continue;
    if (found !== undefined || i % 2 === 0) return -1;
    found = i;
  }
  return found;
}

/** Whether two lists of the root's attributes are equal, ignoring those that every change writes. */
function hasSameSignificantAttributes(a: readonly string[], b: readonly string[]): boolean {
  const difference = differenceOf(a, b) ?? -1;
  return difference >= 0
    ? isWrittenAlways(a[difference - 1] as string)
    : significantAttributes(a) === significantAttributes(b);
}

const significantAttributes = (flat: readonly string[]): string =>
  flat.filter((_, i) => !isWrittenAlways(flat[i - (i % 2)] as string)).join('\0');

const isWrittenAlways = (attribute: string): boolean => attribute === 'num_updates' || isBookkeeping(attribute);

const NOTHING_MOVED: Omit<ChangeSet, 'modified'> = { created: [], removed: [], reordered: new Set() };

function valueIn(flat: readonly string[], name: string): string | undefined {
  for (let i = 0; i < flat.length; i += 2) if (flat[i] === name) return flat[i + 1];
  return undefined;
}
