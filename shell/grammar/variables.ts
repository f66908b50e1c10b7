/** Replaces `${NAME}` in words and in XML attributes. Both are parsed first, so a value cannot add syntax. */
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { exceeds } from '../../cib/xml/limits.js';
import { nearest } from '../../lib/command/suggest.js';
import { UNPRINTABLE, type Word } from './words.js';

export type Variables = ReadonlyMap<string, string>;

export const VARIABLE_NAME = /[A-Za-z_]\w*/;
/** Before a brace, `$$` stands for `$`. */
const USE = new RegExp(`(?<!\\$)(\\$+)\\{(?:(${VARIABLE_NAME.source})\\})?`, 'g');

export interface VariableUse {
  /** Undefined if no name and closing brace follow. */
  readonly name: string | undefined;
  readonly start: number;
  readonly end: number;
}

export const mayUseVariables = (text: string): boolean => text.includes('${');

export const usesIn = (text: string): VariableUse[] =>
  [...text.matchAll(USE)].flatMap(({ 0: all, 1: dollars = '', 2: name, index }) =>
    dollars.length % 2 === 0 ? [] : { name, start: index + dollars.length - 1, end: index + all.length },
  );

const MAX_EXPANSION_MIB = 32;

/** Whether the values of all uses in a text are too long. That is known without replacing them. */
export function expandsTooFar(text: string, variables: Variables): boolean {
  const length = usesIn(text).reduce((sum, { name = '' }) => sum + (variables.get(name)?.length ?? 0), 0);
  return length > MAX_EXPANSION_MIB * 1024 * 1024;
}

/** @throws CibError `EFBIG` */
export function checkExpansion(text: string, variables: Variables | undefined): void {
  if (variables && expandsTooFar(text, variables)) throw exceeds(MAX_EXPANSION_MIB, 'MiB of values for its variables');
}

/** @param lookUp returns undefined to keep the text */
export const replaceUses = (text: string, lookUp: (name: string, offset: number) => string | undefined): string =>
  text.replace(USE, (all: string, dollars: string, name: string | undefined, offset: number) => {
    const literal = '$'.repeat(dollars.length >> 1);
    const rest = all.slice(dollars.length);
    return literal + (dollars.length % 2 === 0 ? rest : ((name && lookUp(name, offset)) ?? `$${rest}`));
  });

/** Keeps the undefined names. */
export const expanded = (text: string, variables: Variables | undefined): string =>
  variables ? replaceUses(text, (name) => variables.get(name)) : text;

function problemOf({ name }: VariableUse, variables: Variables): string | undefined {
  if (name === undefined) return `invalid variable: expected \${NAME}, or $\${ for a literal \${`;
  const value = variables.get(name);
  if (value !== undefined)
    return UNPRINTABLE.test(value) ? `variable ${name} has a character that is invalid in XML` : undefined;
  const near = nearest(name, [...variables.keys()]);
  return `variable ${name} is not defined${near ? ` (did you mean ${near}?)` : ''}`;
}

/** @throws CibError for the first variable that has no usable value */
function checkUses(text: string, variables: Variables, placeOf: (use: string) => CibError['place']): void {
  for (const use of usesIn(text)) {
    const problem = problemOf(use, variables);
    if (problem) throw new CibError('EINVAL', problem, placeOf(text.slice(use.start, use.end)));
  }
}

/**
 * The grammars also find syntax inside words. While they run, each such character of a value is replaced by an unpaired
 * surrogate, which no input can contain.
 */
const SYNTAX =
  "'=:/@$()[]{} \t\n\r\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u2028\u2029\u202f\u205f\u3000\ufeff";
const FIRST_SURROGATE = 0xdc00;
const SYNTAX_IN_VALUE = /[=:/@$()[\]{}\s]/g;
/** An agent, such as `ocf:heartbeat:Dummy`, is one value. */
const SYNTAX_IN_NAME = /['=$()[\]{}\s]|^[/@:]|:$/g;

const escaped = (value: string, syntax: RegExp): string =>
  value.replace(syntax, (char) => String.fromCharCode(FIRST_SURROGATE + SYNTAX.indexOf(char)));

export const unescaped = (text: string): string =>
  text.replace(/[\udc00-\udc3f]/gu, (char) => SYNTAX[char.charCodeAt(0) - FIRST_SURROGATE] ?? char);

/**
 * The words keep their positions. Pass whatever a grammar makes of them through `unescaped`.
 * @throws CibError with the column in `line`
 */
export const substituteWords = (line: string, words: readonly Word[], variables: Variables): Word[] =>
  words.map((word) => {
    if (!mayUseVariables(word.text)) return word;
    checkUses(word.text, variables, (use) => ({
      column: word.start + Math.max(0, line.slice(word.start, word.end).indexOf(use)) + 1,
    }));
    const equals = word.text.indexOf('=');
    const text = replaceUses(word.text, (name, offset) =>
      escaped(variables.get(name) ?? '', equals >= 0 && equals < offset ? SYNTAX_IN_VALUE : SYNTAX_IN_NAME),
    );
    return { ...word, text, isSubstituted: true };
  });

export function mapAttributes(root: Element, change: (value: string, element: Element) => string): void {
  for (const element of root.walk())
    for (const [name, value] of element.attributes()) element.set(name, change(value, element));
}

/** @throws CibError at the place that the caller gives for a `${NAME}` */
export function substituteAttributes(
  root: Element,
  variables: Variables,
  placeOf: (use: string, element: Element) => CibError['place'],
): void {
  mapAttributes(root, (value, element) => {
    checkUses(value, variables, (use) => placeOf(use, element));
    return expanded(value, variables);
  });
}
