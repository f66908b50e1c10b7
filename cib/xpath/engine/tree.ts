import { CibError } from '../../result/error.js';
import { identifiersIn } from '../../schema/identifiers.js';
import { LATEST_SCHEMA, type Version, versionOf } from '../../schema/versions.js';
import type { Element, Node } from '../../xml/element.js';
import type { Match } from '../select.js';

/** Even a short expression can take exponential time. Steps are counted, so that all replicas reach the same result. */
const BASE_STEPS = 2_000_000;
const STEPS_PER_NODE = 50;
const CHARACTERS_PER_STEP = 16;

export const DOCUMENT = 0;
export const NONE = -1;
export const XML_NAMESPACE = 'http://www.w3.org/XML/1998/namespace';

/** The distances of an element's namespace node and first attribute from the element. */
export const NAMESPACE_SLOT = 1;
export const ATTRIBUTE_SLOT = 2;

export type NodeKind = Node['kind'] | 'document' | 'attribute' | 'namespace';

/**
 * A document for one evaluation. Its nodes are numbers that rise in document order: `index * stride` for the document,
 * elements, comments and texts, and the numbers in between for an element's attributes.
 */
export class Tree {
  /** By index. The document has no entry. */
  private readonly nodes: (Node | undefined)[] = [undefined];
  readonly parents: number[] = [NONE];
  /** The index after the last descendant. */
  readonly ends: number[] = [0];
  readonly previousSiblings: number[] = [NONE];
  stride = ATTRIBUTE_SLOT;
  private stepsLeft = BASE_STEPS;
  private ids: Map<string, number> | undefined;

  constructor(private readonly root: Element) {
    this.add(root, DOCUMENT, NONE);
    this.ends[DOCUMENT] = this.nodes.length;
  }

  private add(node: Node, parent: number, previous: number): number {
    const index = this.nodes.push(node) - 1;
    this.parents.push(parent);
    this.previousSiblings.push(previous);
    this.ends.push(index + 1);
    this.stepsLeft += STEPS_PER_NODE;
    if (node.kind !== 'element') return index;
    const attributes = node.flat.length / 2;
    this.stepsLeft += attributes * STEPS_PER_NODE;
    this.stride = Math.max(this.stride, ATTRIBUTE_SLOT + attributes);
    let last = NONE;
    for (const child of node.children) last = this.add(child, index, last);
    this.ends[index] = this.nodes.length;
    return index;
  }

  /**
   * The message gives no total, which would tell a user the size of what ACLs hide.
   * @throws CibError `E2BIG`
   */
  spend(steps: number): void {
    this.stepsLeft -= steps;
    if (this.stepsLeft >= 0) return;
    const limit = `${BASE_STEPS} evaluation steps, plus ${STEPS_PER_NODE} for each element and attribute of the CIB`;
    throw new CibError('E2BIG', `XPath expression exceeds the limit of ${limit}`);
  }

  /** Charges for one pass over a text. */
  read(text: string): string {
    this.spend(1 + text.length / CHARACTERS_PER_STEP);
    return text;
  }

  /** For an attribute or namespace node, the index of its element. */
  indexOf(node: number): number {
    return Math.floor(node / this.stride);
  }

  /** Whether a node is an attribute or a namespace node. */
  isAttached(node: number): boolean {
    return node % this.stride !== 0;
  }

  kindOf(node: number): NodeKind {
    const slot = node % this.stride;
    if (slot === 0) return this.nodes[node / this.stride]?.kind ?? 'document';
    return slot === NAMESPACE_SLOT ? 'namespace' : 'attribute';
  }

  /** Undefined for other kinds of nodes. */
  elementOf(node: number): Element | undefined {
    const found = this.isAttached(node) ? undefined : this.nodes[node / this.stride];
    return found?.kind === 'element' ? found : undefined;
  }

  /** Empty for a node without a name. */
  nameOf(node: number): string {
    const slot = node % this.stride;
    if (slot === 0) return this.elementOf(node)?.name ?? '';
    return slot === NAMESPACE_SLOT ? 'xml' : this.attributePart(node, 0);
  }

  /** The string value. */
  textOf(node: number): string {
    const slot = node % this.stride;
    if (slot !== 0) return this.read(slot === NAMESPACE_SLOT ? XML_NAMESPACE : this.attributePart(node, 1));
    const index = node / this.stride;
    const own = this.nodes[index];
    if (own && own.kind !== 'element') return this.read(own.text);
    const end = this.ends[index] as number;
    this.spend(end - index);
    let text = '';
    for (let at = index + 1; at < end; at++) {
      const descendant = this.nodes[at] as Node;
      if (descendant.kind === 'text') text += this.read(descendant.text);
    }
    return text;
  }

  /** The result of `@name`, which most predicates consist of. It costs the steps of a walk over all attributes. */
  attributeOf(node: number, name: string): number[] {
    const flat = this.elementOf(node)?.flat ?? [];
    let at = flat.indexOf(name);
    while (at % 2 === 1) at = flat.indexOf(name, at + 1);
    this.spend(2 + flat.length / 2 + Number(at >= 0));
    return at < 0 ? [] : [node + ATTRIBUTE_SLOT + at / 2];
  }

  private attributePart(node: number, part: 0 | 1): string {
    const { flat } = this.nodes[this.indexOf(node)] as Element;
    return flat[((node % this.stride) - ATTRIBUTE_SLOT) * 2 + part] as string;
  }

  /** Undefined for a namespace node, which is no part of a CIB. */
  matchOf(node: number): Match | undefined {
    const found = this.nodes[this.indexOf(node)];
    if (!this.isAttached(node)) return found ?? { kind: 'document' };
    if (this.kindOf(node) === 'namespace') return undefined;
    return { kind: 'attribute', element: found as Element, name: this.nameOf(node) };
  }

  /** The element that has this ID. As in Pacemaker, the schema says which attributes are IDs; none in the status is. */
  byId(id: string): number | undefined {
    this.ids ??= this.collectIds();
    return this.ids.get(id);
  }

  private collectIds(): Map<string, number> {
    const ids = new Map<string, number>();
    // Without a schema, or if ACLs hide its name, the newest one applies.
    const identifiers = identifiersIn(
      versionOf(this.root.get('validate-with')) ?? (versionOf(LATEST_SCHEMA) as Version),
    );
    const status = this.root.child('status');
    for (let index = 1; index < this.nodes.length; index++) {
      const node = this.nodes[index] as Node;
      if (node === status) index = (this.ends[index] as number) - 1;
      if (node.kind !== 'element') continue;
      for (const attribute of identifiers.get(node.name)?.ids ?? []) {
        const id = node.get(attribute);
        if (id !== undefined && !ids.has(id)) ids.set(id, index * this.stride);
      }
    }
    return ids;
  }
}
