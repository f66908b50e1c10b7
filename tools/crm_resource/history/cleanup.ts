import { topResource, within } from '../../../cib/cluster/model/relations.js';
import type { ClusterJob } from '../job.js';
import { checksOf, checksView } from '../why/checks.js';
import { Cleaner, type FailureFilter, keepsNodeOnline } from './cleaner.js';
import { cleanCopy } from './copy.js';
import { cleanResourceTree } from './resource-tree.js';

/** Clear the failures of the resource's top-level parent, or of all resources. */
export async function cleanup(job: ClusterJob): Promise<undefined> {
  const { operation, interval } = job.request;
  await clean(job, { operation, interval });
}

/** @param failures undefined for a refresh, which clears the whole history */
export async function clean(job: ClusterJob, failures: FailureFilter | undefined): Promise<void> {
  const { resource, node, request, report, daemons, cluster } = job;
  if (['shadow', 'preview'].includes(job.client.backend)) return cleanCopy(job, failures);
  if (await delegateCleanup(job, failures)) return;
  const cleaner = daemons && new Cleaner(daemons, cluster, report);
  const nodes = node ? [node] : cluster.nodes;
  if (resource)
    await cleanResourceTree(
      request.force ? resource : topResource(resource),
      node,
      request.force,
      report,
      cleaner,
      failures,
    );
  else if (!cleaner) report.note(`Dry run: skipping clean-up of ${node?.name ?? 'all nodes'} due to CIB_file`);
  else if (failures) await cleaner.cleanFailures(nodes, node, failures);
  else await cleaner.refreshAll(nodes, node);
  await cleaner?.finish();
}

/**
 * Delegate the whole request if the controller client supports that, as on Pacemaker.
 * @returns whether it did
 */
async function delegateCleanup(job: ClusterJob, failures: FailureFilter | undefined): Promise<boolean> {
  const { resource, node, request, report, daemons } = job;
  if (!daemons?.controller.cleanUp) return false;
  // Pacemaker's refresh of a working connection or guest would interrupt everything on that node.
  const parts = resource && !failures ? [...within(request.force ? resource : topResource(resource))] : [];
  if (parts.some((part) => part.activeNodes.some((host) => keepsNodeOnline(part, host)))) return false;
  const output = await daemons.controller.cleanUp({
    action: failures ? 'cleanup' : 'refresh',
    resource: request.resource,
    node: node?.name,
    force: request.force,
    ...failures,
  });
  for (const line of output.split('\n').filter(Boolean)) report.note(line);
  // Pacemaker's text output already includes these checks, so add them only to the structured output.
  if (resource && !report.quiet) report.show({ ...checksView(checksOf(resource, node)), text: () => '' });
  return true;
}
