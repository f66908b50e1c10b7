/** The grammar as a list of alternatives for each element, from which a fault can be named exactly. */
import type { Element } from '../xml/element.js';
import { CIB } from './grammar/cib.js';
import type { Pattern, Value } from './grammar/pattern.js';
import { exists } from './rng.js';
import type { Version } from './versions.js';

/** An attribute or a child element that a form allows. */
export type Member = { readonly name: string; readonly isRequired: boolean } & (
  | { readonly kind: 'attribute'; readonly value: Value }
  | { readonly kind: 'element'; readonly content: readonly Pattern[] }
  | { readonly kind: 'anything' }
);

/** One valid combination of attributes and children. The order and number of children are not recorded. */
export type Form = readonly Member[];

const asOptional = (members: Form): Form => members.map((member) => ({ ...member, isRequired: false }));

function expand(pattern: Pattern, version: Version): Form[] {
  switch (pattern.kind) {
    case 'attribute':
    case 'element':
      return [[{ ...pattern, isRequired: true }]];
    case 'anything':
      return [[{ kind: 'anything', name: '', isRequired: false }]];
    case 'use':
      return expand(pattern.definition.pattern(), version);
    case 'ranged':
      return exists(pattern.range, version) ? expand(pattern.of, version) : [];
    case 'choice':
      return pattern.of.flatMap((each) => expand(each, version));
    case 'optional': {
      const forms = expandAll(pattern.of, version);
      return forms.every(({ length }) => length <= 1) ? forms.map(asOptional) : [[], ...forms];
    }
    case 'zeroOrMore':
      return [asOptional(expandAll(pattern.of, version).flat())];
    case 'oneOrMore': {
      const forms = expandAll(pattern.of, version);
      return forms.map((form) => [...form, ...asOptional(forms.flat())]);
    }
    default:
      return expandAll(pattern.of, version);
  }
}

/** A part that does not exist in this version is left out. */
function expandAll(patterns: readonly Pattern[], version: Version): Form[] {
  let forms: Form[] = [[]];
  for (const pattern of patterns) {
    const alternatives = expand(pattern, version);
    if (alternatives.length > 0) forms = forms.flatMap((form) => alternatives.map((other) => [...form, ...other]));
  }
  return forms;
}

/** What a schema version allows at one place in the CIB. */
export class ElementSchema {
  private readonly children = new Map<string, ElementSchema | undefined>();

  constructor(
    readonly version: Version,
    readonly forms: readonly Form[],
  ) {}

  /** Undefined if the schema has no such child here. */
  child(name: string): ElementSchema | undefined {
    if (!this.children.has(name)) {
      const members = this.forms.flat().filter((member) => member.name === name);
      const contents = new Set(members.flatMap((member) => (member.kind === 'element' ? [member.content] : [])));
      const forms = [...contents].flatMap((content) => expandAll(content, this.version));
      this.children.set(name, forms.length > 0 ? new ElementSchema(this.version, forms) : undefined);
    }
    return this.children.get(name);
  }

  names(kind: Member['kind']): string[] {
    return [...new Set(this.forms.flat().flatMap((member) => (member.kind === kind ? member.name : [])))];
  }

  /** The types of an attribute, over all forms. */
  valuesOf(name: string): Value[] {
    return this.forms.flat().flatMap((each) => (each.kind === 'attribute' && each.name === name ? each.value : []));
  }

  /** Whether every form has this attribute. */
  requires(name: string): boolean {
    return this.forms.every((form) => form.some((member) => member.name === name && member.isRequired));
  }
}

const documents = new Map<Version, ElementSchema>();

/** The schema of an element of a CIB. Undefined if the element is not allowed there, or is not restricted. */
export function schemaAt(version: Version, { name, parent }: Element): ElementSchema | undefined {
  if (parent) return schemaAt(version, parent)?.child(name);
  if (!documents.has(version)) documents.set(version, new ElementSchema(version, expand(CIB, version)));
  return documents.get(version)?.child(name);
}
