import { diffAttributes } from '../patch/attributes.js';
import type { PatchChange } from '../patch/patchset.js';
import type { Element } from '../xml/element.js';
import { formatStep, pathOf } from '../xml/path.js';
import { type Cib, hasPathSyntaxInId } from './cib.js';
import type { ChangeSet } from './editor.js';

/** For more changes, a tree diff is as fast. */
const MAX_CHANGES = 500;

/**
 * Builds patchset changes directly from the edit log, for attribute changes, insertions and deletions at unambiguous
 * paths. Otherwise returns undefined, and the caller must diff the trees.
 */
export function fold(cib: Cib, changes: ChangeSet): PatchChange[] | undefined {
  const { modified, created, removed, reordered } = changes;
  if (reordered.size > 0 || modified.size + created.length + removed.length > MAX_CHANGES) return undefined;
  const hasUniquePath = (element: Element): boolean => {
    for (let at = element; at.parent; at = at.parent) if (!isDistinct(cib, at, at.parent, removed)) return false;
    return true;
  };
  /** Cached paths are safe only if no removed element could have the same path. */
  const addressOf = (element: Element): string | undefined => {
    if (removed.length === 0) return cib.addressOf(element);
    return hasUniquePath(element) ? pathOf(element) : undefined;
  };
  const deletions: PatchChange[] = [];
  const modifications: PatchChange[] = [];
  const creations: PatchChange[] = [];
  for (const { node, parent } of removed) {
    if (node.kind !== 'element' || !isDistinct(cib, node, parent, removed) || !hasUniquePath(parent)) return undefined;
    deletions.push({ operation: 'delete', path: pathOf(parent) + formatStep(node.name, node.id) });
  }
  for (const [element, flat] of modified) {
    const attributes = diffAttributes(flat, element.flat, true);
    if (attributes.length === 0) continue;
    const path = addressOf(element);
    if (path === undefined || attributes.some(({ name }) => name === 'id')) return undefined;
    modifications.push({ operation: 'modify', path, attributes, result: element.cloneShallow() });
  }
  for (const node of created) {
    const { parent } = node;
    if (node.kind === 'text' || !parent) return undefined;
    const path = addressOf(parent);
    if (path === undefined) return undefined;
    // Search from the end, because most new nodes are appended.
    const position = parent.children.lastIndexOf(node);
    creations.push({ operation: 'create', path, position, node: node.clone() });
  }
  return [...deletions, ...modifications, ...creations];
}

/**
 * Whether name and id distinguish a child from all current and removed siblings. A path step without an id matches the
 * first child of that name, whatever its id.
 */
function isDistinct(cib: Cib, element: Element, parent: Element, removed: ChangeSet['removed']): boolean {
  const { name, id } = element;
  if (hasPathSyntaxInId(element)) return false;
  for (const { node, parent: formerParent } of removed) {
    if (formerParent !== parent || node === element || node.kind !== 'element' || node.name !== name) continue;
    if (id === undefined || node.id === id) return false;
  }
  return !cib.hasChild(parent, name, id, element);
}
