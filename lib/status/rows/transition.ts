import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPendingEntry } from '../../../cib/cluster/placement/instances.js';
import { delaysOf } from '../../../cib/cluster/waits/operations.js';
import { isLasting } from '../../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../../cib/cluster/waits/waits.js';
import { holdsIn, isHeld, isRemovalHold, withoutHolds } from '../../../cib/merge/holds.js';
import { int } from '../../../cib/number/int.js';
import type { Element } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import { areAllSettled } from './services.js';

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
  if (client.backend === 'shadow' || areAllSettled(cluster) || hasFencingFailed(cluster)) return undefined;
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

/** A restart releases its hold as soon as the stops have ended. After this long, its command has been killed. */
const RELEASE_MS = 15_000;

/** What a restart stops is about to start again. */
function withoutRestarts({ history, run }: Cluster, cib: Element): Element {
  const isOfRestart = (pair: Element): boolean => isHeld(pair) && !isRemovalHold(pair);
  if (!holdsIn(cib).some(isOfRestart)) return cib;
  const isFresh = (entry: Element): boolean =>
    ['stop', 'demote'].includes(entry.get('operation') ?? '') &&
    (isPendingEntry(entry) ||
      run.now - 1000 * int(entry.get('last-rc-change'), 0) - int(entry.get('exec-time'), 0) < RELEASE_MS);
  const isStopping = [...history.values()].some((resources) =>
    [...resources.values()].some((each) => each.elements('lrm_rsc_op').some(isFresh)),
  );
  return isStopping ? withoutHolds(cib, isOfRestart) : cib;
}
