import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import { needsIn } from './needs.js';
import { conditionOf, isSettled } from './services.js';

/**
 * The transition that tells what the cluster is doing to its services. There is none if all are settled, for a shadow
 * copy, on which nothing acts, or for a user whose ACLs may hide what blocks an action.
 * @param cluster with its constraints unpacked
 */
export async function pendingTransition(
  client: CibClient,
  cluster: Cluster,
  options: { readonly explain?: boolean } = {},
): Promise<Cluster | undefined> {
  const needs = needsIn(cluster);
  const isIdle = cluster.resources.every((top) => isSettled(conditionOf([top], needs).state));
  if (isIdle || client.backend === 'shadow') return undefined;
  const live = liveSource(client);
  if (live && (await (await import('../../clients/cib/guard.js')).isSubjectToAcls(live))) return undefined;
  const { schedule } = await import('../../scheduler/schedule.js');
  return schedule(cluster.cib, { now: cluster.run.now, noCounts: true, ...options });
}
