import { Element } from '../../cib/xml/element.js';
import { type Expectation, free } from '../grammar/expectation.js';
import type { Reader } from '../grammar/reader.js';
import { unescaped } from '../grammar/variables.js';
import type { ParseContext } from './kind.js';
import { IDSPEC, SCORE } from './patterns.js';
import { numericScore, readRules, writeRule } from './rule.js';
import { type PrintOptions, pair } from './text.js';
import { roleName } from './vocabulary.js';

/** Words that end a list of attributes. */
export const SET_WORDS: readonly string[] = [
  'params',
  'meta',
  'utilization',
  'operations',
  'op',
  'op_params',
  'op_meta',
  'rule',
  'attributes',
];

/** Maps keywords to XML element names. */
export type SetWords = Readonly<Record<string, string>>;

export const RESOURCE_SETS: SetWords = {
  params: 'instance_attributes',
  meta: 'meta_attributes',
  utilization: 'utilization',
};
export const CONTAINER_SETS: SetWords = { params: 'instance_attributes', meta: 'meta_attributes' };
export const OPERATION_SETS: SetWords = { op_params: 'instance_attributes', op_meta: 'meta_attributes' };
export const NODE_SETS: SetWords = { attributes: 'instance_attributes', utilization: 'utilization' };
export const ALERT_SETS: SetWords = { attributes: 'instance_attributes', meta: 'meta_attributes' };

export function writePair(nvpair: Element, { paint, isReferredTo }: PrintOptions): string {
  const reference = nvpair.get('id-ref');
  const name = nvpair.get('name');
  const value = nvpair.get('value');
  if (reference === undefined) {
    const { id = '' } = nvpair;
    return (isReferredTo(id) ? `$${id}:` : '') + pair(name ?? '', value, paint);
  }
  return name === undefined ? `@${reference}` : `@${reference}:${name}`;
}

/** A set's references, score, rules and pairs, each with a leading space. */
export function writeSetContent(set: Element, printOptions: PrintOptions): string {
  const { id = '' } = set;
  let text = printOptions.isReferredTo(id) ? ` ${pair('$id', id, printOptions.paint)}` : '';
  const reference = set.get('id-ref');
  if (reference !== undefined)
    text += ` ${pair('$id-ref', reference, { ...printOptions.paint, value: printOptions.paint.reference })}`;
  const score = set.get('score');
  if (score) text += ` ${printOptions.paint.score(score)}:`;
  let pairs = '';
  for (const child of set.children) {
    if (child.kind !== 'element') continue;
    if (child.name === 'nvpair') pairs += ` ${writePair(child, printOptions)}`;
    else if (child.name === 'rule') text += ` ${printOptions.paint.keyword('rule')} ${writeRule(child, printOptions)}`;
  }
  return text + pairs;
}

export const writeSet = (word: string, set: Element, printOptions: PrintOptions): string =>
  printOptions.paint.keyword(word) + writeSetContent(set, printOptions);

/** The keyword for an element, if it is one of these sets. */
export const wordFor = (words: SetWords, element: string): string | undefined =>
  Object.keys(words).find((word) => words[word] === element);

/** One line for each of an element's attribute sets. */
export function writeSets(element: Element, words: SetWords, printOptions: PrintOptions): string[] {
  return [...element.elements()].flatMap((child) => {
    const word = wordFor(words, child.name);
    return word === undefined ? [] : [writeSet(word, child, printOptions)];
  });
}

const REFERENCE_PAIR = /@([^:]+)(?::(.+))?/;
const ID_PAIR = /\$([^:=]+)(?::([^=]+))?=(.*)/s;
const NAME_ONLY = /([^:=]+)/;

export interface PairOptions {
  /** Keywords that end the list. If this is empty, every attribute needs a value. */
  readonly until?: readonly string[];
  /** A value must not be empty. */
  readonly nonEmpty?: boolean;
}

/** Any number of `name=value`, `name`, `@id`, `@id:name`, `$id:name=value`, as nvpair elements. */
export function readPairs(reader: Reader, context: ParseContext, set: string, options: PairOptions = {}): Element[] {
  const until = options.until ?? SET_WORDS;
  const pairs: Element[] = [];
  const expectation = attributeOf(set, pairs);
  for (;;) {
    reader.expect(expectation);
    const { next } = reader;
    if (next === undefined || until.includes(next.toLowerCase())) return pairs;
    const pair = readPair(reader, options.nonEmpty === true, until.length > 0);
    if (!pair) return pairs;
    if (ROLE_SETS.includes(set)) normalizeRole(pair, context);
    pairs.push(pair);
  }
}

const NO_COMPLETION = free('');

