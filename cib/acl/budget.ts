import { Budget, costOf } from '../document/budget.js';
import type { Request } from '../operations/request.js';
import { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';
import { isPlain, LONGEST_XPATH } from '../xpath/select.js';

/** Steps that a request may take on any CIB, and as many as for so many copies of this one. */
const STEPS = 20_000_000;
const COPIES = 10;
/** Parts of one request that may go through all of the CIB again and again: upgrades, and XPaths that are not plain. */
const COSTLY_PARTS = 4;
/** Characters of a plain XPath that take as long as a copy of the CIB. */
const PLAIN_PER_COPY = 500;

/**
 * What a request may cost of a user whom ACLs bind, less what can be told beforehand. Whether it is allowed is known
 * only when it has been done, and meanwhile everybody waits.
 * @throws CibError `E2BIG`
 */
export function budgetFor(root: Element, request: Request): Budget {
  const copy = costOf(root);
  const steps = STEPS + COPIES * copy;
  const budget = new Budget(steps, 'the request');
  for (const { operation, xpath, input } of [request, ...(request.requests ?? [])]) {
    const length = xpath?.length ?? 0;
    if (length > LONGEST_XPATH) throw new CibError('E2BIG', 'the XPath expression is too long');
    const isCostly = operation === 'upgrade' || (xpath !== undefined && !isPlain(xpath));
    budget.spend(isCostly ? steps / (COSTLY_PARTS + 1) : (copy * length) / PLAIN_PER_COPY);
    if (input) budget.spend(costOf(input));
  }
  return budget;
}
