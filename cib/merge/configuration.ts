import { BOOKKEEPING } from '../patch/rebase.js';
import { type Element, equal } from '../xml/element.js';

/** Whether two CIBs differ only in status, version and last writer. */
export function isSameConfiguration(before: Element, after: Element): boolean {
  const left = before.child('configuration');
  const right = after.child('configuration');
  const names = new Set([...before.attributeNames(), ...after.attributeNames()]);
  for (const name of names) if (!BOOKKEEPING.has(name) && before.get(name) !== after.get(name)) return false;
  return left !== undefined && right !== undefined && (left === right || equal(left, right));
}

/** A CIB without its status. The configuration is shared with the original and must not be changed. */
export function configurationOf(cib: Element): Element {
  const copy = cib.cloneShallow();
  const configuration = cib.child('configuration');
  if (configuration) copy.children.push(configuration);
  return copy;
}
