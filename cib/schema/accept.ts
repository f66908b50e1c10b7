import type { Element } from '../xml/element.js';
import { type Content, matchesElement, type State, States, ValidationPass } from './automaton.js';
import { CIB } from './grammar/cib.js';
import type { Datatype, Definition, Pattern, Range, Ranged, Value } from './grammar/pattern.js';
import { VERSIONS, type Version } from './versions.js';

/**
 * The result of fast validation, which applies the grammar to the tree without libxml2 and produces no messages. It
 * rejects borderline values, such as 30-digit numbers, non-ASCII ids or padded keywords; libxml2 then decides.
 */
export interface Acceptance {
  readonly valid: boolean;
  /** Every id is unique, and every reference resolves. */
  readonly sound: boolean;
  /** Whether the result also applies to another version. */
  covers(version: Version): boolean;
}

const ORDER = new Map<Version, number>(VERSIONS.map((version, at) => [version, at]));
const versionIndex = (version: Version): number => ORDER.get(version) as number;

let compiler: Compiler | undefined;

export function accept(root: Element, version: Version): Acceptance {
  compiler ??= new Compiler();
  const pass = new ValidationPass(versionIndex(version));
  const [leaf] = compiler.start.child(root.name).leaves;
  const valid = leaf !== undefined && matchesElement(leaf, root, pass);
  const covers = (other: Version): boolean => pass.from <= versionIndex(other) && versionIndex(other) <= pass.to;
  return { valid, sound: pass.ids.sound, covers };
}

/** Compiles patterns into automaton states, resolving version ranges and turning value types into predicates. */
class Compiler {
  private readonly states = new States();
  private readonly elements = new Map<Pattern, State>();
  private readonly definitions = new Map<Definition, Pattern>();
  private version = 0;
  /** The versions for which the current element's content compiles identically. */
  private from = 0;
  private to = Number.POSITIVE_INFINITY;
  readonly start = this.pattern(CIB);

  private pattern(pattern: Pattern): State {
    const { states } = this;
    switch (pattern.kind) {
      case 'ranged':
        return this.exists(pattern.range) ? this.pattern(pattern.of) : states.nothing;
      case 'element':
        return this.element(pattern, pattern.name, pattern.content);
      case 'attribute':
        return this.attribute(pattern.name, pattern.value);
      case 'anything':
        return states.anything;
      case 'use':
        return this.pattern(this.defined(pattern.definition));
      case 'optional':
        return states.choice([this.list('group', pattern.of), states.empty]);
      case 'zeroOrMore':
        return states.many(this.list('group', pattern.of));
      case 'oneOrMore': {
        const of = this.list('group', pattern.of);
        return states.both('group', of, states.many(of));
      }
      default:
        return this.list(pattern.kind, pattern.of);
    }
  }

  /** Cached, so that the elements of a definition keep their identity. */
  private defined(definition: Definition): Pattern {
    const pattern = this.definitions.get(definition) ?? definition.pattern();
    this.definitions.set(definition, pattern);
    return pattern;
  }

  /** Whether the range includes the current version. Narrows `from` and `to` to the versions with the same answer. */
  private exists({ from, to }: Range): boolean {
    const first = from === undefined ? 0 : versionIndex(from);
    const last = to === undefined ? Infinity : versionIndex(to);
    if (this.version < first) this.to = Math.min(this.to, first - 1);
    else if (this.version > last) this.from = Math.max(this.from, last + 1);
    else {
      this.from = Math.max(this.from, first);
      this.to = Math.min(this.to, last);
      return true;
    }
    return false;
  }

  /** Omits patterns that do not exist in this version. */
  private list(kind: 'group' | 'choice' | 'interleave', patterns: readonly Pattern[]): State {
    const parts: State[] = [];
    for (const pattern of patterns) {
      if (pattern.kind !== 'ranged') parts.push(this.pattern(pattern));
      else if (this.exists(pattern.range)) parts.push(this.pattern(pattern.of));
    }
    if (kind === 'choice') return this.states.choice(parts);
    return parts.reduceRight((right, left) => this.states.both(kind, left, right), this.states.empty);
  }

  /** An element has one state for all versions. Its content is looked up by version. */
  private element(pattern: Pattern, name: string, patterns: readonly Pattern[]): State {
    const known = this.elements.get(pattern);
    if (known) return known;
    const contents: Content[] = [];
    const contentIn = (version: number): Content => {
      for (let at = 0; at < contents.length; at++) {
        const content = contents[at] as Content;
        if (content.from <= version && version <= content.to) return content;
      }
      const content = this.content(patterns, version);
      contents.push(content);
      return content;
    };
    const state = this.states.leaf({ kind: 'element', name, contentIn });
    this.elements.set(pattern, state);
    return state;
  }

  private content(patterns: readonly Pattern[], version: number): Content {
    this.version = version;
    this.from = 0;
    this.to = Number.POSITIVE_INFINITY;
    const state = this.list('group', patterns);
    return { state, from: this.from, to: this.to };
  }

  private attribute(name: string, value: Value): State {
    return this.states.leaf({ kind: 'attribute', name, idType: this.idType(value), accepts: this.test(value) });
  }

  private idType(value: Value): 'ID' | 'IDREF' | undefined {
    if (value.kind === 'ranged') return this.idType(this.exists(value.range) ? value.of : value.otherwise);
    if (value.kind !== 'type') return undefined;
    return value.type === 'ID' || value.type === 'IDREF' ? value.type : undefined;
  }

  private words(list: readonly Ranged<string>[]): Set<string> {
    const words = new Set<string>();
    for (const word of list) {
      if (typeof word === 'string') words.add(word);
      else if (this.exists(word.range)) words.add(word.of);
    }
    return words;
  }

  private test(value: Value): (text: string) => boolean {
    switch (value.kind) {
      case 'ranged':
        return this.test(this.exists(value.range) ? value.of : value.otherwise);
      case 'text':
        return () => true;
      case 'exactly':
        return (text) => text === value.word;
      case 'words': {
        const words = this.words(value.words);
        const other = value.or === undefined ? () => false : DATATYPES[value.or];
        return (text) => words.has(text) || other(text);
      }
      case 'except': {
        const words = this.words(value.words);
        return (text) => !words.has(text.trim().replace(/\s+/g, ' '));
      }
      case 'type':
        return typeTest(value.type, value.limits);
    }
  }
}

const pattern = (expression: RegExp) => (text: string) => expression.test(text);
const name = pattern(/^[A-Za-z_][\w.-]*$/);

const DATATYPES: Readonly<Record<Datatype, (text: string) => boolean>> = {
  ID: name,
  IDREF: name,
  boolean: pattern(/^(true|false|1|0)$/),
  integer: pattern(/^[+-]?\d{1,18}$/),
  nonNegativeInteger: pattern(/^\d{1,18}$/),
  positiveInteger: pattern(/^0*[1-9]\d{0,17}$/),
  string: () => true,
};

function typeTest(type: Datatype, limits: Readonly<Record<string, string>> = {}): (text: string) => boolean {
  const tests = [DATATYPES[type]];
  const { pattern: expression, maxInclusive } = limits;
  if (expression !== undefined) tests.push(pattern(new RegExp(`^(?:${expression})$`)));
  if (maxInclusive !== undefined) tests.push((text) => Number(text) <= Number(maxInclusive));
  return tests.length === 1 ? DATATYPES[type] : (text) => tests.every((one) => one(text));
}
