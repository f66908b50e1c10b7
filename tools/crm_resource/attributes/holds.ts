import { withoutHolds } from '../../../cib/merge/holds.js';
import { CibError } from '../../../cib/result/error.js';
import { holdsEndedBy } from '../../../lib/editing/settings/assign.js';
import type { ResourceJob } from '../job.js';
import { findConfigured } from './element.js';

/**
 * Perform a change of an attribute. If that ends a hold, the release and the change are written together, so that the
 * resource cannot start in between.
 */
export async function changeAndReleaseHolds(
  job: ResourceJob,
  change: (job: ResourceJob) => Promise<void>,
): Promise<undefined> {
  const { cib: base, resource, request, context } = job;
  const { set, name, pairId } = request.attribute;
  const owner = pairId === undefined ? findConfigured(base, resource) : undefined;
  const ended = new Set((owner ? holdsEndedBy(owner, set, name) : []).map(({ id }) => id));
  if (ended.size === 0) return void (await change(job));
  const [{ editedCopy }, { FileClient }, { commit }] = await Promise.all([
    import('../../../lib/editing/impact/preview.js'),
    import('../../../lib/clients/cib/file.js'),
    import('../../../lib/editing/workspace/commit.js'),
  ]);
  // The sets stay, and the cluster validates: a user under ACLs may not delete them, or see a whole CIB.
  const released = withoutHolds(base, ({ id }) => ended.has(id), true).set('validate-with', 'none');
  const cib = await editedCopy(released, async (file) => {
    const client = await FileClient.open('file', file, { program: context.program });
    await change({ ...job, client, cib: released }).catch((error: unknown) => {
      // The release has already removed the pair that was to be deleted.
      if (request.command !== 'delete-parameter' || !(error instanceof CibError) || error.code !== 'ENXIO') throw error;
    });
  });
  const edited = base.cloneShallow();
  edited.children.push(...cib.elements('configuration'));
  await commit(job.client, { base, cib: edited });
}
