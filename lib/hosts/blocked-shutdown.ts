import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError } from '../../cib/result/error.js';
import { overridesIn } from '../command/override.js';
import type { Environment } from '../os/environment.js';

/**
 * A shutdown waits for the stop of a blocked resource, which never runs.
 * @returns a warning, if the nodes have such a resource and the user has accepted that
 * @throws CibError `EBUSY` if the user has not. A fencing is a harm, which force does not accept.
 */
export function checkShutdown(
  { nodes, options: { fencingEnabled } }: Cluster,
  stopping: readonly string[],
  env: Environment,
  isForced: boolean,
): string | undefined {
  for (const { name, running, online, unclean, maintenance } of nodes.filter((node) => stopping.includes(node.name))) {
    const blocked = running.filter((each) => each.blocked && !each.maintenance).map(({ id }) => withoutInstance(id));
    if (!online || unclean || maintenance || blocked.length === 0) continue;
    const end = fencingEnabled ? 'and then be fenced' : 'and leave that running';
    const problem = `the cluster cannot stop the blocked ${blocked.join(', ')} there. The node would wait for shutdown-escalation, ${end}`;
    if (fencingEnabled ? overridesIn(env).includes('fences-node') : isForced) return `${name}: ${problem}`;
    const remedy = `end the block first (see \`crm resource why ${blocked[0]}\`)`;
    const option = fencingEnabled ? '--override fences-node' : '--force';
    throw new CibError('EBUSY', `Cannot stop ${name}, because ${problem}: ${remedy}, or use ${option}`);
  }
  return undefined;
}
