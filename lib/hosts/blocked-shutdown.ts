import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';

/**
 * A shutdown waits for the stop of a blocked resource, which never runs.
 * @returns undefined if the nodes have no such resource
 */
export function blockedShutdown(
  { nodes, options }: Cluster,
  stopping: readonly string[],
): { problem: string; remedy: string } | undefined {
  for (const { name, running, online, unclean, maintenance } of nodes.filter((node) => stopping.includes(node.name))) {
    const blocked = running.filter((each) => each.blocked && !each.maintenance).map(({ id }) => withoutInstance(id));
    if (!online || unclean || maintenance || blocked.length === 0) continue;
    const end = options.fencingEnabled ? 'and then be fenced' : 'and leave that running';
    return {
      problem: `Cannot stop ${name}, because the cluster cannot stop the blocked ${blocked.join(', ')} there. The node would wait for shutdown-escalation, ${end}`,
      remedy: `end the block first (see \`crm resource why ${blocked[0]}\`)`,
    };
  }
  return undefined;
}
