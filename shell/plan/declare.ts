import { holdsIn, isRemovalHold, withoutHolds } from '../../cib/merge/holds.js';
import { throwAll } from '../../cib/result/error.js';
import { type OnForceable, type Remark, updateThrough } from '../../lib/editing/edits.js';
import { type ConfiguredObject, idOf, NODE, type PlacedDraft, PRIMITIVE, PROPERTY } from '../../lib/editing/objects.js';
import { Configuration, type Workspace } from '../../lib/editing/workspace.js';
import { revertCosmeticChanges } from './cosmetic.js';
import { hasMaintained, isAgentConstraint, keepMaintained, type Ownership, possibleState } from './maintained.js';
import { reconcileOperations } from './operations.js';
import { omitMissingMembers } from './tags.js';

/**
 * Make the configuration match the drafts. Nodes are never deleted, because the cluster manages them.
 * @param part the objects that the drafts replace
 * @returns the operators' stops, moves and the like that this ends, or with `keepsOperations` leaves in place
 */
export function declare(
  workspace: Workspace,
  drafts: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  keepsOperations = false,
  onDangling?: OnForceable,
): string[] {
  let operations: string[] = [];
  // A transaction of the library may have staged edits already.
  const before = workspace.cib;
  const omitted = omitMissingMembers(workspace, drafts);
  onDangling?.([], omitted);
  updateKeepingState(workspace, drafts, part, possibleState(workspace), { onDangling });
  workspace.edit((editor) => {
    operations = reconcileOperations(withoutHolds(before, isRemovalHold), editor.cib, keepsOperations);
    revertCosmeticChanges(workspace.base, editor.cib);
    editor.reindex();
    return [];
  });
  return operations;
}

/**
 * The resources that another command has stopped in order to delete or rename them, and that the edits keep without
 * that stop. It is not an operator's stop: ending it makes the other command fail, so the later command wins.
 */
export function cancelledRemovals(workspace: Workspace): string[] {
  const ids = holdsIn(workspace.base).flatMap((pair) => (isRemovalHold(pair) && pair.parent?.parent?.id) || []);
  return ids.filter((id) => workspace.findResource(id)?.element.some(isRemovalHold) === false);
}

interface UpdateOptions {
  readonly adding?: boolean;
  readonly remark?: Remark;
  readonly onDangling: OnForceable | undefined;
}

/**
 * As `update`, but never deletes nodes, and never deletes, changes or recreates agent-maintained state.
 * @returns names of the constraints and attributes whose current values override the drafts
 */
export function updateKeepingState(
  workspace: Workspace,
  drafts: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  ownerOf: Ownership,
  { adding = false, remark = () => {}, onDangling = throwAll }: UpdateOptions,
): string[] {
  const before = new Configuration(workspace.cib);
  const declared = new Set(drafts.map(({ kind, element }) => idOf(kind, element)));
  const omitted = part.filter(({ id }) => !declared.has(id));
  const emptied = omitted
    .filter(({ kind, element }) => kind === PROPERTY && hasMaintained(element, ownerOf))
    .map(({ kind, element }) => ({ kind, element: element.cloneShallow(), line: 0 }));
  // Ignore the file's agent constraints on existing resources. Keep them for a resource being restored, which has no
  // newer state.
  const outdated = drafts.filter(({ element }) => isAgentConstraint(element) && before.find(element.get('rsc') ?? ''));
  const stated = [...drafts.filter((draft) => !outdated.includes(draft)), ...emptied];
  const replaced = part.filter(({ kind, element }) => kind !== NODE && !isAgentConstraint(element));
  let remarks: readonly string[] = [];
  workspace.edit((editor) => {
    const outcome = updateThrough(editor, stated, replaced, { method: adding ? 'add' : 'replace', onDangling });
    remarks = outcome.remarks;
    return outcome.changed;
  });
  for (const text of remarks) remark(text);
  const kept = [
    ...omitted.filter(({ id, element }) => isAgentConstraint(element) && workspace.find(id)).map(({ id }) => id),
    ...outdated.map(({ kind, element }) => idOf(kind, element)).filter((id) => !workspace.find(id)),
  ];
  const hadResources = before.ofKind(PRIMITIVE.name).length > 0;
  workspace.edit((editor) => {
    for (const { kind, id, element } of [NODE, PROPERTY, PRIMITIVE].flatMap(({ name }) => editor.ofKind(name))) {
      const current = kind === NODE ? before.findNode(id) : before.findResource(id);
      if (current?.kind === kind) kept.push(...keepMaintained(current.element, element, ownerOf));
      else if (kind === PROPERTY && hadResources && hasMaintained(element, ownerOf)) {
        kept.push(...keepMaintained(element.cloneShallow(), element, ownerOf));
        if (!element.child('nvpair')) element.remove();
      }
    }
    return [];
  });
  return [...new Set(kept)];
}
