import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isLasting } from '../../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../../cib/cluster/waits/waits.js';
import type { Element } from '../../../cib/xml/element.js';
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
  return schedule(withoutJoining(cluster), { now: cluster.run.now, noCounts: true, ...options });
}

/** A node that joins blocks all starts for a moment, as a fenced one often does during the recovery from its loss. */
function withoutJoining(cluster: Cluster): Element {
  const pending = cluster.nodes.filter((node) => node.pending && node.kind === 'cluster');
  if (pending.length === 0) return cluster.cib;
  const stuck = new Set(
    waitsOf(cluster, { isLive: true })
      .filter(isLasting)
      .map(({ node }) => node),
  );
  const cib = cluster.cib.clone();
  for (const { id } of pending.filter(({ name }) => !stuck.has(name)))
    cib
      .child('status')
      ?.child('node_state', id)
      ?.set('in_ccm', 'false')
      .set('crmd', 'offline')
      .set('join', 'down')
      .set('expected', 'down');
  return cib;
}
