/** Makes the names in a configuration follow a renamed object or node. */
import { RESOURCES } from '../document/elements.js';
import { resourceView } from '../view/resource.js';
import type { Element } from '../xml/element.js';
import { sanitizeId } from '../xml/name.js';
import { nodeOfLocation, type Renamer, type Rewrite, rewritesOf } from './names.js';
import { isRelocation, renamedId } from './relocation.js';
import type { NameKind } from './table.js';
import { isReferable, type Tree } from './tree.js';

export interface Renaming {
  readonly from: string;
  readonly to: string;
  readonly kinds: readonly NameKind[];
}

/** The kinds of name that stand for an object. A remote node has the name of its connection. */
export function kindsOf(object: Element): NameKind[] {
  const kinds: NameKind[] = isReferable(object) ? ['reference', 'id'] : [];
  const resource = RESOURCES.has(object.name) ? resourceView(object) : undefined;
  if (resource?.isRemoteConnection) kinds.push('node');
  if (resource?.isInPromotable) kinds.push('promotable');
  return kinds;
}

/** The renamings happen at once, so two objects can swap their names. */
export function renamerOf(renamings: readonly Renaming[]): Renamer {
  const keyOf = (name: string, kind: NameKind): string => `${kind} ${kind === 'node' ? name.toLowerCase() : name}`;
  const names = new Map(renamings.flatMap(({ from, to, kinds }) => kinds.map((kind) => [keyOf(from, kind), to])));
  return names.size === 0 ? (name) => name : (name, kind) => names.get(keyOf(name, kind)) ?? name;
}

/** The changes that renamings require: first to references, in document order, and then to free text. */
export function rewritesFor(tree: Tree, renamings: readonly Renaming[]): Rewrite[] {
  const rename = renamerOf(renamings);
  const elements = renamings.flatMap(({ from }) => [
    ...tree.referrersOf(from),
    ...tree.mentioning(from),
    ...tree.mentioning(from.toLowerCase()),
  ]);
  return [...new Set(elements)].flatMap((element) => rewritesOf(element, rename));
}

export function applyRewrites(tree: Tree, rewrites: readonly Rewrite[]): void {
  for (const { element, place, after } of rewrites) tree.set(element, place.attribute, after);
}

/**
 * Update the names of the resource and node in the ids of a move or ban, unless a new id is taken or invalid.
 * @param written a version of the constraint that has the old names
 * @returns the changes to the elements that name those ids
 */
export function renameRelocation(tree: Tree, constraint: Element, written: Element, rename: Renamer): Rewrite[] {
  if (constraint.name !== 'rsc_location' || !isRelocation(constraint)) return [];
  const resource = written.get('rsc') ?? '';
  const node = nodeOfLocation(written) ?? '';
  const parts = [...constraint.walk()].flatMap((part) => {
    const from = part.id ?? '';
    const to = renamedId(from, [resource, rename(resource, 'id')], [node, rename(node, 'node')]);
    return to === from ? [] : [{ part, from, to, kinds: kindsOf(part) }];
  });
  if (parts.some(({ to }) => tree.ids.has(to) || to.includes(':') || to !== sanitizeId(to))) return [];
  const rewrites = rewritesFor(tree, parts);
  applyRewrites(tree, rewrites);
  for (const { part, to } of parts) tree.set(part, 'id', to);
  return rewrites;
}
