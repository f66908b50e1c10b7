/** How pcs stops running resources before it removes them. */
import type { Element } from '../../../cib/xml/element.js';
import type { RemovalPolicy } from '../../../lib/editing/commit.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { listed, plural } from '../output/text.js';

export const removalPolicy = (context: PcsContext): RemovalPolicy => ({
  waiter: context.world,
  force: context.has('force'),
  leavesNoOrphan: true,
  stopping: (ids) => context.reports.info(`Stopping ${plural(ids, 'resource')} ${listed(ids)}`),
});

/**
 * Runs `push` on a copy of the CIB first. If it removes running resources, stops them and then commits the copy's
 * changes. Otherwise runs `push` on the cluster.
 */
export async function pushInOrder<T>(context: PcsContext, push: (on: PcsContext) => Promise<T>): Promise<T> {
  const client = await context.cib();
  if (client.backend !== 'live') return push(context);
  const { editedCopy } = await import('../../../lib/editing/impact.js');
  const { needsStop, commitInOrder } = await import('../../../lib/editing/commit.js');
  const base = (await client.call({ operation: 'query' })).output as Element;
  let result: T | undefined;
  const cib = await editedCopy(base, async (file) => {
    // The cluster decides whether the write is valid: an ACL user's copy may be incomplete.
    result = await push(context.onCopy(file)).catch((error: unknown) => {
      if (!(error instanceof Refused)) throw error;
      return undefined;
    });
  });
  // A push has no --force, and upstream never refuses one over a resource's state.
  const policy = { ...removalPolicy(context), leavesNoOrphan: false, force: true };
  if (!(await needsStop(client, { base, cib }, policy))) return push(context);
  await commitInOrder(client, { base, cib }, policy);
  return result as T;
}
