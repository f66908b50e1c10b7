import { type Element, rootOf } from '../xml/element.js';
import type { RuleContext } from './context.js';

export type Resolver = Pick<RuleContext, 'resolve' | 'report'>;

/** Resolves an element's id-ref, if it has one. The target must be unique in the configuration. */
export function resolveReference(element: Element, context: Resolver): Element | undefined {
  const id = element.get('id-ref');
  if (id === undefined) return element;
  const resolve = context.resolve ?? ((name, wanted) => onlyElement(rootOf(element), name, wanted));
  const target = resolve(element.name, id);
  if (target) return target;
  context.report?.({
    level: 'error',
    source: 'pcmk__xe_resolve_idref',
    message: `Ignoring invalid ${element.name} configuration: id-ref '${id}' does not reference a valid object`,
    code: 'reference-missing',
    word: id,
  });
  return undefined;
}

function onlyElement(root: Element, name: string, id: string): Element | undefined {
  let found: Element | undefined;
  // Skip the status section, where a duplicate id would make the reference ambiguous.
  for (const element of (root.child('configuration') ?? root).walk()) {
    if (element.name !== name || element.id !== id) continue;
    if (found) return undefined;
    found = element;
  }
  return found;
}
