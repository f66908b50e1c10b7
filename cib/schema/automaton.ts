import type { Element } from '../xml/element.js';

/** An allowed attribute. */
export interface AttributeLeaf {
  readonly kind: 'attribute';
  readonly name: string;
  readonly idType?: 'ID' | 'IDREF' | undefined;
  accepts(value: string): boolean;
}

export interface ElementLeaf {
  readonly kind: 'element';
  readonly name: string;
  /** Built lazily, because the schema is recursive. */
  contentIn(version: number): Content;
}

/** An inclusive range of schema version indexes. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** An element's content model. */
export interface Content extends Span {
  readonly state: State;
}

export type Leaf = AttributeLeaf | ElementLeaf;

type Form =
  | Leaf
  | { readonly kind: 'empty' | 'nothing' | 'anything' }
  | { readonly kind: 'group' | 'interleave'; readonly left: State; readonly right: State }
  | { readonly kind: 'choice'; readonly of: readonly State[] }
  | { readonly kind: 'many'; readonly of: State };

/**
 * A state of the validating automaton: the pattern that remains to be matched, attributes first and then children.
 * States are interned, and their transitions are built lazily and cached.
 */
export class State {
  private readonly attributes = new Map<string, Branch<AttributeLeaf>>();
  private readonly children = new Map<string, Branch<ElementLeaf>>();
  private closedState: State | undefined;

  constructor(
    readonly id: number,
    readonly form: Form,
    /** Whether the element may end in this state. */
    readonly nullable: boolean,
    private readonly states: States,
  ) {}

  attribute(name: string): Branch<AttributeLeaf> {
    let branch = this.attributes.get(name);
    if (!branch) {
      const leaves = new Set<AttributeLeaf>();
      this.states.attributesOf(this, name, leaves);
      branch = new Branch([...leaves], (matched) => this.states.afterAttribute(this, matched));
      this.attributes.set(name, branch);
    }
    return branch;
  }

  child(name: string): Branch<ElementLeaf> {
    let branch = this.children.get(name);
    if (!branch) {
      const leaves = new Set<ElementLeaf>();
      this.states.childrenOf(this, name, leaves);
      branch = new Branch([...leaves], (matched) => this.states.afterChild(this, matched));
      this.children.set(name, branch);
    }
    return branch;
  }

  /** The state after the start tag, in which attribute patterns can no longer match. */
  get closed(): State {
    this.closedState ??= this.states.closed(this);
    return this.closedState;
  }
}

/** The transitions for one attribute or child name: its candidate patterns, and the resulting states. */
class Branch<L extends Leaf> {
  /** Indexed by a bit mask of the matched leaves. */
  private readonly next: (State | undefined)[] = [];

  constructor(
    readonly leaves: readonly L[],
    private readonly derive: (matched: ReadonlySet<Leaf>) => State,
  ) {}

  after(matched: number): State {
    let state = this.next[matched];
    if (!state) {
      state = this.derive(new Set(this.leaves.filter((_, at) => matched & (1 << at))));
      this.next[matched] = state;
    }
    return state;
  }
}

/** Builds states as pattern derivatives: the remainder of a pattern after an attribute or a child. */
export class States {
  private readonly known = new Map<string, State>();
  private nextId = 0;
  readonly empty = this.make({ kind: 'empty' }, true);
  readonly nothing = this.make({ kind: 'nothing' }, false);
  readonly anything = this.make({ kind: 'anything' }, true);

  leaf(leaf: Leaf): State {
    return this.make(leaf, false);
  }

  many(of: State): State {
    return this.intern(`many ${of.id}`, () => this.make({ kind: 'many', of }, true));
  }

  choice(parts: readonly State[]): State {
    const all = new Set<State>();
    for (const part of parts) {
      if (part.form.kind === 'choice') for (const each of part.form.of) all.add(each);
      else if (part !== this.nothing) all.add(part);
    }
    const of = [...all].sort((a, b) => a.id - b.id);
    if (of.length < 2) return of[0] ?? this.nothing;
    const nullable = of.some((part) => part.nullable);
    return this.intern(`choice ${of.map(({ id }) => id)}`, () => this.make({ kind: 'choice', of }, nullable));
  }

  both(kind: 'group' | 'interleave', left: State, right: State): State {
    if (left === this.nothing || right === this.nothing) return this.nothing;
    if (left === this.empty) return right;
    if (right === this.empty) return left;
    const nullable = left.nullable && right.nullable;
    return this.intern(`${kind} ${left.id} ${right.id}`, () => this.make({ kind, left, right }, nullable));
  }

  afterAttribute(state: State, matched: ReadonlySet<Leaf>): State {
    const { form } = state;
    switch (form.kind) {
      case 'attribute':
        return matched.has(form) ? this.empty : this.nothing;
      case 'choice':
        return this.choice(form.of.map((part) => this.afterAttribute(part, matched)));
      case 'group':
      case 'interleave':
        return this.choice([
          this.both(form.kind, this.afterAttribute(form.left, matched), form.right),
          this.both(form.kind, form.left, this.afterAttribute(form.right, matched)),
        ]);
      default:
        return this.nothing;
    }
  }

