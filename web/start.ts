import { hostname } from 'node:os';
import { parseKnownHosts } from '../lib/clients/pcsd/known-hosts.js';
import { ask, problemOf } from '../lib/clients/pcsd/request.js';
import { startCluster } from '../lib/pcsd/cluster.js';
import { PATHS, type PcsdHost, type Ran } from '../lib/pcsd/host.js';

const START_TIMEOUT_SECONDS = 60;

/** Starts the cluster on this host, or on another through its pcsd, which may be upstream's. */
export async function startNode(node: string | undefined, host: PcsdHost): Promise<Ran> {
  if (node === undefined || node === hostname()) return startCluster(host);
  const { known_hosts: hosts } = parseKnownHosts(host.read(PATHS.knownHosts)?.toString('utf8'));
  const known = Object.hasOwn(hosts, node) ? hosts[node] : undefined;
  const [destination] = known?.dest_list ?? [];
  if (!known || !destination)
    return { status: 1, output: `Not authenticated to ${node}. On this host, run: pcs host auth ${node}` };
  const reply = await ask(destination, 'cluster_start', {}, { ...known, seconds: START_TIMEOUT_SECONDS });
  const problem = problemOf(node, reply);
  return { status: problem === undefined ? 0 : 1, output: problem ?? '' };
}
