/** What on-pacemaker.mjs and workstation.mjs measure on: one node that Debian's Pacemaker runs, in a container. */
import { buildAll } from '../build/compile.mjs';

await buildAll();
const { waitForNodes } = await import('../dist/js/test/harness/debian/cluster.js');
const { corosyncConf } = await import('../dist/js/test/harness/debian/pacemaker.js');

export const resources = Number(process.env.RESOURCES ?? 300);
export const runs = Number(process.env.RUNS ?? 7);
export const median = (list) => list.toSorted((a, b) => a - b)[list.length >> 1];

const primitive = (_, i) =>
  `primitive r${i} ocf:pacemaker:Dummy params fake=${i} op monitor interval=10s meta target-role=${i === 0 ? 'Started' : 'Stopped'}`;

/** All resources but one are disabled, so the status has their probes. */
export const configuration = [
  'property stonith-enabled=false load-threshold=10000%',
  ...Array.from({ length: resources }, primitive),
].join('\n');

/** Starts the cluster with an empty CIB. */
export async function startPacemaker(hosts) {
  await hosts.run('node1', 'systemctl stop pacemaker corosync pcsd; rm -f /var/lib/pacemaker/cib/*');
  await hosts.write('node1', '/etc/corosync/corosync.conf', corosyncConf(hosts.names));
  await hosts.run('node1', 'systemctl start pacemaker');
  await waitForNodes(hosts);
}
