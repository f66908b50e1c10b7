import { isConstraint } from '../../../cib/references/constraints.js';
import type { Rewrite } from '../../../cib/references/names.js';
import { isRelocation } from '../../../cib/references/relocation.js';
import {
  applyRewrites,
  kindsOf,
  type Renaming,
  renameRelocation,
  renamerOf,
  rewritesFor,
} from '../../../cib/references/rename.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import { enclosingObject, noSuchObject } from '../objects/configured.js';
import { FENCING_TOPOLOGY, NODE, type ObjectKind } from '../objects/kinds.js';
import type { ConfigurationEditor } from './configuration.js';
import { describe, type Remark } from './remove.js';

/**
 * Rename an object, and update the places that name it.
 * @param kind selects among objects that share the id
 * @returns the ids of the changed objects
 */
export function rename(
  editor: ConfigurationEditor,
  from: string,
  to: string,
  remark: Remark,
  kind?: ObjectKind,
): string[] {
  if (editor.ids.has(to)) throw new CibError('EEXIST', `${to}: id is already in use`, { object: to });
  const object = kind ? editor.findAs(kind, from) : editor.find(from);
  if (!object) throw noSuchObject(from);
  if (object.kind.name === 'node') throw new CibError('EINVAL', 'cannot rename nodes');
  if (object.kind === FENCING_TOPOLOGY) throw new CibError('EINVAL', 'cannot rename the fencing topology');
  if (object !== editor.find(from)) {
    // This ACL user shares its id with another object. References and rename records apply to that object only.
    editor.set(object.element, 'id', to);
    return [to];
  }
  const { element } = object;
  const renaming = { from, to, kinds: kindsOf(element) };
  const rewrites = rewritesFor(editor, [renaming]);
  for (const text of new Set(rewrites.flatMap((rewrite) => remarkOn(rewrite, renaming)))) remark(text);
  const isHostName = (): boolean =>
    !resourceView(element)
      .parameters.names()
      .some((name) => name === 'server' || name === 'addr');
  if (renaming.kinds.includes('node') && isHostName()) {
    remark(`${to} now connects to the host ${to}; to keep the old one, set server=${from}`);
  }
  const changed = rewriteNames(editor, renaming, rewrites);
  editor.set(element, 'id', to);
  recordRename(editor, from, to);
  return [to, ...changed];
}

/** As in crmsh, references outside of constraints are updated silently. */
function remarkOn({ element, place }: Rewrite, { from, to }: Renaming): string[] {
  const owner = enclosingObject(element);
  if (!owner || (place.kind === 'reference' && !isConstraint(owner.element))) return [];
  if (owner.kind === NODE && place.defines) return [`renamed node ${from} to ${to}`];
  const text = `modified ${describe(owner)} from ${place.kind === 'node' ? 'node ' : ''}${from} to ${to}`;
  if (element.get('name') !== 'pcmk_host_list') return [text];
  return [
    text,
    `unless pcmk_host_map names a port, ${owner.id} now fences the port ${to}; to keep the old one, add ${to}:${from} there`,
  ];
}

/**
 * Apply the rewrites of a renaming, and update the ids of the moves and bans among them.
 * @returns the ids of the changed objects
 */
export function rewriteNames(editor: ConfigurationEditor, renaming: Renaming, rewrites: readonly Rewrite[]): string[] {
  const owners = new Set(rewrites.flatMap(({ element }) => enclosingObject(element)?.element ?? []));
  const written = new Map([...owners].filter(isRelocation).map((owner) => [owner, owner.clone()]));
  applyRewrites(editor, rewrites);
  const followers = [...written].flatMap(([owner, earlier]) => {
    const { id = '' } = owner;
    const changes = renameRelocation(editor, owner, earlier, renamerOf([renaming]));
    if (owner.id !== id) recordRename(editor, id, owner.id as string);
    return changes;
  });
  return [...rewrites, ...followers].flatMap(({ element }) => enclosingObject(element)?.id ?? []);
}

function recordRename(editor: ConfigurationEditor, from: string, to: string): void {
  editor.markRemoved(from);
  editor.renamed.push([from, to]);
}
