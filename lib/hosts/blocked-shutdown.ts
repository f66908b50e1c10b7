import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import { CibError } from '../../cib/result/error.js';
import { overridesIn } from '../command/override.js';
import type { Environment } from '../os/environment.js';
import { stallOf } from '../scheduler/graph/stall.js';
import { schedule } from '../scheduler/schedule.js';
import { SimulatedCluster } from '../simulation/simulated-cluster.js';

/** The first of these nodes whose shutdown the scheduler neither runs nor postpones. */
function stuckAmong(cluster: Cluster, nodes: readonly Node[]): Node | undefined {
  const { cib, run } = cluster;
  const copy = new SimulatedCluster(cib.clone(), Math.floor(run.now / 1000));
  for (const { name, id } of nodes) copy.setAttribute(copy.nodeState(name, id), 'shutdown', String(copy.now));
  const next = schedule(copy.cib, run);
  const stalled = stallOf(next)?.actions;
  const actions = [...(next.graph?.synapses.map(({ action }) => action) ?? []), ...(next.graph?.waiting?.keys() ?? [])];
  const shutdowns = actions.filter((action) => action.task === 'do_shutdown' && !stalled?.has(action));
  return nodes.find(({ name }) => !shutdowns.some(({ node }) => node?.name === name));
}

/**
 * A shutdown waits for the stop of a blocked resource, which never runs. That may be a dependant on another node.
 * @returns a warning, if a node cannot stop and the user has accepted that
 * @throws CibError `EBUSY` if the user has not. A fencing is a harm, which force does not accept.
 */
export function checkShutdown(
  cluster: Cluster,
  stopping: readonly string[],
  env: Environment,
  isForced: boolean,
): string | undefined {
  const blocked = primitivesOf(cluster).filter((each) => each.blocked && !each.maintenance);
  const nodes = cluster.nodes.filter((node) => node.kind === 'cluster' && stopping.includes(node.name));
  const stuck = blocked.length > 0 && stuckAmong(cluster, nodes.filter(isReachable));
  if (!stuck) return undefined;
  const { fencingEnabled } = cluster.options;
  const ids = [...new Set(blocked.map(({ id }) => withoutInstance(id)))];
  const end = fencingEnabled ? 'and then be fenced' : 'and leave its services running';
  const problem = `the cluster cannot stop the blocked ${ids.join(', ')}. The node would wait for shutdown-escalation, ${end}`;
  if (fencingEnabled ? overridesIn(env).includes('fences-node') : isForced) return `${stuck.name}: ${problem}`;
  const remedy = `end the block first (see \`crm resource why ${ids[0]}\`)`;
  const option = fencingEnabled ? '--override fences-node' : '--force';
  throw new CibError('EBUSY', `Cannot stop ${stuck.name}, because ${problem}: ${remedy}, or use ${option}`);
}
