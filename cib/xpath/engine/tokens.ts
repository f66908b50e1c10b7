/**
 * The tokens for the package's parser, by section 3.7 of XPath 1.0. Its own tokenizer misreads white space after the
 * name of a function or axis, some numbers, and `*` after a comma.
 */
import type { TokenType } from 'xpath';
import type { Diagnosis } from '../diagnose.js';
import { isAxis } from './axes.js';

export class InvalidXpath extends Error {
  constructor(readonly diagnosis: Diagnosis) {
    super(diagnosis.problem);
  }
}

export interface Token {
  readonly type: TokenType;
  readonly text: string;
  readonly offset: number;
}

const SYMBOLS: Readonly<Record<string, TokenType>> = {
  '..': 'DOUBLEDOT',
  '::': 'DOUBLECOLON',
  '//': 'DOUBLESLASH',
  '!=': 'NOTEQUAL',
  '<=': 'LESSTHANOREQUAL',
  '>=': 'GREATERTHANOREQUAL',
  '=': 'EQUALS',
  '<': 'LESSTHAN',
  '>': 'GREATERTHAN',
  '+': 'PLUS',
  '-': 'MINUS',
  '|': 'BAR',
  '/': 'SLASH',
  '(': 'LEFTPARENTHESIS',
  ')': 'RIGHTPARENTHESIS',
  '[': 'LEFTBRACKET',
  ']': 'RIGHTBRACKET',
  ',': 'COMMA',
  '@': 'AT',
  '.': 'DOT',
  $: 'DOLLAR',
  '*': 'ASTERISKNAMETEST',
};

/** These are operators only after an operand. As in libxml2, a name may follow them without a space. */
const OPERATORS: Readonly<Record<string, TokenType>> = {
  and: 'AND',
  or: 'OR',
  div: 'DIV',
  mod: 'MOD',
  '*': 'MULTIPLYOPERATOR',
};

const ENDS_OPERAND: ReadonlySet<TokenType | undefined> = new Set<TokenType>([
  ...(['RIGHTPARENTHESIS', 'RIGHTBRACKET', 'DOT', 'DOUBLEDOT', 'LITERAL', 'NUMBER'] as const),
  ...(['QNAME', 'ASTERISKNAMETEST', 'NCNAMECOLONASTERISK'] as const),
]);

const NCNAME = '[\\p{L}_][\\p{L}\\p{M}\\p{Nd}_.·-]*';
const NAME = new RegExp(`${NCNAME}(?::(?:${NCNAME}|\\*))?`, 'uy');
const OPERATOR = /and|or|div|mod|\*/y;
const SPACE = /[ \t\r\n]*/y;
const LITERAL = /'[^']*'|"[^"]*"/y;
/** The exponent is an extension of libxml2. */
const NUMBER = /(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d*)?/y;
const SYMBOL = /\.\.|::|\/\/|[!<>]=|./suy;
const BEFORE_AXIS = /[ \t\r\n]*::/y;
const BEFORE_ARGUMENTS = /[ \t\r\n]*\(/y;
const BEFORE_NO_ARGUMENTS = /[ \t\r\n]*\([ \t\r\n]*\)/y;

function matchAt(pattern: RegExp, text: string, offset: number): string | undefined {
  pattern.lastIndex = offset;
  return pattern.exec(text)?.[0];
}

/** @throws InvalidXpath */
export function tokensOf(expression: string): Token[] {
  const tokens: Token[] = [];
  const skipSpace = (from: number): number => from + (matchAt(SPACE, expression, from)?.length ?? 0);
  for (let offset = skipSpace(0); offset < expression.length; ) {
    const [type, text] = readToken(expression, offset, ENDS_OPERAND.has(tokens.at(-1)?.type));
    if (!isSurplusSlash(type, tokens)) tokens.push({ type, text, offset });
    offset = skipSpace(offset + text.length);
  }
  return tokens;
}

/** libxml2 reads `///primitive` as `//primitive`. */
const isSurplusSlash = (type: TokenType, before: readonly Token[]): boolean =>
  type.endsWith('SLASH') && before.at(-1)?.type === 'DOUBLESLASH' && !ENDS_OPERAND.has(before.at(-2)?.type);

function readToken(expression: string, offset: number, followsOperand: boolean): [TokenType, string] {
  const operator = followsOperand ? matchAt(OPERATOR, expression, offset) : undefined;
  if (operator) return [OPERATORS[operator] as TokenType, operator];
  const name = matchAt(NAME, expression, offset);
  if (name) return [typeOfName(name, expression, offset), name];
  const number = matchAt(NUMBER, expression, offset);
  if (number) return ['NUMBER', number];
  const literal = matchAt(LITERAL, expression, offset);
  if (literal) return ['LITERAL', literal];
  const symbol = matchAt(SYMBOL, expression, offset) as string;
  const type = SYMBOLS[symbol];
  if (type) return [type, symbol];
  throw new InvalidXpath({ offset, problem: /['"]/.test(symbol) ? 'unterminated string' : `unexpected '${symbol}'` });
}

function typeOfName(name: string, expression: string, offset: number): TokenType {
  const isBefore = (pattern: RegExp): boolean => matchAt(pattern, expression, offset + name.length) !== undefined;
  if (name.endsWith('*')) return 'NCNAMECOLONASTERISK';
  if (isBefore(BEFORE_AXIS)) {
    if (!isAxis(name)) throw new InvalidXpath({ offset, problem: `unknown axis '${name}::'` });
    return 'AXISNAME';
  }
  if (!isBefore(BEFORE_ARGUMENTS)) return 'QNAME';
  if (name === 'processing-instruction')
    return isBefore(BEFORE_NO_ARGUMENTS) ? 'NODETYPE' : 'PROCESSINGINSTRUCTIONWITHLITERAL';
  return name === 'node' || name === 'text' || name === 'comment' ? 'NODETYPE' : 'FUNCTIONNAME';
}
