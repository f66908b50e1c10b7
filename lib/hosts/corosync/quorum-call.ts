/**
 * The datagram by which a partition asks a held node to start. It goes to Corosync's port, which is open
 * in the firewalls and free on that node.
 */
import { lookup } from 'node:dns/promises';
import { isIPv6 } from 'node:net';
import { type Section, valueIn } from '../../corosync/document.js';
import type { Environment } from '../../os/environment.js';
import type { Log } from '../../os/logging/log.js';
import { type Datagrams, type Endpoint, openDatagrams } from '../../os/net/datagrams.js';
import { systemClock } from '../../os/time/clock.js';
import { addressKey, MAX_LINKS, nodeSections } from './edit.js';
import { readConfiguration } from './file.js';
import { portOf } from './port.js';

const CALL = Buffer.from('metronome: quorum needs this node\n');
const SEND_TIMEOUT_MS = 1000;

const anyAddress = ({ address }: Endpoint): string => (isIPv6(address) ? '::' : '0.0.0.0');

interface LinkEndpoint extends Endpoint {
  readonly link: number;
}

const nodesWith = (root: Section, ids: readonly number[]): Section[] =>
  nodeSections(root).filter((node) => ids.includes(Number(valueIn(node, 'nodeid'))));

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
async function sendCall(
  root: Section,
  from: number,
  ids: readonly number[],
  fail: (error: unknown) => void,
): Promise<void> {
  const targets = await endpointsOf(root, nodesWith(root, ids));
  for (const own of await endpointsOf(root, nodesWith(root, [from]))) {
    const socket = await openDatagrams({ address: own.address, port: 0 }, () => {}).catch(fail);
    if (!socket) continue;
    const isOnLink = (target: LinkEndpoint): boolean =>
      target.link === own.link && anyAddress(target) === anyAddress(own);
    for (const target of targets.filter(isOnLink)) socket.send(target, CALL);
    systemClock.after(SEND_TIMEOUT_MS, () => socket.close());
  }
}

/** Calls nodes by their ids. It skips a call while the last one waits for a name server, and logs each error once. */
export function quorumCaller(env: Environment, log: Log): (from: number, ids: readonly number[]) => Promise<void> {
  const logged = new Set<string>();
  let isCalling = false;
  const fail = (error: unknown): void => {
    const { message } = error as Error;
    if (!logged.has(message)) log('info', `Could not call the absent nodes: ${message}`);
    logged.add(message);
  };
  return async (from, ids) => {
    if (isCalling) return;
    isCalling = true;
    try {
      await sendCall(readConfiguration(env), from, ids, fail);
    } catch (error) {
      fail(error);
    }
    isCalling = false;
  };
}

/**
 * Waits for a call from a configured node, and then frees the ports.
 * @returns the caller's address
 * @throws system errors
 */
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
