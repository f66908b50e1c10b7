/** Parses an expression with the `xpath` package, and converts its syntax tree. */
import xpath, { type BinarySyntax, type CallSyntax, type PathSyntax, type StepSyntax, type Syntax } from 'xpath';
import { CibError } from '../../result/error.js';
import type { Diagnosis } from '../diagnose.js';
import type { Axis } from './axes.js';
import { type Chain, type Expression, type Operator, type Step, typeOf } from './expression.js';
import { FUNCTIONS } from './functions.js';
import { parseNumber } from './numbers.js';
import { InvalidXpath, type Token, tokensOf } from './tokens.js';

/** Conversion and evaluation recurse. The size of the stack must not decide a result, since it differs between nodes. */
const MAX_NESTING = 200;

/** The package's token type for the end of the input. */
const END = 1;

const OPERATORS: readonly (readonly [new () => BinarySyntax, Operator])[] = [
  [xpath.OrOperation, 'or'],
  [xpath.AndOperation, 'and'],
  [xpath.BarOperation, '|'],
  [xpath.EqualsOperation, '='],
  [xpath.NotEqualOperation, '!='],
  [xpath.LessThanOperation, '<'],
  [xpath.LessThanOrEqualOperation, '<='],
  [xpath.GreaterThanOperation, '>'],
  [xpath.GreaterThanOrEqualOperation, '>='],
  [xpath.PlusOperation, '+'],
  [xpath.MinusOperation, '-'],
  [xpath.MultiplyOperation, '*'],
  [xpath.DivOperation, 'div'],
  [xpath.ModOperation, 'mod'],
];

const operatorOf = (syntax: Syntax): Operator | undefined => OPERATORS.find(([type]) => syntax instanceof type)?.[1];

/** The implicit argument of functions such as `name()`. */
const CONTEXT_NODE: Expression = { kind: 'path', start: 'context', predicates: [], steps: [] };

export interface Parsed {
  readonly expression: Expression;
  /** The faults of its invalid parts. */
  readonly faults: readonly Diagnosis[];
}

/** @throws InvalidXpath for a syntax error; CibError `E2BIG` */
export function parse(text: string): Parsed {
  const tokens = tokensOf(text);
  const converter = new Converter(tokens);
  return { expression: converter.convert(syntaxOf(tokens, text), 0), faults: converter.faults };
}

/** The value that the parser puts into the syntax tree. A function's name keeps its position. */
function valueOfToken(token: Token): unknown {
  if (token.type === 'FUNCTIONNAME') return token;
  if (token.type === 'NUMBER') return parseNumber(token.text);
  return token.type === 'LITERAL' ? token.text.slice(1, -1) : token.text;
}

function syntaxOf(tokens: readonly Token[], text: string): Syntax {
  const types = [...tokens.map(({ type }) => xpath.XPathParser[type]), END];
  // The parser's error has no position, but it stops at the first token that cannot continue an expression.
  let lastRead = 0;
  const values = new Proxy(tokens.map(valueOfToken), {
    get(list, index) {
      lastRead = Number(index);
      return list[lastRead];
    },
  });
  const parser = new xpath.XPathParser();
  parser.tokenize = () => [types, values];
  try {
    return parser.parse(text).expression;
  } catch {
    const token = tokens[lastRead];
    if (token) throw new InvalidXpath({ offset: token.offset, problem: `unexpected '${token.text}'` });
    throw new InvalidXpath({ offset: text.length, problem: `expected ${missingAtEnd(tokens)}` });
  }
}

function missingAtEnd(tokens: readonly Token[]): string {
  const closers: string[] = [];
  for (const { text } of tokens) {
    if (text === '[' || text === '(') closers.push(text === '[' ? ']' : ')');
    if (text === ']' || text === ')') closers.pop();
  }
  const isComplete = /^(RIGHT.*|.*DOT|LITERAL|NUMBER|QNAME|.*ASTERISK.*)$/.test(tokens.at(-1)?.type ?? '');
  return isComplete ? `'${closers.at(-1)}'` : 'a name or a value';
}

class Converter {
  readonly faults: Diagnosis[] = [];

  constructor(private readonly tokens: readonly Token[]) {}

