/** Derives the record of renames and deletions from an edit of a workspace. */
import type { Rename, Renames } from '../../../cib/merge/recorded.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { NODE } from '../objects/kinds.js';
import type { Configuration, ConfigurationEditor } from './configuration.js';

function withDeletions({ renamed }: ConfigurationEditor, gone: Iterable<string>): Renames[] {
  const oldIds = new Set(renamed.map(([from]) => from));
  const deleted = [...gone].filter((id) => !oldIds.has(id)).map((id): Rename => [id, undefined]);
  return [deleted, ...renamed.map((rename) => [rename])];
}

/** For in-place edits, which report the removed objects explicitly. */
export const renamesOfEdit = (editor: ConfigurationEditor): Renames[] => withDeletions(editor, editor.removed);

/**
 * Text and XPath edits do not distinguish renames from deletions. A missing object is recorded as deleted
 * only if the edit adds no object of the same kind; otherwise the merge decides.
 */
export function renamesOfRewrite(before: Configuration, after: Configuration, editor: ConfigurationEditor): Renames[] {
  const onlyIn = (one: Configuration, other: Configuration): ConfiguredObject[] =>
    one.objects.filter(({ kind, id }) => kind !== NODE && !other.findResource(id));
  const vanished = onlyIn(before, after);
  const newIds = new Set(editor.renamed.map(([, to]) => to));
  const appeared = vanished.length > 0 ? onlyIn(after, before).filter(({ id }) => !newIds.has(id)) : [];
  const kinds = new Set(appeared.map(({ kind }) => kind));
  return withDeletions(
    editor,
    vanished.filter(({ kind }) => !kinds.has(kind)).map(({ id }) => id),
  );
}
