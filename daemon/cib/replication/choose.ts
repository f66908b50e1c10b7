import { invariant } from '../../../lib/os/invariant.js';
import type { ReplicaState } from './message.js';

/**
 * Chooses the node whose CIB the cluster adopts. The criteria, in order:
 * 1. `admin_epoch`, as in Pacemaker.
 * 2. The term, then the epoch, of the last configuration change made with quorum. A later term has seen everything
 *    that a majority acknowledged in earlier ones, however many changes an isolated node has made.
 * 3. The partition that had quorum last, so that a returning node brings back no revoked ticket.
 * 4. Provisional changes, made without quorum.
 * 5. The CIB without a pending trial: the other has missed the confirmation, and would roll the change back.
 * 6. The status that more nodes have shared, then the one with more updates.
 * 7. The CIB that more members hold, which outvotes a replica that has diverged.
 * @param states by member, in the order of the members, which breaks ties
 */
export function chooseDocument(states: ReadonlyMap<string, ReplicaState>): string {
  // All members must choose the same CIB. If any runs an older release, use its rule: compare epochs including
  // provisional changes.
  const isMixed = [...states.values()].some(({ quorateEpoch }) => quorateEpoch === undefined);
  const epochOf = ({ version, quorateEpoch = 0 }: ReplicaState) => (isMixed ? version.epoch : quorateEpoch);
  const allReportTrials = [...states.values()].every(({ hasTrial }) => hasTrial !== undefined);
  let best: readonly [string, ReplicaState] | undefined;
  const copies = (state: ReplicaState) => [...states.values()].filter(({ digest }) => digest === state.digest).length;
  for (const entry of states)
    if (!best || (compare(entry[1], best[1], epochOf, allReportTrials) || copies(entry[1]) - copies(best[1])) > 0)
      best = entry;
  invariant(best, 'a synchronisation round has a member');
  return best[0];
}

function compare(
  a: ReplicaState,
  b: ReplicaState,
  epochOf: (state: ReplicaState) => number,
  allReportTrials: boolean,
): number {
  return (
    a.version.adminEpoch - b.version.adminEpoch ||
    a.configurationTerm - b.configurationTerm ||
    epochOf(a) - epochOf(b) ||
    a.establishedTerm - b.establishedTerm ||
    a.version.epoch - b.version.epoch ||
    (allReportTrials && Number(b.hasTrial) - Number(a.hasTrial)) ||
    a.companions - b.companions ||
    a.version.numUpdates - b.version.numUpdates
  );
}
