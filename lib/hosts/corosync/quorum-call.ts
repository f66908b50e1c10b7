/**
 * The datagram by which a partition without quorum asks a held node to start. It goes to Corosync's port, which is open
 * in the firewalls and free on that node.
 */
import { lookup } from 'node:dns/promises';
import { isIPv6 } from 'node:net';
import { isSameName } from '../../clients/membership/registry.js';
import { type Section, valueIn } from '../../corosync/document.js';
import type { Environment } from '../../os/environment.js';
import type { Log } from '../../os/logging/log.js';
import { type Datagrams, type Endpoint, openDatagrams } from '../../os/net/datagrams.js';
import { systemClock } from '../../os/time/clock.js';
import { addressKey, MAX_LINKS, nodeSections } from './edit.js';
import { readConfiguration } from './file.js';
import { labelsOf } from './nodes.js';
import { portOf } from './port.js';

const CALL = Buffer.from('metronome: quorum needs this node\n');
const SEND_TIMEOUT_MS = 1000;

const anyAddress = ({ address }: Endpoint): string => (isIPv6(address) ? '::' : '0.0.0.0');

interface LinkEndpoint extends Endpoint {
  readonly link: number;
}

const nodesNamed = (root: Section, names: readonly string[]): Section[] =>
  nodeSections(root).filter((node) => labelsOf(node).some((label) => names.some((name) => isSameName(name, label))));

/** The addresses of these nodes on all links. A name that cannot be resolved has none. */
async function endpointsOf(root: Section, nodes: readonly Section[]): Promise<LinkEndpoint[]> {
  const endpoints: LinkEndpoint[] = [];
  for (let link = 0; link < MAX_LINKS; link++) {
    const port = portOf(root, link);
    for (const name of nodes.flatMap((node) => valueIn(node, addressKey(link)) ?? []))
      for (const { address } of await lookup(name, { all: true }).catch(() => []))
        endpoints.push({ address, port, link });
  }
  return endpoints;
}

/** Each call comes from the caller's address on that link, which need not be the one that the kernel would choose. */
export async function sendQuorumCall(
  env: Environment,
  from: string,
  names: readonly string[],
  log: Log,
): Promise<void> {
  const fail = (error: unknown): void => log('info', `Could not call the absent nodes: ${(error as Error).message}`);
  try {
    const root = readConfiguration(env);
    const targets = await endpointsOf(root, nodesNamed(root, names));
    for (const own of await endpointsOf(root, nodesNamed(root, [from]))) {
      const socket = await openDatagrams({ address: own.address, port: 0 }, () => {}).catch(fail);
      if (!socket) continue;
      const isOnLink = (target: LinkEndpoint): boolean =>
        target.link === own.link && anyAddress(target) === anyAddress(own);
      for (const target of targets.filter(isOnLink)) socket.send(target, CALL);
      systemClock.after(SEND_TIMEOUT_MS, () => socket.close());
    }
  } catch (error) {
    fail(error);
  }
}

/** Waits for a call from a configured node, and then frees the ports. @returns the caller's address @throws system errors */
export async function awaitQuorumCall(root: Section): Promise<string> {
  const peers = await endpointsOf(root, nodeSections(root));
  const ports = new Map(
    peers.map((peer) => [`${anyAddress(peer)} ${peer.port}`, { ...peer, address: anyAddress(peer) }]),
  );
  const sockets: Datagrams[] = [];
  let called = (_address: string): void => {};
  const call = new Promise<string>((resolve) => {
    called = resolve;
  });
  const receive = (from: Endpoint, data: Buffer): void => {
    const address = from.address.replace(/^::ffff:/, '');
    if (data.equals(CALL) && peers.some((peer) => peer.address === address)) called(address);
  };
  try {
    // A socket for IPv6 also takes the port of IPv4.
    for (const [key, endpoint] of ports)
      if (key.startsWith('::') || !ports.has(`:: ${endpoint.port}`))
        sockets.push(await openDatagrams(endpoint, receive));
    return await call;
  } finally {
    for (const socket of sockets) socket.close();
  }
}
