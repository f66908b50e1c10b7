/** A commit to a shadow copy keeps its steps, so that `undo` goes on where the staged edits end. */
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { chainRenames, invertRenames } from '../../../cib/merge/recorded.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { historyCommit } from '../../change/commit.js';
import type { Session } from '../../session.js';
import { readShadow } from '../cib/shadow.js';

export function keepSteps(session: Session, workspace: Workspace): void {
  if (session.env['CIB_shadow'] && !session.previews) session.committedToCopy = [...session.committedToCopy, workspace];
}

/**
 * Reverts the last step in the copy itself.
 * @returns its label; undefined if there is none
 */
export async function undoInCopy(session: Session): Promise<string | undefined> {
  const last = session.committedToCopy.findLast(({ steps }) => steps > 0);
  // After another change of the copy, such as `resource stop`, that step is no longer the last.
  if (!last || !isSameConfiguration(last.cib, (await readShadow(session)).cib)) return undefined;
  const base = last.cib.clone();
  const before = last.renames;
  const label = last.undo();
  if (label === undefined) return undefined;
  const edits = { base, cib: last.cib.clone(), renames: chainRenames([invertRenames(before), last.renames]) };
  let isKept = false;
  try {
    await historyCommit(session, 'undo', { force: true, isShadow: true })({ ...edits, purpose: 'undo' });
    isKept = !session.previews;
  } finally {
    if (!isKept) last.redo();
  }
  session.dropWorkspace();
  return label;
}
