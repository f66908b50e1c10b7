import { CibError } from '../../../cib/result/error.js';
import { actualId, isGeneratedCloneId } from '../../../cib/view/view.js';
import { Element, type Node, positionOf, rootOf } from '../../../cib/xml/element.js';
import { type ConfiguredObject, namespaceOf } from '../objects/configured.js';
import { NODE, type ObjectKind } from '../objects/kinds.js';
import { type IdIndex, Lookup } from './lookup.js';
import { spelledAsIn } from './nodes.js';
import { perform, type Step } from './steps.js';

/** The configuration in a CIB, with its objects looked up by id, kind and name. */
export class Configuration {
  protected lookup: Lookup;

  constructor(source: Element | Lookup) {
    this.lookup = source instanceof Lookup ? source : new Lookup(source);
  }

  /** The whole CIB. Only a `ConfigurationEditor` may change it. */
  get cib(): Element {
    return this.lookup.cib;
  }

  get objects(): readonly ConfiguredObject[] {
    return this.lookup.objects.all;
  }

  /** Names of nodes, sorted. */
  get nodes(): readonly string[] {
    return this.lookup.objects.nodeNames;
  }

  /** Names of all nodes, including remote and guest nodes that have no element. */
  get allNodes(): readonly string[] {
    return this.lookup.allNodes;
  }

  /** The cluster's spelling of the name of any node. */
  nodeName(name: string): string | undefined {
    if (this.findNode(name)?.element.get('uname') === name) return name;
    return spelledAsIn(this.nodes, name) ?? spelledAsIn(this.allNodes, name);
  }

  /** Is there a node of that name, in any case? */
  isNode(name: string): boolean {
    return this.nodeName(name) !== undefined;
  }

  /** Objects by the name of their kind. */
  ofKind(name: string): readonly ConfiguredObject[] {
    return this.lookup.objects.ofKind(name);
  }

  /** As `ofKind`, in any order. After an edit, that saves a walk through the configuration. */
  unorderedOfKind(name: string): readonly ConfiguredObject[] {
    return this.lookup.objects.unordered(name);
  }

  /** The ids in use. */
  get ids(): IdIndex {
    return this.lookup.ids;
  }

  /** The object with this id. A resource takes precedence over a node. */
  find(id: string): ConfiguredObject | undefined {
    return this.findResource(id) ?? this.findNode(id);
  }

  /** The object that has this id, other than a node. */
  findResource(id: string): ConfiguredObject | undefined {
    return this.lookup.objects.other(id);
  }

  /** Resolves `ID-clone` and `ID-master`, unless an object or a node has that name. */
  actualId(name: string): string {
    return !isGeneratedCloneId(name) || this.findResource(name) || this.isNode(name) ? name : actualId(this.cib, name);
  }

  /** The node of this name or id. */
  findNode(id: string): ConfiguredObject | undefined {
    return this.lookup.objects.node(id);
  }

  /** The object that has this id in the namespace of a kind. */
  findAs(kind: ObjectKind, id: string): ConfiguredObject | undefined {
    if (kind === NODE) return this.findNode(id);
    const first = this.findResource(id);
    if (!first || first.kind === kind) return first;
    return this.named(id).find((object) => namespaceOf(object.kind) === namespaceOf(kind));
  }

  /** The elements that mention a name in free text. */
  mentioning(name: string): Element[] {
    return this.lookup.mentioning(name);
  }

  /** All objects of this id, and the node of this name: a node, an ACL user and a resource may share one. */
  named(id: string): ConfiguredObject[] {
    return this.lookup.objects.named(id);
  }

  /** The elements that refer to an id, in document order. */
  referrersOf(id: string): Element[] {
    return this.lookup.referrersOf(id);
  }

  /** The first name-value pair of that name in a set of this configuration. */
  pairIn(set: Element, name: string): Element | undefined {
    return this.lookup.pairIn(set, name);
  }

  contains(element: Element): boolean {
    return rootOf(element) === this.cib;
  }
}

/**
 * Edits a configuration. Its methods log each step and keep the indexes current. Inside `Workspace.edit`, elements may
 * also be changed directly.
 */
export class ConfigurationEditor extends Configuration {
  /** Ids of the created or changed objects. */
  readonly changed = new Set<string>();
  /** Ids of the removed objects, including those that were recreated. */
  readonly removed = new Set<string>();
  /** The objects that were renamed, in that order. */
  readonly renamed: (readonly [from: string, to: string])[] = [];
  /** The inverse of each step, oldest first. */
  readonly log: Step[] = [];

  markRemoved(id: string): void {
    this.changed.delete(id);
    this.removed.add(id);
  }

  /** Rebuild the indexes after elements were added, removed or renamed directly. */
  reindex(): void {
    this.lookup = new Lookup(this.cib);
  }

  /** A section of the configuration, created if missing. */
  section(name: string): Element {
    const configuration = this.cib.child('configuration');
    if (!configuration) throw new CibError('ENXIO', 'CIB has no configuration element');
    return name === '' ? configuration : this.childOf(configuration, name);
  }

  /** The first child of that name, created if missing. */
  childOf(parent: Element, name: string): Element {
    return parent.child(name) ?? this.insert(parent, new Element(name));
  }

  /** Insert a node, by default at the end. It is first detached from its current parent. */
  insert<T extends Node>(parent: Element, node: T, position?: number): T {
    this.detach(node);
    this.step({ parent, at: position ?? parent.children.length, removes: false, inserts: node });
    return node;
  }

  detach(node: Node): void {
    const { parent } = node;
    if (parent) this.step({ parent, at: positionOf(node), removes: true, inserts: undefined });
  }

  /** Remove an element. No new element of this edit gets its id, as in crmsh. */
  discard(element: Element): void {
    this.detach(element);
    if (element.id !== undefined) this.ids.add(element.id);
  }

  /** Replace an element. */
  swap(old: Element, element: Element): void {
    this.detach(element);
    this.step({ parent: old.parent as Element, at: positionOf(old), removes: true, inserts: element });
  }

  /** Set an attribute; without a value, remove it. */
  set(element: Element, name: string, value: string | undefined): void {
    if (element.get(name) === value) return;
    const wanted = element.cloneShallow();
    if (value === undefined) wanted.unset(name);
    else wanted.set(name, value);
    this.step({ element, flat: wanted.flat });
  }

  private step(step: Step): void {
    this.log.push(perform(this.lookup, step));
  }
}
