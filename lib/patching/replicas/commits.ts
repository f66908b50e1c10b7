/** A database whose commits wait for standbys is down while too few of them stream, although its primary runs. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { outcomeWithout, replicationsOf } from '../../services/replicas.js';
import type { ReadyCommands } from './readiness.js';

/** The services whose commits would wait during a node's turn. */
export const blockedCommits = (cluster: Cluster, node: string): string[] =>
  replicationsOf(cluster.resources).flatMap((database) =>
    outcomeWithout(database, [node]) === 'writable' ? [] : database.id,
  );

/** Why a node's turn must not begin. A readiness command replaces this check. */
export function commitProblem(cluster: Cluster, node: string, commands: ReadyCommands): string | undefined {
  const service = blockedCommits(cluster, node).find((id) => !commands.has(id));
  const advice = `see 'crm describe ${service}', or accept that with --ready '${service}=true'`;
  return service && `without ${node}, commits of ${service} would wait for a streaming standby; ${advice}`;
}
