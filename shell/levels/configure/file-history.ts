/** What the cluster's history says about the files of a session, and what it is told about them. */
import { ignoreCibError } from '../../../cib/result/error.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { Journal } from '../../../lib/editing/journal.js';
import { historyFor } from '../../../lib/editing/journal.js';
import { differingObjects } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import type { Session } from '../../session.js';
import { withCluster } from '../cib/shadow.js';

/** A shadow copy has no history of its own, but its commit goes to the cluster. */
export async function historyOf(session: Session, needsBase = false): Promise<Journal | undefined> {
  if (!session.env['CIB_shadow']) return historyFor(await session.cib(), needsBase);
  return withCluster(session, (client) => historyFor(client, needsBase)).catch(ignoreCibError);
}

const editsText = ({ base, cib }: Workspace): string =>
  differingObjects(base, cib)
    .map(({ change, element }) => `${change} ${serialize(element)}`)
    .join();

/**
 * Has the commit of the staged edits recorded as the write of a file.
 * @param exact the journal's note if the commit has just the present edits
 * @param mixed the note if it has others too
 */
export function noteFile(session: Session, workspace: Workspace, exact: string | undefined, mixed?: string): void {
  const edits = exact === mixed ? undefined : editsText(workspace);
  session.fileNote = (committed) => (edits !== undefined && editsText(committed) === edits ? exact : mixed);
}
