import { addTo } from '../order/lists.js';
import type { Element } from '../xml/element.js';
import { mentionsOf, ownId, targetsOf } from './names.js';

/** How a rename or deletion reads and changes a configuration. An editor implements it with its indexes and its log. */
export interface Tree {
  readonly ids: { has(id: string): boolean };
  findResource(id: string): { readonly element: Element } | undefined;
  /** The elements that refer to an id, in document order. */
  referrersOf(id: string): readonly Element[];
  /** The elements that have a name in free text. */
  mentioning(name: string): readonly Element[];
  /** Without a value, removes the attribute. */
  set(element: Element, name: string, value: string | undefined): void;
  detach(element: Element): void;
}

function indexBy(cib: Element, keysOf: (element: Element) => readonly string[]): Map<string, Element[]> {
  const index = new Map<string, Element[]>();
  for (const element of cib.child('configuration')?.walk() ?? []) {
    for (const key of new Set(keysOf(element))) addTo(index, key, element);
  }
  return index;
}

/** The elements that refer to each id, in document order. */
export const referrersIn = (cib: Element): Map<string, Element[]> => indexBy(cib, targetsOf);

/** Changes elements directly. Each index is built on first use, and does not see later changes. */
export function plainTree(cib: Element): Tree {
  const lazily = (keysOf: (element: Element) => readonly string[]): ((key: string) => readonly Element[]) => {
    let index: Map<string, Element[]> | undefined;
    return (key) => {
      index ??= indexBy(cib, keysOf);
      return index.get(key) ?? [];
    };
  };
  const ownersOf = lazily((element) => (isReferable(element) ? [element.id as string] : []));
  return {
    ids: { has: (id) => ownersOf(id).length > 0 },
    findResource: (id) => ownersOf(id).map((element) => ({ element }))[0],
    referrersOf: lazily(targetsOf),
    mentioning: lazily(mentionsOf),
    set: (element, name, value) => (value === undefined ? element.unset(name) : element.set(name, value)),
    detach: (element) => element.remove(),
  };
}

/** Nodes and ACL users have ids of another namespace: a resource or a role may share them. */
const FOREIGN_IDS = new Set(['node', 'acl_target', 'acl_group']);

export const isReferable = (element: Element): boolean =>
  !FOREIGN_IDS.has(element.name) && ownId(element) !== undefined;

/** The ids in a subtree that references can point to. */
export const referableIds = (root: Element): string[] =>
  [...root.walk()].filter(isReferable).map(({ id }) => id as string);
