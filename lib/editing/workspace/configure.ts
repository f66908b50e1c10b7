import type { CibClient } from '../../clients/cib/client.js';
import type { DraftObject } from '../objects/configured.js';
import { update } from './update.js';
import { Workspace } from './workspace.js';
import { commit } from './write.js';

/**
 * Create or update objects, and commit the result.
 * @throws CibError if it cannot be written
 */
export async function configure(client: CibClient, drafts: readonly DraftObject[]): Promise<void> {
  const workspace = await Workspace.open(client);
  const placed = drafts.map((draft, at) => ({ ...draft, line: at + 1 }));
  update(workspace, placed, [], () => {}, true);
  await commit(client, workspace);
}
