import { isIPv4, isIPv6 } from 'node:net';
import { CibError } from '../../cib/result/error.js';

/** The forwarding method: direct routing, NAT or tunnelling. */
export type Forwarding = 'gate' | 'masq' | 'ipip';

export interface RealServer {
  readonly address: string;
  readonly port: number;
  readonly forwarding: Forwarding;
  /** The server's share of new connections. With 0, it only keeps its existing connections. */
  readonly weight: number;
  /** Connection thresholds at which scheduling stops and resumes; 0 for no limit. */
  readonly upper: number;
  readonly lower: number;
}

/** Identifies a virtual service by address and port, or by firewall mark. */
export interface ServiceId {
  readonly protocol: 'tcp' | 'udp' | 'sctp' | 'fwm';
  readonly family: 4 | 6;
  /** Empty for a firewall mark. */
  readonly address: string;
  /** The port, or the firewall mark if the protocol is `fwm`. */
  readonly port: number;
}

export interface VirtualServer extends ServiceId {
  readonly scheduler: string;
  /** The persistence timeout, in seconds. */
  readonly persistent?: number;
  /** Groups clients for persistence: a dotted quad, or a prefix length. */
  readonly netmask?: string;
  /** Flags of the scheduler, as `ipvsadm -b` takes them. */
  readonly flags?: string;
  /** Schedule each datagram separately. */
  readonly onePacket?: boolean;
  readonly servers: readonly RealServer[];
}

/** A host's virtual server table, actual or desired. */
export type Table = readonly VirtualServer[];

/** One table operation. Deleting a service also deletes its servers. */
export type TableChange =
  | { readonly kind: 'add-service' | 'edit-service'; readonly service: VirtualServer }
  | { readonly kind: 'delete-service'; readonly service: ServiceId }
  | { readonly kind: 'add-server' | 'edit-server'; readonly service: ServiceId; readonly server: RealServer }
  | {
      readonly kind: 'delete-server';
      readonly service: ServiceId;
      readonly server: Pick<RealServer, 'address' | 'port'>;
    };

/** Format ADDRESS:PORT, with an IPv6 address in brackets. */
export const endpoint = (address: string, port: number): string =>
  `${address.includes(':') ? `[${address}]` : address}:${port}`;

/** Normalise an IPv6 address to the form that the kernel reports (RFC 5952). */
export const canonical = (address: string): string =>
  isIPv6(address) && !address.includes('%') ? new URL(`http://[${address}]`).hostname.slice(1, -1) : address;

/** The Linux schedulers; see ipvsadm(8). */
export const SCHEDULERS: readonly string[] = 'rr wrr lc wlc lblc lblcr dh sh sed nq fo ovf mh twos'.split(' ');

/** Whether a netmask covers the whole address, and so has no effect. */
export const isWholeMask = (netmask: string): boolean => netmask === '255.255.255.255' || netmask === '128';

/** A service's name in logs: its address and port, or its mark. */
export const serviceName = ({ protocol, address, port }: ServiceId): string =>
  protocol === 'fwm' ? String(port) : endpoint(address, port);

export const serviceKey = (service: ServiceId): string =>
  `${service.protocol}${service.protocol === 'fwm' && service.family === 6 ? '6' : ''} ${serviceName(service)}`;

export const serverKey = ({ address, port }: Pick<RealServer, 'address' | 'port'>): string => endpoint(address, port);

/** @throws CibError `EINVAL` if IPVS would refuse such a service */
export function validateService({ family, port, scheduler, persistent, netmask, flags }: VirtualServer): void {
  if (flags !== undefined && !/^[\w,-]+$/.test(flags))
    throw new CibError('EINVAL', `invalid scheduler flags '${flags}': expected names separated by commas`);
  if (!SCHEDULERS.includes(scheduler)) throw new CibError('EINVAL', 'Scheduler or persistence engine not found');
  if (port === 0 && !persistent) throw new CibError('EINVAL', 'Zero port specified for non-persistent service');
  if (netmask === undefined) return;
  if (family === 4 && !isIPv4(netmask))
    throw new CibError('EINVAL', `invalid netmask ${netmask}: expected a form such as 255.255.255.0`);
  if (family === 6 && !(Number(netmask) >= 1 && Number(netmask) <= 128))
    throw new CibError('EINVAL', `invalid netmask ${netmask}: expected a prefix length from 1 to 128`);
}

