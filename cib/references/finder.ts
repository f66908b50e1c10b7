import type { Element } from '../xml/element.js';

/** The element of that name and id, if there is one. */
export type Finder = (name: string, id: string) => Element | undefined;

/** Indexes the configuration on first use. Later changes are not seen. */
export function finderIn(root: Element): Finder {
  let found: Map<string, Map<string, Element>> | undefined;
  return (name, id) => {
    found ??= byNameAndId(root.child('configuration') ?? root);
    return found.get(name)?.get(id);
  };
}

function byNameAndId(top: Element): Map<string, Map<string, Element>> {
  const found = new Map<string, Map<string, Element>>();
  for (const element of top.walk()) {
    const { name, id } = element;
    if (id === undefined) continue;
    const named = found.get(name) ?? new Map<string, Element>();
    found.set(name, named);
    if (!named.has(id)) named.set(id, element);
  }
  return found;
}