  convert(syntax: Syntax, depth: number): Expression {
    if (depth > MAX_NESTING)
      throw new CibError('E2BIG', `XPath expression exceeds the limit of ${MAX_NESTING} levels of nesting`);
    if (operatorOf(syntax)) return this.chain(syntax, depth + 1);
    if (syntax instanceof xpath.PathExpr) return this.path(syntax, depth + 1);
    if (syntax instanceof xpath.FunctionCall) return this.call(syntax, depth);
    if (syntax instanceof xpath.XString) return { kind: 'constant', value: syntax.str };
    if (syntax instanceof xpath.XNumber) return { kind: 'constant', value: syntax.num };
    if (syntax instanceof xpath.UnaryMinusOperation)
      return { kind: 'negation', operand: this.convert(syntax.rhs, depth + 1) };
    return this.invalid('variables are not supported', this.offsetOf('$'));
  }

  private chain(syntax: Syntax, depth: number): Expression {
    const links: BinarySyntax[] = [];
    let leftmost = syntax;
    for (; operatorOf(leftmost); leftmost = (leftmost as BinarySyntax).lhs) links.push(leftmost as BinarySyntax);
    links.reverse();
    const operandOf = (link: Syntax, side: Syntax): Expression => {
      const operand = this.convert(side, depth);
      return operatorOf(link) === '|' ? this.nodes(operand, "'|' expects nodes", this.offsetOf('|')) : operand;
    };
    const first = operandOf(links[0] as Syntax, leftmost);
    const rest: Chain['rest'] = links.map((link) => ({
      operator: operatorOf(link) as Operator,
      operand: operandOf(link, link.rhs),
    }));
    return { kind: 'chain', first, rest };
  }

  private path({ filter, filterPredicates = [], locationPath }: PathSyntax, depth: number): Expression {
    const value = filter && this.convert(filter, depth);
    if (value && filterPredicates.length === 0 && !locationPath) return value;
    const from = locationPath?.absolute ? 'document' : 'context';
    const start = value ? this.nodes(value, 'only nodes can have a predicate or a path', 0) : from;
    const predicates = filterPredicates.map((predicate) => this.convert(predicate, depth));
    return { kind: 'path', start, predicates, steps: locationPath?.steps.map((step) => this.step(step, depth)) ?? [] };
  }

  private step({ axis: number, nodeTest, predicates }: StepSyntax, depth: number): Step {
    const axis = xpath.Step.STEPNAMES[number] as Axis;
    const test = String(nodeTest);
    const prefix = /^([^(:]+):/.exec(test)?.[1];
    if (prefix === undefined || prefix === 'xml')
      return { axis, test, predicates: predicates.map((predicate) => this.convert(predicate, depth)) };
    const invalid = this.invalid(`unknown namespace prefix '${prefix}:'`, this.offsetOf(test));
    return { axis: 'self', test: 'node()', predicates: [invalid] };
  }

  private call(syntax: CallSyntax, depth: number): Expression {
    const { text: name, offset } = syntax.functionName as Token;
    const called = FUNCTIONS.get(name);
    if (!called) return this.invalid(`unknown function '${name}'`, offset);
    const [min, max] = called.arity;
    const count = syntax.arguments.length;
    if (count < min || count > max) {
      const expected = min === max ? `${min}` : Number.isFinite(max) ? `${min} or ${max}` : `at least ${min}`;
      return this.invalid(`wrong number of arguments for ${name}(): expected ${expected}`, offset);
    }
    const operands = syntax.arguments.map((argument) => {
      const operand = this.convert(argument, depth);
      return called.takesNodes ? this.nodes(operand, `${name}() expects nodes`, offset) : operand;
    });
    return { kind: 'call', function: called, operands: count === 0 && max === 1 ? [CONTEXT_NODE] : operands };
  }

  private nodes(expression: Expression, problem: string, offset: number): Expression {
    return typeOf(expression) === 'nodes' ? expression : this.invalid(problem, offset);
  }

  private invalid(problem: string, offset: number): Expression {
    const fault = { offset, problem };
    this.faults.push(fault);
    return { kind: 'invalid', fault };
  }

  private offsetOf(text: string): number {
    return this.tokens.find((token) => token.text === text)?.offset ?? 0;
  }
}
