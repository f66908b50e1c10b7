/** A commit to a shadow copy keeps its steps, so that `undo` goes on where the staged edits end. */
import { chainRenames, invertRenames } from '../../../cib/merge/recorded.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { historyCommit } from '../../change/review.js';
import type { Session } from '../../session.js';

const committed = new WeakMap<Session, { readonly copy: string; readonly workspaces: Workspace[] }>();

export function keepSteps(session: Session, workspace: Workspace): void {
  const copy = session.env['CIB_shadow'];
  if (!copy || session.previews) return;
  const earlier = committed.get(session);
  committed.set(session, { copy, workspaces: [...(earlier?.copy === copy ? earlier.workspaces : []), workspace] });
}

/**
 * Reverts the last step in the copy itself.
 * @returns its label; undefined if there is none
 */
export async function undoInCopy(session: Session): Promise<string | undefined> {
  const { copy, workspaces = [] } = committed.get(session) ?? {};
  const last = copy === session.env['CIB_shadow'] ? workspaces.findLast(({ steps }) => steps > 0) : undefined;
  if (!last) return undefined;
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
