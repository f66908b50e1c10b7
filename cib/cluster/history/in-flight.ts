import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { Role } from '../model/role.js';
import { findNode } from '../nodes.js';
import { setActive } from './failure.js';
import { Execution, type HistoryOperation } from './operation.js';

/**
 * Attribute of a cluster node's `lrm`: the transition keys of the operations that its controller was executing when
 * it last joined a DC. A pending entry alone proves nothing, since the result from a remote node can be lost.
 */
export const IN_FLIGHT = 'in-flight';

function hostOf(cluster: Cluster, key: string | undefined): Node | undefined {
  const states = cluster.cib.child('status')?.elements('node_state') ?? [];
  const host = states.find((state) => key && state.child('lrm')?.get(IN_FLIGHT)?.split(' ').includes(key));
  return findNode(cluster, host?.get('uname'));
}

/**
 * Records an entry as in flight if its operation is known to be running.
 * @returns whether it is running
 */
export function noteInFlight({ resource, node, xml, task, execution }: HistoryOperation): boolean {
  const { cluster } = resource;
  const host = execution === Execution.pending && hostOf(cluster, xml.get('transition-key'));
  if (!host) return false;
  // The entry has replaced the result that showed the resource's role.
  if (task === 'demote') resource.role = Role.promoted;
  else if (resource.role < Role.started) setActive(resource);
  const target = task === 'migrate_to' ? findNode(cluster, xml.get('migrate_target')) : undefined;
  cluster.inFlight.push({ resource, task, node, host, target });
  return true;
}