  afterChild(state: State, matched: ReadonlySet<Leaf>): State {
    const { form } = state;
    switch (form.kind) {
      case 'element':
        return matched.has(form) ? this.empty : this.nothing;
      case 'choice':
        return this.choice(form.of.map((part) => this.afterChild(part, matched)));
      case 'group': {
        const left = this.both('group', this.afterChild(form.left, matched), form.right);
        return form.left.nullable ? this.choice([left, this.afterChild(form.right, matched)]) : left;
      }
      case 'interleave':
        return this.choice([
          this.both('interleave', this.afterChild(form.left, matched), form.right),
          this.both('interleave', form.left, this.afterChild(form.right, matched)),
        ]);
      case 'many':
        return this.both('group', this.afterChild(form.of, matched), state);
      default:
        return this.nothing;
    }
  }

  closed(state: State): State {
    const { form } = state;
    switch (form.kind) {
      case 'attribute':
        return this.nothing;
      case 'choice':
        return this.choice(form.of.map((part) => this.closed(part)));
      case 'group':
      case 'interleave':
        return this.both(form.kind, this.closed(form.left), this.closed(form.right));
      default:
        return state;
    }
  }

  attributesOf({ form }: State, name: string, found: Set<AttributeLeaf>): void {
    if (form.kind === 'attribute' && form.name === name) found.add(form);
    for (const part of partsOf(form)) this.attributesOf(part, name, found);
  }

  childrenOf({ form }: State, name: string, found: Set<ElementLeaf>): void {
    if (form.kind === 'element' && form.name === name) found.add(form);
    else if (form.kind === 'many') this.childrenOf(form.of, name, found);
    else if (form.kind === 'group' && !form.left.nullable) this.childrenOf(form.left, name, found);
    else for (const part of partsOf(form)) this.childrenOf(part, name, found);
  }

  private make(form: Form, nullable: boolean): State {
    return new State(this.nextId++, form, nullable, this);
  }

  private intern(key: string, make: () => State): State {
    const state = this.known.get(key) ?? make();
    this.known.set(key, state);
    return state;
  }
}

function partsOf(form: Form): readonly State[] {
  if (form.kind === 'choice') return form.of;
  return form.kind === 'group' || form.kind === 'interleave' ? [form.left, form.right] : [];
}

/** The ids and references in a document. */
export class IdTracker {
  private readonly defined = new Set<string>();
  private readonly referenced = new Set<string>();
  private hasDuplicate = false;

  record(value: string, idType: 'ID' | 'IDREF'): void {
    if (idType === 'IDREF') this.referenced.add(value);
    else if (this.defined.has(value)) this.hasDuplicate = true;
    else this.defined.add(value);
  }

  /** Every id is unique, and every reference resolves. */
  get sound(): boolean {
    if (this.hasDuplicate) return false;
    for (const id of this.referenced) if (!this.defined.has(id)) return false;
    return true;
  }
}

/** One validation against a version, with the range of versions that give the same result. */
export class ValidationPass implements Span {
  readonly ids = new IdTracker();
  from = 0;
  to = Number.POSITIVE_INFINITY;

  constructor(readonly version: number) {}
}

/** Whether an element matches a leaf. Ids and references are recorded even if it does not. */
export function matchesElement(leaf: ElementLeaf, element: Element, pass: ValidationPass): boolean {
  const { state: content, from, to } = leaf.contentIn(pass.version);
  if (from > pass.from) pass.from = from;
  if (to < pass.to) pass.to = to;
  if (content.form.kind === 'anything') return true;
  let state = content;
  const { flat, children } = element;
  for (let i = 0; i < flat.length; i += 2) {
    const branch = state.attribute(flat[i] as string);
    const value = flat[i + 1] as string;
    let matched = 0;
    for (let at = 0; at < branch.leaves.length; at++) {
      if ((branch.leaves[at] as AttributeLeaf).accepts(value)) matched |= 1 << at;
    }
    if (matched === 0) return false;
    const kind = branch.leaves[0]?.idType;
    if (kind) pass.ids.record(value, kind);
    state = branch.after(matched);
  }
  state = state.closed;
  for (let i = 0; i < children.length; i++) {
    const child = children[i] as (typeof children)[number];
    if (child.kind === 'text' && /\S/.test(child.text)) return false;
    if (child.kind !== 'element') continue;
    const branch = state.child(child.name);
    let matched = 0;
    for (let at = 0; at < branch.leaves.length; at++) {
      if (matchesElement(branch.leaves[at] as ElementLeaf, child, pass)) matched |= 1 << at;
    }
    if (matched === 0) return false;
    state = branch.after(matched);
  }
  return state.nullable;
}
