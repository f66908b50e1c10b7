/** The function library of section 4 of XPath 1.0. */
import { AXES } from './axes.js';
import { type Tree, XML_NAMESPACE } from './tree.js';
import {
  booleanOf,
  type Context,
  inDocumentOrder,
  NodeSet,
  numberOf,
  stringOf,
  type Value,
  type ValueType,
} from './values.js';

export interface XpathFunction {
  readonly type: ValueType;
  /** If it is 0 to 1, the argument defaults to the context node. */
  readonly arity: readonly [min: number, max: number];
  /** Its argument must be a node set. */
  readonly takesNodes?: true;
  /** The part of the context that it reads itself. */
  readonly reads?: 'node' | 'position';
  call(tree: Tree, values: Arguments, context: Context): Value;
}

/** The parser has checked their number. */
export type Arguments = readonly [Value, Value, ...Value[]];
type Strings = readonly [string, string, string];
type Arity = XpathFunction['arity'];

const OPTIONAL: Arity = [0, 1];
const exactly = (count: number): Arity => [count, count];

const ofStrings = (type: ValueType, arity: Arity, call: (texts: Strings, tree: Tree) => Value): XpathFunction => ({
  type,
  arity,
  call: (tree, values) => call(values.map((value) => stringOf(tree, value)) as unknown as Strings, tree),
});

const ofNumber = (call: (value: number) => number, arity = exactly(1)): XpathFunction => ({
  type: 'number',
  arity,
  call: (tree, [value]) => call(numberOf(tree, value)),
});

const ofNodes = (
  type: ValueType,
  arity: Arity,
  call: (nodes: readonly number[], tree: Tree) => Value,
): XpathFunction => ({
  type,
  arity,
  takesNodes: true,
  call: (tree, [set]) => call((set as NodeSet).nodes, tree),
});

const ofName = (call: (name: string) => string): XpathFunction =>
  ofNodes('string', OPTIONAL, ([node], tree) => (node === undefined ? '' : call(tree.read(tree.nameOf(node)))));

/** A function of a text and the first position of a part in it, which is -1 if there is none. */
const ofSearch = (type: ValueType, call: (text: string, at: number, part: string) => Value): XpathFunction =>
  ofStrings(type, exactly(2), ([text, part], tree) => {
    // At worst, a search compares the part at each position.
    tree.spend((Math.max(0, text.length - part.length) * part.length) / 256);
    return call(text, text.indexOf(part), part);
  });

/** XPath counts characters, not UTF-16 units. */
function charactersOf(tree: Tree, text: string): string[] {
  tree.spend(text.length / 2);
  return [...text];
}

function wordsOf(tree: Tree, text: string): string[] {
  tree.spend(text.length / 4);
  return text.match(/[^ \t\r\n]+/g) ?? [];
}

function substring(tree: Tree, [text, start, length]: Arguments): string {
  const from = Math.round(numberOf(tree, start));
  const end = length === undefined ? Number.POSITIVE_INFINITY : from + Math.round(numberOf(tree, length));
  return charactersOf(tree, stringOf(tree, text))
    .filter((_, i) => i + 1 >= from && i + 1 < end)
    .join('');
}

function translate([text, from, to]: Strings, tree: Tree): string {
  const targets = charactersOf(tree, to);
  const replacements = new Map<string, string>();
  for (const [i, character] of charactersOf(tree, from).entries())
    if (!replacements.has(character)) replacements.set(character, targets[i] ?? '');
  return charactersOf(tree, text)
    .map((character) => replacements.get(character) ?? character)
    .join('');
}

function id(tree: Tree, [value]: Arguments): NodeSet {
  const texts = value instanceof NodeSet ? value.nodes.map((node) => tree.textOf(node)) : [stringOf(tree, value)];
  const found = texts.flatMap((text) => wordsOf(tree, text)).flatMap((word) => tree.byId(word) ?? []);
  return new NodeSet(inDocumentOrder(tree, found));
}

function lang(tree: Tree, [value]: Arguments, context: Context): boolean {
  let language: string | undefined;
  AXES['ancestor-or-self'](tree, context.node, (node) => {
    const element = tree.elementOf(node);
    tree.spend(1 + (element?.flat.length ?? 0));
    language = element?.get('xml:lang');
    return language === undefined;
  });
  const prefix = `${stringOf(tree, value)}-`.toLowerCase();
  return language !== undefined && `${tree.read(language)}-`.toLowerCase().startsWith(prefix);
}

const sum = (nodes: readonly number[], tree: Tree): number =>
  nodes.reduce((total, node) => total + numberOf(tree, tree.textOf(node)), 0);

const TABLE: Readonly<Record<string, XpathFunction>> = {
  last: { type: 'number', arity: exactly(0), reads: 'position', call: (_tree, _values, { size }) => size },
  position: { type: 'number', arity: exactly(0), reads: 'position', call: (_tree, _values, at) => at.position },
  count: ofNodes('number', exactly(1), (nodes) => nodes.length),
  id: { type: 'nodes', arity: exactly(1), call: id },
  name: ofName((name) => name),
  'local-name': ofName((name) => name.replace(/^xml:/, '')),
  'namespace-uri': ofName((name) => (name.startsWith('xml:') ? XML_NAMESPACE : '')),

  string: ofStrings('string', OPTIONAL, ([text]) => text),
  concat: ofStrings('string', [2, Number.POSITIVE_INFINITY], (texts) => texts.join('')),
  'starts-with': ofStrings('boolean', exactly(2), ([text, part]) => text.startsWith(part)),
  contains: ofSearch('boolean', (_text, at) => at >= 0),
  'substring-before': ofSearch('string', (text, at) => (at < 0 ? '' : text.slice(0, at))),
  'substring-after': ofSearch('string', (text, at, part) => (at < 0 ? '' : text.slice(at + part.length))),
  substring: { type: 'string', arity: [2, 3], call: substring },
  'string-length': ofStrings('number', OPTIONAL, ([text], tree) => charactersOf(tree, text).length),
  'normalize-space': ofStrings('string', OPTIONAL, ([text], tree) => wordsOf(tree, text).join(' ')),
  translate: ofStrings('string', exactly(3), translate),

  boolean: { type: 'boolean', arity: exactly(1), call: (_tree, [value]) => booleanOf(value) },
  not: { type: 'boolean', arity: exactly(1), call: (_tree, [value]) => !booleanOf(value) },
  true: { type: 'boolean', arity: exactly(0), call: () => true },
  false: { type: 'boolean', arity: exactly(0), call: () => false },
  lang: { type: 'boolean', arity: exactly(1), reads: 'node', call: lang },

  number: ofNumber((value) => value, OPTIONAL),
  sum: ofNodes('number', exactly(1), sum),
  floor: ofNumber(Math.floor),
  ceiling: ofNumber(Math.ceil),
  round: ofNumber(Math.round),
};

export const FUNCTIONS: ReadonlyMap<string, XpathFunction> = new Map(Object.entries(TABLE));
