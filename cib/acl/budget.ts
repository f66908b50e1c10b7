import { Budget, costOf } from '../document/budget.js';
import type { Request } from '../operations/request.js';
import type { Element } from '../xml/element.js';
import { checkLength, isPlain } from '../xpath/select.js';

/** A request's budget is a fixed number of steps plus the cost of several copies of the CIB. */
const BASE_STEPS = 20_000_000;
const MAX_COPIES = 10;
/** Limit on the parts of a request that may scan the CIB repeatedly: upgrades, and XPaths that need the full engine. */
const MAX_COSTLY_PARTS = 4;
/** The length of a plain XPath whose evaluation costs as much as one copy of the CIB. */
const XPATH_LENGTH_PER_COPY = 500;

const LIMIT = `the work limit under ACLs: about ${MAX_COPIES} copies of the CIB, and ${MAX_COSTLY_PARTS} complex XPath expressions`;

/**
 * The work budget of a request under ACLs, minus the costs known in advance. Permissions can be checked only after the
 * request has run, and other clients wait meanwhile.
 * @throws CibError `E2BIG`
 */
export function budgetFor(root: Element, request: Request): Budget {
  const copyCost = costOf(root);
  const steps = BASE_STEPS + MAX_COPIES * copyCost;
  const budget = new Budget(steps, 'the request', LIMIT);
  for (const { operation, xpath, input } of [request, ...(request.requests ?? [])]) {
    const length = xpath?.length ?? 0;
    checkLength(xpath ?? '');
    const isCostly = operation === 'upgrade' || (xpath !== undefined && !isPlain(xpath));
    budget.spend(isCostly ? steps / (MAX_COSTLY_PARTS + 1) : (copyCost * length) / XPATH_LENGTH_PER_COPY);
    if (input) budget.spend(costOf(input));
  }
  return budget;
}
