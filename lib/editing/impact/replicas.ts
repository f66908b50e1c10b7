/** What a change costs a replicated database besides its actions, by what the agent has published. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { commitsWaitWithout, lostSlotsText, type Replication, replicationsOf } from '../../services/replicas.js';
import type { Effect } from './impact.js';

/** @param present has the instances before the effects */
export function replicationNotices(effects: readonly Effect[], present: Cluster): string[] {
  if (effects.length === 0) return [];
  return replicationsOf(present.resources).flatMap((database) => {
    const own = effects.filter(({ subject, blocked }) => !blocked && withoutInstance(subject) === database.id);
    const { id, primary, logicalSlots } = database;
    const mayMove = own.some(({ from, interrupts }) => from === primary && interrupts);
    return [
      ...waitingCommits(database, own),
      ...(logicalSlots && mayMove ? [`if another node becomes its primary, ${id} ${lostSlotsText(logicalSlots)}`] : []),
    ];
  });
}

/** The effects show it if the primary restarts too, or no node is promoted. */
function waitingCommits(database: Replication, effects: readonly Effect[]): string[] {
  const { id, primary } = database;
  const nodesOf = (verb: RegExp): string[] => effects.flatMap(({ what, from }) => (verb.test(what) && from) || []);
  const restarted = nodesOf(/^(?:Restart|Recover)/);
  const away = [...nodesOf(/^(?:Stop|Move)/), ...(restarted.includes(primary) ? [] : restarted)];
  if (effects.some(({ staysDown }) => staysDown) || !commitsWaitWithout(database, away)) return [];
  return [`commits of ${id} will wait: without ${away.join(', ')}, too few standbys are streaming`];
}
