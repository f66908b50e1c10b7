import type { CibClient } from '../clients/cib/client.js';
import { update } from '../editing/edits.js';
import type { DraftObject } from '../editing/objects.js';
import { Transaction } from '../editing/transaction.js';
import { Workspace } from '../editing/workspace.js';

/**
 * Create or update objects as a step of a set-up, whose configuration is still incomplete.
 * @throws CibError if they cannot be written
 */
export async function configure(
  context: { cib(): Promise<CibClient>; now(): Date },
  drafts: readonly DraftObject[],
): Promise<void> {
  const client = await context.cib();
  const workspace = await Workspace.open(client);
  const placed = drafts.map((draft, at) => ({ ...draft, line: at + 1 }));
  update(workspace, placed, [], () => {}, true);
  await new Transaction(client, workspace, { now: () => context.now(), checks: 'none' }).commit();
}
