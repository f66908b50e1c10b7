/**
 * XPath 1.0 as libxml2, and therefore Pacemaker, evaluates it. The `xpath` package parses an expression, and `engine/`
 * evaluates the syntax tree.
 */
import type { Element } from '../xml/element.js';
import type { Diagnosis } from './diagnose.js';
import { compile } from './engine/compile.js';
import { parse } from './engine/parse.js';
import { InvalidXpath } from './engine/tokens.js';
import { DOCUMENT, Tree } from './engine/tree.js';
import { NodeSet, stringOf, type Value } from './engine/values.js';
import type { Match } from './select.js';

/**
 * The matches of an expression in document order; none if it is invalid or scalar.
 * @throws CibError `E2BIG`, which names the limit that the expression exceeds
 */
export function evaluate(root: Element, expression: string): Match[] {
  const tree = new Tree(root);
  const value = evaluateIn(tree, expression);
  return value instanceof NodeSet ? value.nodes.flatMap((node) => tree.matchOf(node) ?? []) : [];
}

/** The number, string or boolean value of an expression; undefined if it is invalid or selects nodes. */
export function scalarOf(root: Element, expression: string): string | undefined {
  const tree = new Tree(root);
  const value = evaluateIn(tree, expression);
  return value === undefined || value instanceof NodeSet ? undefined : stringOf(tree, value);
}

/**
 * The first error in an expression, even in a part that evaluation might not reach.
 * @throws CibError `E2BIG` if it is nested too deeply
 */
export function faultOf(expression: string): Diagnosis | undefined {
  try {
    return parse(expression).faults[0];
  } catch (error) {
    if (error instanceof InvalidXpath) return error.diagnosis;
    throw error;
  }
}

function evaluateIn(tree: Tree, expression: string): Value | undefined {
  try {
    return compile(parse(expression).expression, tree)({ node: DOCUMENT, position: 1, size: 1 });
  } catch (error) {
    if (error instanceof InvalidXpath) return undefined;
    throw error;
  }
}
