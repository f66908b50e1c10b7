import type { ReplicaState } from './message.js';

/**
 * Whose document the cluster goes on with. The administrator's number decides first, as in Pacemaker.
 * Then the latest term in which the configuration was changed: only a quorate part of a cluster
 * changes it, so a later term has seen all that was acknowledged in earlier ones, even where somebody
 * who was cut off counts more changes that nobody else has. Then the version. Of equal configurations,
 * whose status was last that of a part with quorum, and else whose status more nodes have kept
 * together: one that was away learns what has happened, and brings back no ticket that was revoked.
 * @param states by member, in the order of the members, which decides at last
 */
export function chooseDocument(states: ReadonlyMap<string, ReplicaState>): string {
  let best: readonly [string, ReplicaState] | undefined;
  for (const entry of states) if (!best || compare(entry[1], best[1]) > 0) best = entry;
  if (!best) throw new Error('nobody to choose from');
  return best[0];
}

function compare(a: ReplicaState, b: ReplicaState): number {
  return (
    a.version.adminEpoch - b.version.adminEpoch ||
    a.configurationTerm - b.configurationTerm ||
    a.version.epoch - b.version.epoch ||
    a.establishedTerm - b.establishedTerm ||
    a.companions - b.companions ||
    a.version.numUpdates - b.version.numUpdates
  );
}
