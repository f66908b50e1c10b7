import type { CibClient } from '../clients/cib/client.js';
import { update } from '../editing/edits.js';
import type { DraftObject } from '../editing/objects.js';
import { Transaction } from '../editing/transaction.js';

/**
 * Create or update objects as a step of a set-up, whose configuration is still incomplete.
 * @throws CibError if they cannot be written
 */
export async function configure(
  context: { cib(): Promise<CibClient>; now(): Date },
  drafts: readonly DraftObject[],
): Promise<void> {
  const transaction = await Transaction.open(await context.cib(), { now: () => context.now(), checks: 'none' });
  const placed = drafts.map((draft, at) => ({ ...draft, line: at + 1 }));
  update(transaction.edits, placed, [], () => {}, true);
  await transaction.commit();
}
