/** Readiness checks for common agents whose positive promotion score does not prove that a replica is up to date. */

import { switchoverCaveat } from '../../../cib/cluster/agent-caveats.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Instance } from '../services.js';

/** A busy server's lag is seldom 0. The agent applies the rest of the relay log before it promotes. */
const MAX_LAG_SECONDS = 2;

export interface ReplicaCheck {
  /** For the plan: completes "a replica is ready if". */
  describe(replica: Instance): string;
  /** A program to run on the replica's host. If it succeeds, its output is passed to `problem`. */
  query?(replica: Instance): { readonly argv: readonly string[]; readonly input: string };
  problem(replica: Instance, output: string | undefined): string | undefined;
}

/** DRBD's score for an up-to-date disk: the last of the four values in `adjust_master_score`. */
const topScore = ({ parameter }: Instance): number =>
  Number(parameter('adjust_master_score')?.trim().split(/\s+/)[3] ?? 10_000);

/** DRBD 9 reports the top score minus 1 for a diskless client that is connected to an up-to-date disk. */
function isUpToDate(replica: Instance): boolean {
  const lower = replica.parameter('adjust_master_score')?.trim().split(/\s+/).slice(0, 3).map(Number) ?? [];
  return (
    replica.score >= topScore(replica) || (replica.score === topScore(replica) - 1 && !lower.includes(replica.score))
  );
}

const DRBD: ReplicaCheck = {
  describe: (replica) => `its promotion score is ${topScore(replica)}`,
  problem: (replica) =>
    isUpToDate(replica) ? undefined : `its promotion score is ${replica.score}, not ${topScore(replica)}`,
};

const dataStatus = ({ id }: Instance): string => `${withoutInstance(id)}-data-status`;

const PGSQL: ReplicaCheck = {
  describe: (replica) => `${dataStatus(replica)} is STREAMING`,
  problem(replica) {
    const status = replica.attribute(dataStatus(replica)) ?? 'not set';
    return status.startsWith('STREAMING') ? undefined : `${dataStatus(replica)} is ${status}`;
  },
};

/** Logs in as the agent does, or else as root. The password comes on standard input. MySQL 8.4 has only the second statement. */
const SHOW_STATUS = `IFS= read -r password; user=$1; shift
client=$(command -v mariadb || command -v mysql) || exit
for statement in 'SHOW SLAVE STATUS' 'SHOW REPLICA STATUS'; do
  MYSQL_PWD=$password "$client" --user="$user" "$@" -Ee "$statement" && exit
  "$client" "$@" -Ee "$statement" && exit
done`;

const readerAttribute = ({ parameter }: Instance): string => parameter('reader_attribute') ?? 'readable';

/** The reader attribute is the fallback: only a monitor of depth 10 updates it, and by default it allows an hour's lag. */
const MYSQL: ReplicaCheck = {
  describe: (replica) =>
    `it replicates at most ${MAX_LAG_SECONDS} s behind (if the server cannot be queried: ${readerAttribute(replica)}=1)`,
  query({ parameter }) {
    const socket = parameter('socket');
    const options = socket ? [`--socket=${socket}`] : [];
    const argv = ['sh', '-c', SHOW_STATUS, 'sh', parameter('replication_user') ?? 'root', ...options];
    return { argv, input: `${parameter('replication_passwd') ?? ''}\n` };
  },
  problem(replica, output) {
    if (output !== undefined) return replicationProblem(output);
    const value = replica.attribute(readerAttribute(replica)) ?? 'not set';
    return value === '1' ? undefined : `the server cannot be queried, and ${readerAttribute(replica)} is ${value}`;
  },
};

function replicationProblem(status: string): string | undefined {
  const threads = [...status.matchAll(/^ *(?:Slave|Replica)_(IO|SQL)_Running: (.*)$/gm)];
  if (threads.length === 0) return 'replication is not configured';
  const [, stopped] = threads.find(([, , state]) => state !== 'Yes') ?? [];
  const error = /^ *Last_(?:IO|SQL)_Error: (.+)$/m.exec(status)?.[1];
  if (stopped) return `its ${stopped} thread is not running${error ? ` (${error})` : ''}`;
  // One for each replication channel.
  const lags = [...status.matchAll(/^ *Seconds_Behind_(?:Master|Source): (.*)$/gm)].map(([, lag]) => Number(lag));
  return lags.length > 0 && Math.max(...lags) <= MAX_LAG_SECONDS
    ? undefined
    : `it is more than ${MAX_LAG_SECONDS} s behind`;
}

const CHECKS: ReadonlyMap<string, ReplicaCheck> = new Map([
  ['drbd', DRBD],
  ['pgsql', PGSQL],
  ['mysql', MYSQL],
  ['mariadb', MYSQL],
]);

export const replicaCheckOf = ({ resource }: Instance): ReplicaCheck | undefined => CHECKS.get(resource.agent.type);

/** Whether the agent withholds a positive promotion score from a lagging replica. */
export function scoreShowsLag({ resource: { agent }, parameter }: Instance): boolean {
  return agent.type === 'pgsqlms'
    ? Number(parameter('maxlag')) > 0
    : /^(?:galera|PostgreSQL|SAPHana(?:Controller)?)$/.test(agent.type);
}

/** Why a run cannot finish by itself with this agent. */
export function caveatOf({ resource: { agent }, parameter }: Instance): string | undefined {
  const caveat = switchoverCaveat(agent.type, parameter);
  return agent.type === 'mariadb' ? `${caveat}: patch these nodes by hand` : caveat;
}
