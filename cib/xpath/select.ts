import type { Cib } from '../document/cib.js';
import { CibError } from '../result/error.js';
import type { Comment, Element, Text } from '../xml/element.js';
import type { Diagnosis } from './diagnose.js';
import { parsePlain, selectPlain } from './plain.js';

/** A node that an expression selects. */
export type Match = Element | Comment | Text | AttributeMatch | DocumentMatch;

export interface AttributeMatch {
  readonly kind: 'attribute';
  readonly element: Element;
  readonly name: string;
}

export interface DocumentMatch {
  readonly kind: 'document';
}

export const MAX_XPATH_LENGTH = 10_000;

/** @throws CibError `E2BIG` */
export function checkLength(expression: string): void {
  if (expression.length > MAX_XPATH_LENGTH)
    throw new CibError('E2BIG', `XPath expression exceeds the limit of ${MAX_XPATH_LENGTH} characters`);
}

type Engine = typeof import('./engine.js');
let engine: Engine | undefined;

/** Can an expression be evaluated without the engine? */
export const isPlain = (expression: string): boolean =>
  expression.length <= MAX_XPATH_LENGTH && parsePlain(expression) !== undefined;

/** Load the full XPath engine; undefined if it is already loaded. */
export function loadEngine(): Promise<void> | undefined {
  if (engine) return undefined;
  return import('./engine.js').then((loaded) => {
    engine = loaded;
  });
}

/**
 * The matches of an XPath 1.0 expression, in document order. As in Pacemaker, an invalid expression matches nothing.
 * Plain paths use the id index of a Cib, or walk a bare root. For other expressions, await `loadEngine()` first.
 * @throws CibError `E2BIG`, which names the limit that the expression exceeds
 */
export function select(tree: Cib | Element, expression: string): Match[] {
  const plain = parsePlain(expression);
  if (plain) return selectPlain(tree, plain);
  return engineFor(expression).evaluate('root' in tree ? tree.root : tree, expression);
}

/** The first error in an expression. Unless it is plain, await `loadEngine()` first. */
export const faultIn = (expression: string): Diagnosis | undefined =>
  parsePlain(expression) ? undefined : engineFor(expression).faultOf(expression);

function engineFor(expression: string): Engine {
  checkLength(expression);
  if (!engine) throw new Error(`XPath engine is not loaded, and needed for ${expression}`);
  return engine;
}

/** The elements an expression selects, or that hold the attributes and comments it selects. */
export function selectElements(tree: Cib | Element, expression: string): Element[] {
  const root = 'root' in tree ? tree.root : tree;
  const elements = new Set<Element>();
  for (const match of select(tree, expression)) {
    if (match.kind === 'element') elements.add(match);
    else if (match.kind === 'document') elements.add(root);
    else {
      const element = match.kind === 'attribute' ? match.element : match.parent;
      if (element) elements.add(element);
    }
  }
  return [...elements];
}
