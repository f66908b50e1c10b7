import { isRemoteNode } from '../../../cib/cluster/model/relations.js';
import type { ClusterJob } from '../job.js';
import { clean } from './cleanup.js';
import { routeTo } from './route.js';

/** Erase resource history, so that the cluster probes again. On a CIB file this is a dry run. */
export async function refresh(job: ClusterJob): Promise<undefined> {
  const { resource, node } = job;
  // Throws if the remote node has no connection through which to probe it.
  if (!resource && node && isRemoteNode(node)) routeTo(node);
  await clean(job, undefined);
}
