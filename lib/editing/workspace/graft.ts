/** Turns the difference between two trees into steps, whose size follows that of the difference. */
import { type Element, equal, type Node } from '../../../cib/xml/element.js';
import type { Lookup } from './lookup.js';
import { perform, type Step } from './steps.js';

const keyOf = (node: Node | undefined): string | undefined =>
  node && (node.kind === 'element' ? `${node.name} ${node.id}` : `#${node.kind} ${node.text}`);

/**
 * Makes the CIB of `lookup` equal to `wanted`, which it only reads.
 * @returns the inverse of each step, oldest first
 */
export function graft(lookup: Lookup, wanted: Element): Step[] {
  const log: Step[] = [];
  const step = (each: Step): void => void log.push(perform(lookup, each));
  const visit = (element: Element, model: Element): void => {
    if (equal(element, model, true)) return;
    if (!equal(element.cloneShallow(), model.cloneShallow(), true)) step({ element, flat: model.flat });
    const { children } = element;
    const remove = (at: number): void => step({ parent: element, at, removes: true, inserts: undefined });
    const remaining = new Set(model.children.map(keyOf));
    for (const [at, child] of model.children.entries()) {
      const key = keyOf(child);
      while (at < children.length && !remaining.has(keyOf(children[at]))) remove(at);
      // A child that has moved towards the end must not displace all those after it.
      if (keyOf(children[at]) !== key && keyOf(children[at + 1]) === key) remove(at);
      const present = children[at];
      if (keyOf(present) !== key) step({ parent: element, at, removes: false, inserts: child.clone() });
      else if (present?.kind === 'element') visit(present, child as Element);
      remaining.delete(key);
    }
    while (children.length > model.children.length) remove(children.length - 1);
  };
  visit(lookup.cib, wanted);
  return log;
}
