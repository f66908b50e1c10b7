/** Applies configuration text that the user has edited. */

import { type Renamer, rewrite } from '../../../cib/references/names.js';
import { kindsOf, renamerOf } from '../../../cib/references/rename.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import {
  type ConfiguredObject,
  type DraftObject,
  objectKey,
  type PlacedDraft,
  REFERENCE,
} from '../objects/configured.js';
import { isValidId, withoutIds } from '../objects/identity.js';
import { NODE } from '../objects/kinds.js';
import type { Configuration, ConfigurationEditor } from './configuration.js';
import type { OnForceable } from './dangling.js';
import { existingOf, keyOf } from './drafts.js';
import { describe } from './remove.js';
import { rename } from './rename.js';
import { objectsByKey, type Updated, type UpdateOptions, updateThrough } from './update.js';
import type { Workspace } from './workspace.js';

/**
 * As `update`, but an object whose id alone was changed is renamed, so that references to it follow.
 * @param readOriginal reads the text as it was before the edit
 * @param onDangling receives the references that remain in the text to the objects that it removes, and the effects
 * on objects outside the text
 * @returns a message for each side effect
 */
export async function revise(
  workspace: Workspace,
  readOriginal: () => Promise<readonly DraftObject[]>,
  edited: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  onDangling: OnForceable,
): Promise<readonly string[]> {
  const renaming = await detectRename(workspace, readOriginal, edited);
  const shown = part.length < workspace.objects.length ? keysIn(await readOriginal()) : [];
  let remarks: readonly string[] = [];
  workspace.edit((editor) => {
    const outcome = reviseThrough(editor, renaming, edited, part, { isFresh: true, shown, onDangling });
    remarks = outcome.remarks;
    return outcome.changed;
  });
  return remarks;
}

/** For `UpdateOptions.shown`. */
export const keysIn = (drafts: readonly DraftObject[]): string[] => [...objectsByKey(drafts).keys()];

interface Renaming {
  readonly from: ConfiguredObject;
  readonly to: string;
}

/** As `updateThrough`, after the rename if there is one. */
export function reviseThrough(
  editor: ConfigurationEditor,
  renaming: Renaming | undefined,
  edited: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  options: UpdateOptions,
): Updated {
  if (!renaming) return updateThrough(editor, edited, part, options);
  const { from, to } = renaming;
  const remarks = [`renamed ${describe(from)} to ${to}`];
  const renamed = rename(editor, from.id, to, (text) => remarks.push(text), from.kind);
  const kinds = kindsOf(editor.findAs(from.kind, to)?.element ?? from.element);
  const renamer = renamerOf([{ from: from.id, to, kinds }]);
  for (const { element } of edited) rewriteDraft(element, renamer);
  // Bans and a remote node may have been renamed with it, and their old statements must not bring them back.
  const drafts = edited.filter((draft) => !draft.isUnchanged || existingOf(editor, draft));
  const covered = part.map((object) => (objectKey(object) === objectKey(from) ? { ...object, id: to } : object));
  const shown = options.shown?.concat(keyOf({ ...from, id: to }));
  const outcome = updateThrough(editor, drafts, covered, { ...options, shown });
  return { changed: [...renamed, ...outcome.changed], remarks: [...remarks, ...outcome.remarks] };
}

/** Detects a rename: exactly one object is missing, and exactly one new object equals it apart from ids. */
export async function detectRename(
  configuration: Configuration,
  readOriginal: () => Promise<readonly DraftObject[]>,
  edited: readonly DraftObject[],
): Promise<Renaming | undefined> {
  const after = objectsByKey(edited);
  const appeared = [...after.values()].filter(({ id }) => !configuration.find(id));
  if (appeared.length === 0) return undefined;
  const before = objectsByKey(await readOriginal());
  const [from, ...alsoVanished] = [...before].flatMap(([key, object]) => (after.has(key) ? [] : object));
  if (!from || alsoVanished.length > 0 || from.kind === NODE) return undefined;
  const definition = withoutIds(from.element);
  const [successor, ...otherCandidates] = appeared.filter(
    ({ kind, id, element }) =>
      kind === from.kind && !configuration.ids.has(id) && equal(definition, withoutIds(element)),
  );
  return successor && otherCandidates.length === 0 && isValidId(successor.id) ? { from, to: successor.id } : undefined;
}

function rewriteDraft(draft: Element, renamer: Renamer): void {
  for (const element of draft.walk()) {
    if (element.name === REFERENCE) element.set('id', renamer(element.id ?? '', 'reference'));
    else rewrite(element, renamer);
  }
}
