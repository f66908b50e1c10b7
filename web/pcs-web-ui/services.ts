/** The state of each node's systemd services, which only its own host knows. */
import { requestPcsd } from '../../lib/clients/pcsd/request.js';
import { tryParseJson } from '../../lib/os/json.js';
import { SUPERUSER, type User } from '../../lib/pcsd/access.js';
import { nodeNamesOf } from '../../lib/pcsd/cluster.js';
import { knownHostsOf, type PcsdHost, type ServiceState } from '../../lib/pcsd/host.js';
import { serviceStates } from '../../lib/pcsd/routes/cluster.js';
import { ownNodeOf } from '../server.js';

export type NodeServices = Readonly<Record<string, ServiceState | undefined>>;
/** Undefined for a node whose pcsd cannot be asked. */
export type ServicesByNode = ReadonlyMap<string, NodeServices | undefined>;

/** The status is polled, and a dead node must not hold it up. */
const REQUEST_TIMEOUT_SECONDS = 2;

export async function servicesOfNodes(host: PcsdHost, user: User): Promise<ServicesByNode> {
  const own = ownNodeOf(host);
  const known = new Map(Object.entries(knownHostsOf(host).known_hosts));
  const servicesOf = async (node: string): Promise<NodeServices | undefined> => {
    if (node === own) return serviceStates(host);
    const peer = known.get(node);
    const [destination] = peer?.dest_list ?? [];
    if (!destination) return undefined;
    const options = { ...peer, seconds: REQUEST_TIMEOUT_SECONDS, ...(user.name !== SUPERUSER && { caller: user }) };
    const reply = await requestPcsd(destination, 'status', { version: '2' }, options);
    if (reply.kind !== 'answered' || reply.status !== 200) return undefined;
    return (tryParseJson(reply.body) as { node?: { services?: NodeServices } } | undefined)?.node?.services;
  };
  return new Map(await Promise.all(nodeNamesOf(host).map(async (node) => [node, await servicesOf(node)] as const)));
}
