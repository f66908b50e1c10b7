import type { RemovalPolicy } from '../../../lib/editing/transaction.js';
import type { PcsContext } from '../cli/context.js';
import { listed, plural } from '../output/text.js';

export const removalPolicy = (context: PcsContext): RemovalPolicy => ({
  waiter: context.world,
  force: context.has('force'),
  leavesNoOrphan: true,
  stopping: (ids) => context.reports.info(`Stopping ${plural(ids, 'resource')} ${listed(ids)}`),
});

/** As in upstream, a resource that does not stop is no reason to refuse a push. */
export const pushRemovalPolicy = (context: PcsContext): RemovalPolicy => ({
  ...removalPolicy(context),
  leavesNoOrphan: false,
  force: true,
});