function nvpair(attributes: Readonly<Record<string, string | undefined>>): Element {
  const element = new Element('nvpair');
  for (const [name, value] of Object.entries(attributes)) if (value !== undefined) element.flat.push(name, value);
  return element;
}

/** In other sets, `role` is a parameter or node attribute, whose value must stay as written. */
const ROLE_SETS = ['meta_attributes', 'op', 'rsc_defaults', 'op_defaults'];

function normalizeRole(pair: Element, { vocabulary }: ParseContext): void {
  const name = pair.get('name');
  const value = pair.get('value');
  if (value !== undefined && (name === 'role' || name === 'target-role'))
    pair.set('value', roleName(value, vocabulary));
}

function readPair(reader: Reader, nonEmpty: boolean, bare: boolean): Element | undefined {
  const next = reader.next as string;
  // Otherwise the words of the comment would become attributes.
  if (next === '#') reader.fail('A comment needs a line of its own, before the statement');
  const [first] = next;
  if (first === '@') {
    const match = reader.take(REFERENCE_PAIR, NO_COMPLETION);
    return match && nvpair({ 'id-ref': match[1], name: match[2] });
  }
  if (first === '$') {
    const match = reader.take(ID_PAIR, NO_COMPLETION);
    return match && nvpair({ id: match[1], name: match[2] ?? match[1], value: match[3] });
  }
  const equals = next.indexOf('=');
  if (equals > 0) {
    reader.any(NO_COMPLETION);
    const name = next.slice(0, equals);
    const value = next.slice(equals + 1);
    if (nonEmpty && value === '') reader.fail(`Empty value for ${name} is not allowed`, reader.at - 1);
    return nvpair({ name, value });
  }
  if (bare && unescaped(next).includes('=') && equals < 0)
    reader.fail('A variable cannot stand for a whole attribute: write NAME= before it');
  const match = bare ? reader.take(NAME_ONLY, NO_COMPLETION) : undefined;
  return match && nvpair({ name: match[1] });
}

/**
 * Completes the name in `name=value`, or the value after the `=`.
 * @param given the pairs that the set already has
 */
export const attributeOf = (set: string, given: readonly Element[] = []): Expectation => ({
  title: '<attribute>=<value>',
  complete(sources, partial) {
    const equals = partial.indexOf('=');
    if (equals < 0)
      return sources
        .attributes(set)
        .filter(({ text }) => !given.some((pair) => pair.get('name') === text))
        .map((name) => ({ ...name, text: `${name.text}=`, open: true }));
    const name = partial.slice(0, equals);
    return sources.values(set, name).map((value) => ({ ...value, text: `${name}=${value.text}` }));
  },
});

/** Parse a set after its keyword. With `omitEmpty`, returns undefined for an empty set. */
export function readSetContent(
  reader: Reader,
  context: ParseContext,
  element: string,
  options: PairOptions & { readonly omitEmpty?: boolean } = {},
): Element | undefined {
  const set = new Element(element);
  const idspec = reader.next?.startsWith('$') ? reader.take(IDSPEC, NO_COMPLETION) : undefined;
  if (idspec) {
    set.set((idspec[1] as string).slice(1).toLowerCase(), idspec[2] as string);
    if (set.has('id-ref')) return set;
  }
  const score = reader.next?.endsWith(':') ? reader.take(SCORE, NO_COMPLETION) : undefined;
  if (score) set.set('score', numericScore(score[1] as string)?.[1] ?? (score[1] as string));
  for (const rule of reader.inOneLine(() => readRules(reader, context))) set.append(rule);
  for (const nvpair of readPairs(reader, context, element, options)) set.append(nvpair);
  return options.omitEmpty && set.flat.length === 0 && set.children.length === 0 ? undefined : set;
}

/** Parse attribute sets, and append them to an element. `implicit` is the keyword that the first set may omit. */
export function readSets(
  reader: Reader,
  context: ParseContext,
  into: Element,
  words: SetWords,
  options: PairOptions & { readonly implicit?: string } = {},
): void {
  const names = Object.keys(words);
  const word = reader.keyword(...names);
  if (word === undefined && options.implicit !== undefined) {
    const set = readSetContent(reader, context, words[options.implicit] as string, { ...options, omitEmpty: true });
    if (set) into.append(set);
  } else if (word !== undefined) {
    reader.beginClause();
    into.append(readSetContent(reader, context, words[word] as string, options) as Element);
  }
  for (;;) {
    const next = reader.keyword(...names);
    if (next === undefined) return;
    reader.beginClause();
    into.append(readSetContent(reader, context, words[next] as string, options) as Element);
  }
}
