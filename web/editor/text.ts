/** Opens and saves a text as the shell's `edit` does. */
import { chainRenames } from '../../cib/merge/recorded.js';
import { CibError, errorsIn } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { noSuchObject } from '../../lib/editing/objects.js';
import { type Edits, Workspace } from '../../lib/editing/workspace.js';
import { type Excerpt, excerptOf } from '../../shell/levels/configure/excerpt.js';
import { withMembers } from '../../shell/levels/selector.js';
import type { Session } from '../../shell/session.js';
import { continued, NeedsChoices } from '../change/conflicts.js';
import { refuseAclChanges } from '../change/grant.js';
import { messageOf } from '../change/plan.js';
import type { Requester } from '../change/review.js';
import { editorSession } from '../change/session.js';
import { UserShadow } from '../change/shadow.js';
import type { EditedText, Saved, TextError } from './messages.js';

/** @throws CibError `ENXIO` if there is no such object */
export function excerptFor(session: Session, workspace: Workspace, id: string | undefined): Promise<Excerpt> {
  const objects = id === undefined ? [] : withMembers(workspace, workspace.named(id));
  if (id !== undefined && objects.length === 0) throw noSuchObject(id);
  const selectors = objects.map((each) => `related:${each.id}`);
  return excerptOf(session, workspace, selectors, configuredSecrets());
}

/**
 * Enters a text into the configuration that it was printed from. Its errors are what refuses a save.
 * @param opened that configuration
 */
export async function enterText(
  opened: Edits,
  { id, text }: Pick<EditedText, 'id' | 'text'>,
  requester: Requester,
): Promise<{ workspace: Workspace; remarks: string[]; errors: TextError[] }> {
  const remarks: string[] = [];
  const workspace = new Workspace(opened.cib);
  const excerpt = await excerptFor(editorSession(requester, remarks), workspace, id);
  try {
    if (text !== excerpt.text) await excerpt.take(text);
    return { workspace, remarks, errors: [] };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const errors = errorsIn(error).map((each) => ({
      text: [messageOf(each), ...each.details].join('; '),
      ...(each.place.line !== undefined && { line: each.place.line - 1 }),
    }));
    return { workspace, remarks, errors };
  }
}

/** Adds the edits of a text to the user's draft. Only a result of the kind `saved` has changed it. */
export async function saveText(
  client: CibClient,
  opened: Edits,
  edited: EditedText,
  requester: Requester & { readonly mayGrant: boolean },
): Promise<Saved> {
  const { id, choices } = edited;
  const { workspace, remarks, errors } = await enterText(opened, edited, requester);
  if (errors.length > 0) return { kind: 'invalid', errors };
  if (!workspace.isChanged) return { kind: 'saved', remarks };
  const shadow = await UserShadow.open(client, requester.user);
  const draft = await shadow.rebased();
  const entered = { cib: workspace.cib, renames: chainRenames([opened.renames ?? [], workspace.renames]) };
  try {
    const versions = await continued(client, opened, [entered], draft, choices);
    if (!requester.mayGrant) refuseAclChanges({ ...draft, ...versions.at(-1) });
    await shadow.add(draft, versions, new Date(requester.now()));
  } catch (error) {
    if (error instanceof NeedsChoices) return { kind: 'conflict', conflicts: error.conflicts };
    throw error;
  }
  if (id === undefined || workspace.named(id).length > 0) return { kind: 'saved', remarks };
  return { kind: 'saved', remarks, successor: workspace.renames.find(([before]) => before === id)?.[1] ?? '' };
}
