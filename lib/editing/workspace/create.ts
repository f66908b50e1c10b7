import { throwAll } from '../../../cib/result/error.js';
import { type ConfiguredObject, objectKey, type PlacedDraft } from '../objects/configured.js';
import { idTaken } from './put.js';
import type { Remark } from './remove.js';
import { objectsByKey, updateThrough } from './update.js';
import type { Workspace } from './workspace.js';

/**
 * Adds objects, and replaces or extends none, not even a node or an option set.
 * @returns those that the base lacks
 * @throws CibError `EEXIST`
 */
export function create(workspace: Workspace, drafts: readonly PlacedDraft[], remark: Remark): ConfiguredObject[] {
  for (const { kind, id } of objectsByKey(drafts).values()) {
    const existing = workspace.findAs(kind, id);
    if (existing) throw idTaken(kind, existing);
  }
  const before = new Set(workspace.objects.map(objectKey));
  workspace.editInPlace((editor) => {
    const { changed, remarks } = updateThrough(editor, drafts, [], { method: 'define', onDangling: throwAll });
    for (const text of remarks) remark(text);
    return changed;
  });
  const added = workspace.objects.filter((object) => !before.has(objectKey(object)));
  return added.filter(({ kind, id }) => !workspace.original.findAs(kind, id));
}
