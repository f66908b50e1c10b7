/** Finds the attribute or child that makes an element invalid. libxml2 names only the last alternative that it tried. */
import type { Element } from '../xml/element.js';
import type { ElementSchema, Form, Member } from './forms.js';
import type { Datatype, Value } from './grammar/pattern.js';
import { exists, wordsIn } from './rng.js';
import type { Version } from './versions.js';

export type Fault = { readonly element: Element; readonly name: string } & (
  | { readonly problem: 'value'; readonly words: readonly string[]; readonly types: readonly Datatype[] }
  | { readonly problem: 'unknown'; readonly kind: 'attribute' | 'element'; readonly known: readonly string[] }
  | { readonly problem: 'missing' }
  /** The element has names that no form allows together. */
  | { readonly problem: 'conflict'; readonly others: readonly string[] }
);

const NAME = /^[\p{L}_][\p{L}\p{M}\p{N}._\u00b7-]*$/u;

/** Unlike fast validation, these accept borderline values: a fault must be certain. */
const DATATYPES: Readonly<Record<Datatype, RegExp>> = {
  ID: NAME,
  IDREF: NAME,
  boolean: /^(true|false|1|0)$/,
  integer: /^[+-]?\d+$/,
  nonNegativeInteger: /^(\+?\d+|-0+)$/,
  positiveInteger: /^\+?0*[1-9]\d*$/,
  string: /^/,
};

const valueIn = (value: Value, version: Version): Value =>
  value.kind === 'ranged' ? valueIn(exists(value.range, version) ? value.of : value.otherwise, version) : value;

/** Retired options, which the schemas exclude by name, count as valid here. */
function accepts(given: Value, text: string, version: Version): boolean {
  const value = valueIn(given, version);
  const word = text.trim();
  if (value.kind === 'words')
    return wordsIn(value.words, version).includes(word) || (value.or !== undefined && DATATYPES[value.or].test(word));
  if (value.kind !== 'type') return true;
  const { pattern = '.*', maxInclusive } = value.limits ?? {};
  const isTooLarge = maxInclusive !== undefined && Number(word) > Number(maxInclusive);
  // XML Schema strips the spaces around every type but a string.
  const matches = new RegExp(`^(?:${pattern})$`, 's').test(value.type === 'string' ? text : word);
  return DATATYPES[value.type].test(word) && matches && !isTooLarge;
}

/** The keywords and the datatypes that an attribute can have. */
export function allowedValues(schema: ElementSchema, name: string): { words: string[]; types: Datatype[] } {
  const values = schema.valuesOf(name).map((value) => valueIn(value, schema.version));
  const types = values.flatMap((value) =>
    value.kind === 'type' ? value.type : (value.kind === 'words' && value.or) || [],
  );
  const words = values.flatMap((value) => (value.kind === 'words' ? wordsIn(value.words, schema.version) : []));
  return {
    words: [...new Set([...words, ...(types.includes('boolean') ? ['true', 'false'] : [])])],
    types: [...new Set(types.filter((type) => type !== 'boolean'))],
  };
}

/** The faults of an element and its descendants. A wrong order or number of children is not found. */
export function faultsIn(schema: ElementSchema, element: Element): Fault[] {
  const inner = element.elements().flatMap((child) => {
    const childSchema = schema.child(child.name);
    return childSchema ? faultsIn(childSchema, child) : [];
  });
  return [...faultsOf(schema, element), ...inner];
}

interface Present {
  readonly kind: 'attribute' | 'element';
  readonly name: string;
}

const isSame = (member: Member, { kind, name }: Present): boolean => member.kind === kind && member.name === name;

/** The faults of an element, without those inside its children. */
export function faultsOf(schema: ElementSchema, element: Element): Fault[] {
  const present: Present[] = [
    ...element.attributeNames().map((name) => ({ kind: 'attribute' as const, name })),
    ...[...new Set(element.elements().map(({ name }) => name))].map((name) => ({ kind: 'element' as const, name })),
  ];
  const allows = (form: Form, each: Present): boolean =>
    form.some(
      (member) =>
        member.kind === 'anything' ||
        (isSame(member, each) &&
          (member.kind === 'element' || accepts(member.value, element.get(each.name) ?? '', schema.version))),
    );
  const missingIn = (form: Form): Member[] =>
    form.filter((member) => member.isRequired && !present.some((each) => isSame(member, each)));
  const excessIn = (form: Form): Present[] => present.filter((each) => !allows(form, each));
  if (schema.forms.some((form) => missingIn(form).length === 0 && excessIn(form).length === 0)) return [];

  const invalid = present.filter((each) => !schema.forms.some((form) => allows(form, each)));
  if (invalid.length > 0) {
    return invalid.map(({ kind, name }) =>
      schema.names(kind).includes(name)
        ? { problem: 'value', element, name, ...allowedValues(schema, name) }
        : { problem: 'unknown', element, name, kind, known: schema.names(kind) },
    );
  }
  // An omission is likelier than a conflict.
  const distance = (form: Form): number => excessIn(form).length * present.length + missingIn(form).length;
  const closest = schema.forms.reduce((best, form) => (distance(form) < distance(best) ? form : best));
  const [excess] = excessIn(closest);
  if (!excess) return missingIn(closest).map(({ name }) => ({ problem: 'missing', element, name }));
  const others = present.filter((each) => !schema.forms.some((form) => allows(form, each) && allows(form, excess)));
  return [{ problem: 'conflict', element, name: excess.name, others: others.map(({ name }) => name) }];
}
