/** Explains why an XPath expression matches nothing. */
import type { Element } from '../xml/element.js';
import { select } from './select.js';

export { faultIn as syntaxFault } from './select.js';

export interface Diagnosis {
  /** 0-based offset in the expression. */
  readonly offset: number;
  readonly problem: string;
}

export interface Token {
  readonly text: string;
  readonly offset: number;
  /** The number of brackets and parentheses that are open before it. */
  readonly depth: number;
}

const TOKEN = /'[^']*'?|"[^"]*"?|\d+\.?\d*|\.\d+|[\p{L}_][\p{L}\d_.-]*(?:\s*::)?|\/\/|\.\.|[!<>]=|\S/gu;

/** Any text can be split, including an expression that is still being typed. */
export function tokenize(expression: string): Token[] {
  let open = 0;
  return [...expression.matchAll(TOKEN)].map(({ 0: text, index: offset }) => {
    const depth = open;
    if (text === '[' || text === '(') open++;
    if (text === ']' || text === ')') open--;
    return { text, offset, depth };
  });
}

/** For a valid expression without matches: the first step or predicate that leaves nothing. */
export function firstMismatch(root: Element, expression: string): Diagnosis {
  const starts = tokenize(expression).filter(
    ({ text, depth, offset }) => offset > 0 && depth === 0 && /^[/[|]/.test(text),
  );
  let offset = 0;
  for (const start of starts) {
    if (select(root, expression.slice(0, start.offset)).length === 0) break;
    offset = start.offset;
  }
  const part = expression.slice(offset, starts.find((start) => start.offset > offset)?.offset).trim();
  const hint = /=\s*[A-Za-z][\w.-]*\s*\]/.test(part)
    ? ' (a string needs quotes, which your shell may have removed)'
    : '';
  return { offset, problem: `nothing matches ${part}${hint}` };
}
