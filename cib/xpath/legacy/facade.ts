import { Budget } from '../../document/budget.js';
import type { Comment, Element, Node, Text } from '../../xml/element.js';
import type { Match } from '../select.js';

/**
 * Adapts our tree to the DOM that the `xpath` package reads. Wrappers are created lazily and store their index, so
 * sibling access takes constant time.
 */
const TYPE = { element: 1, attribute: 2, text: 3, cdata: 4, comment: 8, document: 9 } as const;

/** Results of `compareDocumentPosition`. */
const POSITION = { before: 2, after: 4 } as const;

/** The evaluation budget, in node visits. Even a short expression can take exponential time. */
const BASE_STEPS = 300_000;
const STEPS_PER_ELEMENT = 20;
/** Long expressions and values cost additional steps. */
const CHARACTERS_PER_STEP = 256;

function budgetOf(root: Element, expression: string): Budget {
  let size = 0;
  for (const element of root.walk()) size += 1 + element.flat.length / 16;
  // The whole expression may be evaluated for each visited node.
  const weight = 1 + Math.floor(expression.length / CHARACTERS_PER_STEP);
  return new Budget((BASE_STEPS + size * STEPS_PER_ELEMENT) / weight, 'the XPath expression');
}

abstract class FacadeNode {
  abstract readonly nodeType: number;
  abstract readonly nodeName: string;
  readonly namespaceURI: string | null = null;
  constructor(
    private readonly parent: FacadeNode | null,
    readonly index: number,
    readonly ownerDocument: FacadeDocument | null,
  ) {}

  abstract get match(): Match;

  get parentNode(): FacadeNode | null {
    this.ownerDocument?.budget.spend(1);
    return this.parent;
  }

  get childNodes(): readonly FacadeNode[] {
    return [];
  }

  get attributes(): Attributes | undefined {
    return undefined;
  }

  get nodeValue(): string | null {
    return null;
  }

  get firstChild(): FacadeNode | null {
    return this.childNodes[0] ?? null;
  }

  get lastChild(): FacadeNode | null {
    return this.childNodes[this.childNodes.length - 1] ?? null;
  }

  get nextSibling(): FacadeNode | null {
    this.ownerDocument?.budget.spend(1);
    return this.parent?.childNodes[this.index + 1] ?? null;
  }

  get previousSibling(): FacadeNode | null {
    this.ownerDocument?.budget.spend(1);
    return this.parent?.childNodes[this.index - 1] ?? null;
  }

  /** Rises in document order; attributes come between their element and its children. */
  get order(): number {
    return this.ownerDocument?.orderOf(this.match as Node) ?? -1;
  }

  /** As in the DOM, without the containment flags. */
  compareDocumentPosition(other: FacadeNode): number {
    this.ownerDocument?.budget.spend(1);
    if (this === other) return 0;
    return other.order < this.order ? POSITION.before : POSITION.after;
  }
}

export class FacadeDocument extends FacadeNode {
  readonly nodeType = TYPE.document;
  readonly nodeName = '#document';
  readonly documentElement: FacadeElement;
  readonly match: Match = { kind: 'document' };

  readonly budget: Budget;
  private orders: Map<Node, number> | undefined;

  constructor(root: Element, expression: string) {
    super(null, 0, null);
    this.budget = budgetOf(root, expression);
    this.documentElement = new FacadeElement(root, this, 0, this);
  }

  orderOf(node: Node): number {
    if (!this.orders) {
      this.orders = new Map();
      number(this.documentElement.element, this.orders);
    }
    return this.orders.get(node) ?? -1;
  }

  override get childNodes(): readonly FacadeNode[] {
    return [this.documentElement];
  }
}

function number(node: Node, orders: Map<Node, number>): void {
  orders.set(node, orders.size);
  if (node.kind === 'element') for (const child of node.children) number(child, orders);
}

class FacadeElement extends FacadeNode {
  readonly nodeType = TYPE.element;
  private wrapped: FacadeNode[] | undefined;
  private list: Attributes | undefined;

  constructor(
    readonly element: Element,
    parent: FacadeNode,
    index: number,
    private readonly document: FacadeDocument,
  ) {
    super(parent, index, document);
  }

  get match(): Match {
    return this.element;
  }

  get nodeName(): string {
    return this.element.name;
  }

  get localName(): string {
    return this.element.name.slice(this.element.name.indexOf(':') + 1);
  }

  override get childNodes(): readonly FacadeNode[] {
    this.document.budget.spend(1);
    this.wrapped ??= this.element.children.map((child, i) => wrap(child, this, i, this.document));
    return this.wrapped;
  }

  override get attributes(): Attributes {
    this.document.budget.spend(1 + this.element.flat.length);
    this.list ??= new Attributes(this, this.document);
    return this.list;
  }

  getAttribute(name: string): string {
    return this.element.get(name) ?? '';
  }

  getAttributeNS(_namespace: string | null, name: string): string {
    return this.getAttribute(name);
  }
}

class FacadeText extends FacadeNode {
  constructor(
    private readonly node: Text | Comment,
    readonly nodeType: number,
    readonly nodeName: string,
    parent: FacadeNode,
    index: number,
    document: FacadeDocument,
  ) {
    super(parent, index, document);
  }

  get match(): Match {
    return this.node;
  }

  override get nodeValue(): string {
    this.ownerDocument?.budget.spend(1 + this.node.text.length / CHARACTERS_PER_STEP);
    return this.node.text;
  }

  get data(): string {
    return this.node.text;
  }
}

/** An upper bound on the number of attributes of an element. */
const MAX_ATTRIBUTES = 2 ** 24;

class FacadeAttribute extends FacadeNode {
  readonly nodeType = TYPE.attribute;
  constructor(
    readonly ownerElement: FacadeElement,
    readonly nodeName: string,
    private readonly text: string,
    index: number,
    document: FacadeDocument,
  ) {
    super(null, index, document);
  }

  override get order(): number {
    return this.ownerElement.order + (this.index + 1) / MAX_ATTRIBUTES;
  }

  get match(): Match {
    return { kind: 'attribute', element: this.ownerElement.element, name: this.nodeName };
  }

  get localName(): string {
    return this.nodeName.slice(this.nodeName.indexOf(':') + 1);
  }

  get value(): string {
    this.ownerDocument?.budget.spend(1 + this.text.length / CHARACTERS_PER_STEP);
    return this.text;
  }

  override get nodeValue(): string {
    return this.value;
  }
}

class Attributes {
  private readonly items: readonly FacadeAttribute[];
  constructor(owner: FacadeElement, document: FacadeDocument) {
    this.items = [...owner.element.attributes()].map(
      ([name, value], i) => new FacadeAttribute(owner, name, value, i, document),
    );
  }

  get length(): number {
    return this.items.length;
  }

  item(index: number): FacadeAttribute | null {
    return this.items[index] ?? null;
  }
}

function wrap(node: Node, parent: FacadeNode, index: number, document: FacadeDocument): FacadeNode {
  switch (node.kind) {
    case 'element':
      return new FacadeElement(node, parent, index, document);
    case 'comment':
      return new FacadeText(node, TYPE.comment, '#comment', parent, index, document);
    case 'text':
      return node.cdata
        ? new FacadeText(node, TYPE.cdata, '#cdata-section', parent, index, document)
        : new FacadeText(node, TYPE.text, '#text', parent, index, document);
  }
}

/** Sorts into document order. */
export const inOrder = (a: FacadeNode, b: FacadeNode): number => a.order - b.order;

export type { FacadeNode };
