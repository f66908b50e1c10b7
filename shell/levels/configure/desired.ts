/** Stages texts as the desired configuration, for `apply` and the library. */
import type { ConfiguredObject, PlacedDraft } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { cancelledRemovals, declare } from '../../plan/declare.js';
import { clusterNameIn, ignoredAttributes, unstatedAttributes } from '../../plan/maintained.js';
import type { Session } from '../../session.js';
import type { SourceText } from '../../syntax/read.js';
import { maskAsInSnapshot } from '../secrets.js';
import { selectExisting } from './selection.js';
import { readSources, unlessForced, warnOfOrder } from './statements.js';

export async function readDesired(
  session: Session,
  workspace: Workspace,
  sources: readonly SourceText[],
): Promise<PlacedDraft[]> {
  const replacing = sources.map((source) => ({ ...source, xml: /^\s*</.test(source.text), replaces: true }));
  const drafts = await readSources(session, workspace, replacing);
  await maskAsInSnapshot(session, workspace.base, drafts);
  return drafts;
}

/** The objects that may be deleted. A selector that was meant to exclude would hide all drift. */
export function selectDeletable(
  session: Session,
  workspace: Workspace,
  selectors: readonly string[],
): readonly ConfiguredObject[] {
  for (const word of selectors.filter((each) => /^[!^]/.test(each)))
    session.say('warning', `${word} selects no object: a selector cannot exclude, so name the objects to delete`);
  return selectExisting(workspace, selectors);
}

/**
 * @param selected the objects to delete unless the drafts have them
 * @returns `operations` as `declare` does
 */
export async function stageDesired(
  session: Session,
  workspace: Workspace,
  drafts: readonly PlacedDraft[],
  selected: readonly ConfiguredObject[],
  keepsOperations: boolean,
): Promise<{ operations: string[]; statedClusterName: string | undefined }> {
  await warnOfOrder(session, workspace, drafts);
  const unstated = unstatedAttributes(workspace, drafts);
  const ignored = ignoredAttributes(workspace, drafts);
  const statedClusterName = clusterNameIn(drafts);
  const operations = declare(workspace, drafts, selected, keepsOperations, unlessForced(session));
  for (const id of cancelledRemovals(workspace))
    session.say('warning', `this cancels the deletion or rename of ${id}, which another command has begun`);
  if (unstated.length > 0)
    session.say(
      'warning',
      `node attributes that the files lack stay, since an agent may have set them: ${unstated.join(', ')}`,
    );
  if (ignored.length > 0)
    session.say('warning', `these values in the files are ignored, since agents maintain them: ${ignored.join(', ')}`);
  return { operations, statedClusterName };
}
