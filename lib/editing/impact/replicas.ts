/** What a change costs a replicated database besides its actions, by what the agent has published. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import {
  lostSlotsText,
  outcomeWithout,
  type Replication,
  replicationsOf,
  targetWarningText,
} from '../../services/replicas.js';
import type { Effect } from './impact.js';

/** @param present has the instances before the effects */
export function replicationNotices(effects: readonly Effect[], present: Cluster): string[] {
  if (effects.length === 0) return [];
  return replicationsOf(present.resources).flatMap((database) => {
    const own = effects.filter(({ subject, blocked }) => !blocked && withoutInstance(subject) === database.id);
    const { id, primary, logicalSlots, warnings } = database;
    const mayMove = own.some(({ from, interrupts }) => from === primary && interrupts);
    return [
      ...waitingCommits(database, own),
      ...[...warnings].flatMap(([node, warning]) =>
        own.some(({ what, from, to }) => what === 'Promote' && (to ?? from) === node)
          ? targetWarningText(id, node, warning)
          : [],
      ),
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
  const outcome = effects.some(({ staysDown }) => staysDown) ? undefined : outcomeWithout(database, away);
  if (outcome === 'no-primary')
    return [
      `${id} will have no primary: without ${away.join(', ')}, too few nodes run it to prove that no write is lost`,
    ];
  if (outcome !== 'waiting') return [];
  return [`commits of ${id} will wait: without ${away.join(', ')}, too few standbys are streaming`];
}
