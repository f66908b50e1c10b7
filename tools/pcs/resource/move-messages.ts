import { CibError } from '../../../cib/result/error.js';
import { Refused } from '../cli/errors.js';

/** Rethrows a failure to plan a move, ban or clear with pcs's message. */
export async function refuseRelocation(error: unknown, action: string, id: string): Promise<never> {
  const { NodeRequired } = await import('../../../lib/editing/operations.js');
  if (!(error instanceof CibError)) throw error;
  if (!(error instanceof NodeRequired)) {
    throw new Refused([`cannot ${action} resource '${id}'`, error.message, ...error.details].join('\n'));
  }
  if (error.activeCount === 0) throw new Refused('You must specify a node when moving/banning a stopped resource');
  throw new Refused(
    `more than one instance of resource '${id}' is running, thus the resource cannot be ${action === 'ban' ? 'banned' : 'moved'}, please specify a node`,
  );
}

export const constraintLeft = (id: string, node: string | undefined): string =>
  `The constraint to move the resource has not been removed from configuration. Consider removing it manually. Be aware that removing the constraint may cause resources to move to other nodes. Run 'pcs resource clear ${id}${node === undefined ? '' : ` ${node}`}' to remove the constraint.`;