/** @throws CibError `EINVAL` if IPVS would refuse such a server */
export function validateServer({ weight, lower, upper }: Pick<RealServer, 'weight' | 'lower' | 'upper'>): void {
  if (weight >= 2 ** 31) throw new CibError('EINVAL', `weight ${weight} is too large`);
  if (lower > upper) throw new CibError('EINVAL', 'the lower threshold is above the upper one');
}

const SETTINGS = ['scheduler', 'persistent', 'netmask', 'flags', 'onePacket'] as const;
const SERVER_SETTINGS = ['forwarding', 'weight', 'upper', 'lower'] as const;

/** The operations that turn one table into another. */
export function changesBetween(from: Table, to: Table): TableChange[] {
  const before = new Map(from.map((service) => [serviceKey(service), service]));
  const kept = new Set(to.map(serviceKey));
  const gone = from.filter((service) => !kept.has(serviceKey(service)));
  return [
    ...gone.map((service): TableChange => ({ kind: 'delete-service', service })),
    ...to.flatMap((service) => serviceChanges(before.get(serviceKey(service)), service)),
  ];
}

function serviceChanges(from: VirtualServer | undefined, to: VirtualServer): TableChange[] {
  const servers = new Map(from?.servers.map((server) => [serverKey(server), server]));
  const kept = new Set(to.servers.map(serverKey));
  const changes: TableChange[] = [];
  if (!from) changes.push({ kind: 'add-service', service: { ...to, servers: [] } });
  else if (SETTINGS.some((name) => from[name] !== to[name])) changes.push({ kind: 'edit-service', service: to });
  // Add before deleting, so that the service always has a server
  for (const server of to.servers) {
    const old = servers.get(serverKey(server));
    if (!old) changes.push({ kind: 'add-server', service: to, server });
    else if (SERVER_SETTINGS.some((name) => old[name] !== server[name]))
      changes.push({ kind: 'edit-server', service: to, server });
  }
  for (const [key, server] of servers) if (!kept.has(key)) changes.push({ kind: 'delete-server', service: to, server });
  return changes;
}

/**
 * The table after a change.
 * @throws CibError `EEXIST` or `ENOENT`, in the words of `ipvsadm`
 */
export function changeTable(table: Table, change: TableChange): Table {
  const key = serviceKey(change.service);
  const old = table.find((service) => serviceKey(service) === key);
  if (change.kind === 'add-service') {
    if (old) throw new CibError('EEXIST', 'Service already exists');
    return [...table, change.service];
  }
  if (!old) throw new CibError('ENOENT', change.kind.endsWith('-server') ? 'Service not defined' : 'No such service');
  if (change.kind === 'delete-service') return table.filter((service) => service !== old);
  const next =
    'server' in change
      ? { ...old, servers: changeServers(old.servers, change) }
      : { ...change.service, servers: old.servers };
  return table.map((service) => (service === old ? next : service));
}

function changeServers(
  servers: readonly RealServer[],
  change: Extract<TableChange, { server: unknown }>,
): readonly RealServer[] {
  const key = serverKey(change.server);
  const old = servers.find((server) => serverKey(server) === key);
  if (change.kind === 'add-server') {
    if (old) throw new CibError('EEXIST', 'Destination already exists');
    return [...servers, change.server];
  }
  if (!old) throw new CibError('ENOENT', 'No such destination');
  if (change.kind === 'delete-server') return servers.filter((server) => server !== old);
  return servers.map((server) => (server === old ? change.server : server));
}
