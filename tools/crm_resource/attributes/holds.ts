import { topResource } from '../../../cib/cluster/model/relations.js';
import { withoutHolds } from '../../../cib/merge/holds.js';
import { CibError } from '../../../cib/result/error.js';
import { holdsEndedBy, resourceView } from '../../../cib/view/view.js';
import type { ResourceJob } from '../job.js';
import { findConfigured } from './element.js';

/** Change an attribute, and warn of side effects. Other resources can share it only by a template or `id-ref`. */
export async function changeAttribute(
  job: ResourceJob,
  change: (job: ResourceJob) => Promise<void>,
): Promise<undefined> {
  await changeAndReleaseHolds(job, change);
  const { cib: base, client, context, report, request, resource } = job;
  if (client.verifies) return;
  if (!base.child('configuration')?.some((element) => element.name === 'template' || element.has('id-ref'))) return;
  const { readCurrent } = await import('../../../lib/editing/workspace.js');
  const { sideEffectWarnings } = await import('../../../lib/editing/edits.js');
  const { differingObjects } = await import('../../../lib/editing/objects.js');
  const named = request.recursive ? undefined : new Set([resource.xml.id ?? '']);
  const edits = { base, cib: (await readCurrent(client)).cib };
  // Other clients may have changed other resources in the meantime.
  const changes = differingObjects(base, edits.cib).filter(
    ({ element }) => request.recursive || resourceView(element).top.id === topResource(resource).id,
  );
  for (const text of await sideEffectWarnings(edits, client, context.now(), named, changes))
    report.error(`warning: ${text}`);
}

/**
 * Change an attribute. If the change releases a hold on the resource, both are written in one commit, so that the
 * resource cannot start in between.
 */
async function changeAndReleaseHolds(
  job: ResourceJob,
  change: (job: ResourceJob) => Promise<void>,
): Promise<undefined> {
  const { cib: base, resource, request, context } = job;
  const { set, name, pairId } = request.attribute;
  const owner = pairId === undefined ? findConfigured(base, resource) : undefined;
  const releasedIds = new Set((owner ? holdsEndedBy(owner, set, name) : []).map(({ id }) => id));
  if (releasedIds.size === 0) return void (await change(job));
  const [{ editedCopy }, { FileClient }, { Transaction }] = await Promise.all([
    import('../../../lib/editing/impact.js'),
    import('../../../lib/clients/cib/file.js'),
    import('../../../lib/editing/transaction.js'),
  ]);
  // Keep the emptied sets, which an ACL-restricted user may not be allowed to delete. Leave validation to the cluster,
  // because such a user may see only part of the CIB.
  const released = withoutHolds(base, ({ id }) => releasedIds.has(id), true).set('validate-with', 'none');
  const cib = await editedCopy(released, async (file) => {
    const client = await FileClient.open('file', file, { program: context.program });
    await change({ ...job, client, cib: released }).catch((error: unknown) => {
      // The release has already removed the pair that was to be deleted.
      if (request.command !== 'delete-parameter' || !(error instanceof CibError) || error.code !== 'ENXIO') throw error;
    });
  });
  const edited = base.cloneShallow();
  edited.children.push(...cib.elements('configuration'));
  await new Transaction(job.client, { base, cib: edited }, { now: () => context.now(), checks: 'none' }).commit();
}
