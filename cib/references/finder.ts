import { type Element, rootOf } from '../xml/element.js';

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

const indexes = new WeakMap<Element, Finder>();

/** Like `finderIn`, for the tree of an element that is being edited: an outdated or missing entry is looked up again. */
export function liveFinder(member: Element): Finder {
  const root = rootOf(member);
  return (name, id) => {
    const known = indexes.get(root)?.(name, id);
    if (known?.name === name && known.id === id && rootOf(known) === root) return known;
    if (name === 'template' && indexes.has(root)) {
      // A script may add thousands of templates, each at the end of the resources.
      const top = root.name === 'resources' ? root : (root.child('configuration') ?? root).child('resources');
      return top?.children.findLast(
        (each): each is Element => each.kind === 'element' && each.name === name && each.id === id,
      );
    }
    const find = finderIn(root);
    indexes.set(root, find);
    return find(name, id);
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
