import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isStopping } from '../../../cib/cluster/waits/holds.js';
import { delaysOf } from '../../../cib/cluster/waits/operations.js';
import { isLasting } from '../../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../../cib/cluster/waits/waits.js';
import { holdsIn, isHeld, isRemovalHold, withoutHolds } from '../../../cib/merge/holds.js';
import type { Element } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import { accountOf } from '../../services/account.js';
import { isSettled } from '../../services/states.js';

/**
 * The transition that tells what the cluster is doing to its services. There is none if all are settled, for a shadow
 * copy, on which nothing acts, while fencing fails, or for a user whose ACLs may hide what blocks an action.
 * @param cluster with its constraints unpacked
 */
export async function pendingTransition(
  client: CibClient,
  cluster: Cluster,
  options: { readonly explain?: boolean } = {},
): Promise<Cluster | undefined> {
  if (client.backend === 'shadow') return undefined;
  const isIdle = cluster.resources.every((top) => isSettled(accountOf([top]).state));
  if (isIdle || hasFencingFailed(cluster)) return undefined;
  const live = liveSource(client);
  if (live && (await (await import('../../clients/cib/guard.js')).isSubjectToAcls(live))) return undefined;
  const { schedule } = await import('../../scheduler/schedule.js');
  return schedule(withoutRestarts(cluster, withoutJoining(cluster)), {
    now: cluster.run.now,
    noCounts: true,
    ...options,
  });
}

function hasFencingFailed(cluster: Cluster): boolean {
  return delaysOf(cluster).some(
    (delay) =>
      delay.kind === 'fencing' &&
      delay.failures > 0 &&
      cluster.nodes.some(({ name, unclean }) => unclean && delay.nodes.includes(name)),
  );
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

/** What a restart stops is about to start again. */
function withoutRestarts(cluster: Cluster, cib: Element): Element {
  const isReturning = (pair: Element): boolean => isHeld(pair) && !isRemovalHold(pair);
  return holdsIn(cib).some(isReturning) && isStopping(cluster) ? withoutHolds(cib, isReturning) : cib;
}
