import { isRemoteNode } from '../../../cib/cluster/model/relations.js';
import type { ClusterJob } from '../job.js';
import { clean } from './cleanup.js';
import { routeTo } from './route.js';

/** Forget histories, so that the state is found out anew: on a file there is as little to do as for clean-up. */
export async function refresh(job: ClusterJob): Promise<undefined> {
  const { resource, node } = job;
  // All of a remote node can be probed only if there is a way to it.
  if (!resource && node && isRemoteNode(node)) routeTo(node);
  await clean(job, undefined);
}
