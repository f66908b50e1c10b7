import { type Element, type Node, rootOf } from '../../../cib/xml/element.js';
import type { Lookup } from './lookup.js';

/** An elementary change of a tree: new attributes for an element, or a child removed, inserted or replaced. */
export type Step =
  | { readonly element: Element; readonly flat: readonly string[] }
  | { readonly parent: Element; readonly at: number; readonly removes: boolean; readonly inserts: Node | undefined };

/**
 * Perform a step, keeping the indexes current if it is inside their CIB.
 * @returns the step that reverts it
 */
export function perform(lookup: Lookup, step: Step): Step {
  lookup.touch('element' in step ? step.element : step.parent);
  if ('element' in step) {
    const { element } = step;
    const index = rootOf(element) === lookup.cib ? lookup : undefined;
    index?.delete(element);
    const flat = element.flat.splice(0, element.flat.length, ...step.flat);
    index?.add(element);
    return { element, flat };
  }
  const { parent, at, removes, inserts } = step;
  const isIndexed = rootOf(parent) === lookup.cib;
  const removed = removes ? parent.children[at] : undefined;
  if (removed) {
    if (isIndexed && removed.kind === 'element') for (const element of removed.walk()) lookup.delete(element);
    removed.parent = null;
  }
  if (!inserts) parent.children.splice(at, 1);
  else {
    if (removed || at === parent.children.length) parent.children[at] = inserts;
    else parent.children.splice(at, 0, inserts);
    inserts.parent = parent;
    if (isIndexed && inserts.kind === 'element') for (const element of inserts.walk()) lookup.add(element);
  }
  return { parent, at, removes: inserts !== undefined, inserts: removed };
}

/**
 * Perform the inverse steps of a change in reverse order.
 * @returns the steps that redo it
 */
export const revert = (lookup: Lookup, steps: readonly Step[]): Step[] =>
  steps.toReversed().map((step) => perform(lookup, step));
