/** A parsed expression, and what can be known about it without a document. */
import type { Diagnosis } from '../diagnose.js';
import type { Axis } from './axes.js';
import type { Comparison } from './compare.js';
import type { XpathFunction } from './functions.js';
import type { ValueType } from './values.js';

export type Arithmetic = '+' | '-' | '*' | 'div' | 'mod';
export type Operator = 'or' | 'and' | '|' | Comparison | Arithmetic;

export interface Step {
  readonly axis: Axis;
  /** As it is written: a name, `*`, `node()` and so on. */
  readonly test: string;
  readonly predicates: readonly Expression[];
}

export interface Path {
  readonly kind: 'path';
  readonly start: 'document' | 'context' | Expression;
  /** The predicates that filter the start. */
  readonly predicates: readonly Expression[];
  readonly steps: readonly Step[];
}

/** Operators that are applied from left to right. A list keeps a long `a or b or ...` from nesting. */
export interface Chain {
  readonly kind: 'chain';
  readonly first: Expression;
  readonly rest: readonly { readonly operator: Operator; readonly operand: Expression }[];
}

export type Expression =
  | Path
  | Chain
  | { readonly kind: 'constant'; readonly value: string | number }
  | { readonly kind: 'negation'; readonly operand: Expression }
  | { readonly kind: 'call'; readonly function: XpathFunction; readonly operands: readonly Expression[] }
  /** As in libxml2, an error that is not one of syntax takes effect only if it is evaluated. */
  | { readonly kind: 'invalid'; readonly fault: Diagnosis };

const ARITHMETIC: readonly Operator[] = ['+', '-', '*', 'div', 'mod'];

export const typeOfOperator = (operator: Operator): ValueType =>
  operator === '|' ? 'nodes' : ARITHMETIC.includes(operator) ? 'number' : 'boolean';

/** An invalid expression has no value, so any type would do. */
export function typeOf(expression: Expression): ValueType {
  switch (expression.kind) {
    case 'constant':
      return typeof expression.value === 'string' ? 'string' : 'number';
    case 'negation':
      return 'number';
    case 'call':
      return expression.function.type;
    case 'chain':
      return typeOfOperator(expression.rest.at(-1)?.operator as Operator);
    default:
      return 'nodes';
  }
}

/** Whether the value depends on the context's node, or on its position or size. Predicates have their own context. */
export function reads(expression: Expression, part: 'node' | 'position'): boolean {
  switch (expression.kind) {
    case 'path': {
      const { start } = expression;
      return typeof start === 'string' ? start === 'context' && part === 'node' : reads(start, part);
    }
    case 'negation':
      return reads(expression.operand, part);
    case 'call':
      return expression.function.reads === part || expression.operands.some((operand) => reads(operand, part));
    case 'chain':
      return reads(expression.first, part) || expression.rest.some(({ operand }) => reads(operand, part));
    default:
      return false;
  }
}

export const isPositional = (predicate: Expression): boolean =>
  typeOf(predicate) === 'number' || reads(predicate, 'position');
