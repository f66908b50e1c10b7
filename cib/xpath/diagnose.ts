/** Locates the error in an XPath expression, which the engine does not do. */
import type { Element } from '../xml/element.js';
import { select } from './select.js';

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

const OPERATOR = /^(\/\/?|[|+*=,-]|[!<>]=|[<>]|and|or|div|mod)$/;
const OPERAND = /^['"\d.*\p{L}_]/u;
const AXIS =
  /^((ancestor|descendant)(-or-self)?|(following|preceding)(-sibling)?|attribute|child|namespace|parent|self)\s*::$/;
const FUNCTIONS = new Set(
  `boolean ceiling comment concat contains count false floor id lang last local-name name namespace-uri node
  normalize-space not number position processing-instruction round starts-with string string-length substring
  substring-after substring-before sum text translate true`.split(/\s+/),
);

export function syntaxFault(expression: string): Diagnosis | undefined {
  const tokens = tokenize(expression);
  const closers: string[] = [];
  let wantsOperand = true;
  for (const [at, { text, offset }] of tokens.entries()) {
    const unexpected = { offset, problem: `unexpected '${text}'` };
    const previous = tokens[at - 1]?.text ?? '';
    if (/^('[^']*|"[^"]*)$/.test(text)) return { offset, problem: 'unterminated string' };
    if (text === ']' || text === ')') {
      if (closers.pop() !== text || (wantsOperand && previous !== '(')) return unexpected;
      wantsOperand = false;
    } else if (!wantsOperand) {
      if (text === '[') closers.push(']');
      else if (!OPERATOR.test(text)) return unexpected;
      wantsOperand = true;
    } else if (text === '(') closers.push(')');
    else if (text.endsWith('::')) {
      if (!AXIS.test(text)) return { offset, problem: `unknown axis '${text}'` };
    } else if (!OPERAND.test(text)) {
      if (!/^[@/-]/.test(text) || previous === '@' || (text !== '@' && previous.startsWith('/'))) return unexpected;
    } else if (tokens[at + 1]?.text !== '(') wantsOperand = false;
    else if (!FUNCTIONS.has(text)) return { offset, problem: `unknown function '${text}'` };
  }
  const offset = expression.length;
  if (wantsOperand && expression.trim() !== '/') return { offset, problem: 'expected a name or a value' };
  return closers.length > 0 ? { offset, problem: `expected '${closers.at(-1)}'` } : undefined;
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
