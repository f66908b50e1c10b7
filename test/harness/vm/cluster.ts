import { waitForNodes } from '../debian/cluster.js';
import type { DebianHosts } from '../debian/hosts.js';

/** The cluster nodes of every test with guests. */
export const NODES: readonly string[] = ['node1', 'node2'];
export const peerOf = (host: string): string => (host === 'node1' ? 'node2' : 'node1');

/** Where a resource runs. */
export const locate = async (hosts: DebianHosts, resource: string): Promise<string> =>
  (await hosts.run('node1', `crm_resource --locate --quiet -r ${resource}`)).trim();

/** Boots a node, and waits until it has joined and the cluster is idle. */
export async function rejoin(hosts: DebianHosts, host: string): Promise<void> {
  await hosts.boot(host);
  await waitForNodes(hosts, NODES);
  await hosts.run(peerOf(host), 'crm_resource --wait');
}
