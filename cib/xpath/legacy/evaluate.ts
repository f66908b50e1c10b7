/**
 * XPath as protocol versions 1 and 2 define it: the `xpath` package's own evaluation, with its faults and its step
 * limit. Replicas of older releases use it, so nothing in this folder may change a result. Delete the folder with the
 * support for those versions (docs/design/versions.md).
 */
import xpath from 'xpath';
import { CibError } from '../../result/error.js';
import type { Element } from '../../xml/element.js';
import type { Match } from '../select.js';
import { FacadeDocument, type FacadeNode, inOrder } from './facade.js';

// The package's own duplicate check is quadratic, and is not charged to the budget.
xpath.XNodeSet.prototype.addArray = function (nodes) {
  this.nodes = [...new Set([...this.nodes, ...nodes])];
  this.size = this.nodes.length;
  this.tree = null;
};

/**
 * The matches of an expression in document order; none if it is invalid or scalar.
 * @throws CibError `E2BIG` if that would take too long
 */
export function evaluateLegacy(root: Element, expression: string): Match[] {
  const result = resultOf(root, expression);
  if (!isNodeSet(result)) return [];
  return (result.toUnsortedArray() as FacadeNode[]).sort(inOrder).map((node) => node.match);
}

function resultOf(root: Element, expression: string): unknown {
  try {
    return xpath.parse(expression).evaluate({ node: new FacadeDocument(root, expression) });
  } catch (error) {
    if (error instanceof CibError) throw error;
    return undefined;
  }
}

function isNodeSet(value: unknown): value is { toUnsortedArray(): unknown[] } {
  return typeof value === 'object' && value !== null && 'toUnsortedArray' in value;
}
