/**
 * Load balancing with nftables, for kernels without IPVS. Each service's chain selects a server's chain, which performs
 * the NAT. Each chain has its `ipvsadm` options in a comment, from which the table is read back.
 */
import { isIP } from 'node:net';
import { CibError } from '../../cib/result/error.js';
import { readCommand, serverWords, serviceWords, writeCommand } from './commands.js';
import type { Engine, TrafficTable } from './engine.js';
import {
  changeTable,
  endpoint,
  type RealServer,
  serviceKey,
  serviceName,
  type Table,
  type TableChange,
  type VirtualServer,
} from './table.js';
import { readCounters, readTraffic } from './traffic.js';

const TABLE = 'inet ipvs';

/** The conntrack label for connections that are masqueraded, so that replies return through this host. */
const MASQUERADED = 127;
/** The conntrack label for connections without an available server. */
const REFUSED = 126;

type Direction = 'in' | 'out';

/** The protocols and families whose packets are counted, by virtual and real address. */
const COUNTED = [
  ['tcp', 4],
  ['tcp', 6],
  ['udp', 4],
  ['udp', 6],
] as const;

const connectionOf = (family: 4 | 6): string =>
  `type ipv${family}_addr . inet_service . ipv${family}_addr . inet_service : counter;`;

function countingRule(transport: 'tcp' | 'udp', family: 4 | 6, way: Direction): string {
  const ip = family === 4 ? 'ip' : 'ip6';
  const [direction, server] =
    way === 'in' ? ['original', `${ip} daddr . th dport`] : ['reply', `${ip} saddr . th sport`];
  const virtualAddress = `ct original ${ip} daddr . ct original proto-dst`;
  return `    meta l4proto ${transport} ct direction ${direction} counter name ${virtualAddress} . ${server} map @${way}_${transport}${family}`;
}

/** The rules that all services share: dispatch, masquerading, counting and rejection. */
const BASE = `table ${TABLE} {
  map services4 { type ipv4_addr . inet_proto . inet_service : verdict; }
  map services6 { type ipv6_addr . inet_proto . inet_service : verdict; }
  map allports4 { type ipv4_addr . inet_proto : verdict; }
  map allports6 { type ipv6_addr . inet_proto : verdict; }
  map marks4 { type mark : verdict; }
  map marks6 { type mark : verdict; }
  chain services {
    meta nfproto ipv4 meta mark vmap @marks4
    meta nfproto ipv6 meta mark vmap @marks6
    ip daddr . meta l4proto . th dport vmap @services4
    ip6 daddr . meta l4proto . th dport vmap @services6
    ip daddr . meta l4proto vmap @allports4
    ip6 daddr . meta l4proto vmap @allports6
  }
  chain arriving { type nat hook prerouting priority dstnat; jump services; }
  chain local { type nat hook output priority -100; jump services; }
  chain leaving { type nat hook postrouting priority srcnat; ct label ${MASQUERADED} masquerade; }
${COUNTED.map(
  ([transport, family]) => `  map in_${transport}${family} { ${connectionOf(family)} }
  map out_${transport}${family} { ${connectionOf(family)} }`,
).join('\n')}
  chain counting_in { type filter hook postrouting priority 200;
${COUNTED.map(([transport, family]) => countingRule(transport, family, 'in')).join('\n')}
  }
  chain counting_out { type filter hook prerouting priority -150;
${COUNTED.map(([transport, family]) => countingRule(transport, family, 'out')).join('\n')}
  }
  chain refusing { type filter hook input priority filter; ct label ${REFUSED} reject; }
}
`;

/** The packet filter of the host. */
export interface PacketFilter {
  /**
   * The rules of a table as text; undefined if there is no such table.
   * @throws CibError
   */
  list(table: string): Promise<string | undefined>;
  /**
   * Apply a script atomically.
   * @throws CibError
   */
  run(script: string): Promise<void>;
  /** Enable IP forwarding. */
  allowForwarding(family: 4 | 6): void;
  /** The tracked connections, as `/proc/net/nf_conntrack` lists them. */
  connections(): string;
  /** Whether an address belongs to this host. */
  isLocal(address: string): boolean;
}

export interface NftablesEngine extends Engine {
  /** @throws CibError */
  traffic(): Promise<TrafficTable>;
  /**
   * Reset the counters of these services.
   * @throws CibError
   */
  zero(services: Table): Promise<void>;
}

export function nftablesEngine(filter: PacketFilter): NftablesEngine {
  return {
    name: 'nftables',
    read: async () => readRules((await filter.list(TABLE)) ?? ''),
    async traffic() {
      const rules = (await filter.list(TABLE)) ?? '';
      const names = (service: VirtualServer, server?: RealServer) =>
        server === undefined ? chainOf(service) : serverChain(service, server);
      return readTraffic(readRules(rules), readCounters(rules), filter.connections(), names, filter.isLocal);
    },
    zero(services) {
      const counters = services.flatMap((service) => [
        ...chainsOf(service),
        ...service.servers.flatMap((server) => countersOf(service, server)).map(({ name }) => name),
      ]);
      return filter.run(counters.map((name) => `reset counter ${TABLE} ${name}\n`).join(''));
    },
    async apply(changes: readonly TableChange[]) {
      if (changes.length === 0) return;
      const rules = await filter.list(TABLE);
      const before = readRules(rules ?? '');
      const after = changes.reduce(changeTable, before);
      // Enable forwarding first, so that a failure leaves no rules behind.
      allowForwarding(after, filter);
      await filter.run((rules === undefined ? BASE : '') + writeRules(before, after, changes, filter.isLocal));
    },
    prepare: (table) => allowForwarding(table, filter),
    warnings: (table) => table.flatMap((service) => warningsFor(service, filter.isLocal)),
  };
}

/** nftables needs IP forwarding. IPVS works without it, so a host set up for IPVS may have it disabled. */
function allowForwarding(table: Table, filter: PacketFilter): void {
  for (const { family, servers } of table)
    if (servers.some(({ address }) => !filter.isLocal(address))) filter.allowForwarding(family);
}

/** Chain names may contain letters, digits, dots, slashes and underscores. */
const toChainName = (text: string): string => text.replace(/[ :]+/g, (between) => (between === '::' ? '..' : '_'));
const chainOf = (service: VirtualServer): string => toChainName(serviceKey(service).replace(/[[\]]/g, ''));
const serverChain = (service: VirtualServer, { address, port }: RealServer): string =>
  `${chainOf(service)}/${toChainName(`${address} ${port}`)}`;

const isServer = (chain: string): boolean => chain.includes('/');

/** Rewrite the changed services, preserving their counters and persistence entries. */
function writeRules(
  before: Table,
  after: Table,
  changes: readonly TableChange[],
  isLocal: PacketFilter['isLocal'],
): string {
  const touched = new Set(changes.map(({ service }) => serviceKey(service)));
  const changedServices = (table: Table) => table.filter((service) => touched.has(serviceKey(service)));
  const kept = new Set(changedServices(after).flatMap((service) => chainsOf(service)));
  const lines = [
    ...changedServices(after).flatMap((service) => serviceRules(service, isLocal)),
    ...changedServices(before).flatMap((service) => removalCommands(service, kept)),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

const chainsOf = (service: VirtualServer): string[] => [
  chainOf(service),
  ...service.servers.map((server) => serverChain(service, server)),
];

/** The dispatch map and key of a service, without the closing brace. */
function elementOf({ protocol, family, address, port }: VirtualServer): string {
  if (protocol === 'fwm') return `${TABLE} marks${family} { ${port}`;
  if (port === 0) return `${TABLE} allports${family} { ${address} . ${protocol}`;
  return `${TABLE} services${family} { ${address} . ${protocol} . ${port}`;
}

const DIRECTIONS: readonly Direction[] = ['in', 'out'];

/** A server's packet counters and their map elements. A firewall mark has no address to key them by. */
function countersOf(service: VirtualServer, server: RealServer): { name: string; element: string }[] {
  const { protocol, family, address, port } = service;
  if (protocol !== 'tcp' && protocol !== 'udp') return [];
  const connection = `${address} . ${port} . ${server.address} . ${server.port}`;
  return DIRECTIONS.map((way) => ({
    name: `${serverChain(service, server)}/${way}`,
    element: `${TABLE} ${way}_${protocol}${family} { ${connection}`,
  }));
}

function removalCommands(service: VirtualServer, kept: ReadonlySet<string>): string[] {
  const gone = chainsOf(service).filter((chain) => !kept.has(chain));
  const counters = service.servers
    .filter((server) => !kept.has(serverChain(service, server)))
    .flatMap((server) => countersOf(service, server));
  return [
    ...counters.flatMap(({ name, element }) => [`delete element ${element} }`, `delete counter ${TABLE} ${name}`]),
    ...(kept.has(chainOf(service)) ? [] : [`delete element ${elementOf(service)} }`]),
    ...gone.map((chain) => `flush chain ${TABLE} ${chain}`),
    ...gone.flatMap((chain) => [
      `delete chain ${TABLE} ${chain}`,
      `delete counter ${TABLE} ${chain}`,
      ...(isServer(chain) ? [`delete set ${TABLE} ${chain}`] : []),
    ]),
  ];
}

function serviceRules(service: VirtualServer, isLocal: PacketFilter['isLocal']): string[] {
  const chain = chainOf(service);
  const rule = `add rule ${TABLE} ${chain}`;
  const address = service.family === 6 ? 'ipv6_addr' : 'ipv4_addr';
  const declarations = chainsOf(service).flatMap((name) => [
    `add chain ${TABLE} ${name}`,
    `flush chain ${TABLE} ${name}`,
    `add counter ${TABLE} ${name}`,
    // The server's persistent clients. With a size, the kernel would preallocate the whole set
    ...(isServer(name) ? [`add set ${TABLE} ${name} { type ${address}; flags dynamic,timeout; }`] : []),
  ]);
  const command = writeCommand({ kind: 'add-service', service }).join(' ');
  const returning = service.persistent === undefined ? [] : service.servers;
  return [
    ...declarations,
    ...service.servers.flatMap((server) => serverRules(service, server, isLocal)),
    ...service.servers
      .flatMap((server) => countersOf(service, server))
      .flatMap(({ name, element }) => [`add counter ${TABLE} ${name}`, `add element ${element} : "${name}" }`]),
    `${rule} counter name "${chain}" comment "${command}"`,
    ...returning.map((server) => {
      const target = serverChain(service, server);
      return `${rule} ${clientOf(service)} @${target} goto ${target}`;
    }),
    `${rule} ${selectionRule(service)}`,
    `add element ${elementOf(service)} : goto ${chain} }`,
  ];
}

/** The expression that identifies a client for persistence. */
function clientOf({ family, netmask }: VirtualServer): string {
  if (family === 4) return netmask === undefined ? 'ip saddr' : `ip saddr & ${netmask}`;
  return netmask === undefined ? 'ip6 saddr' : `ip6 saddr & ${maskOf(Number(netmask))}`;
}

/** The IPv6 netmask for a prefix length. */
const maskOf = (length: number): string =>
  Array.from({ length: 8 }, (_, i) => {
    const bits = Math.min(Math.max(length - i * 16, 0), 16);
    return ((0xffff << (16 - bits)) & 0xffff).toString(16);
  }).join(':');

function serverRules(service: VirtualServer, server: RealServer, isLocal: PacketFilter['isLocal']): string[] {
  const chain = serverChain(service, server);
  const rule = `add rule ${TABLE} ${chain}`;
  const rules = [`${rule} counter name "${chain}" comment "${serverWords(server).join(' ')}"`];
  if (service.persistent !== undefined)
    rules.push(`${rule} update @${chain} { ${clientOf(service)} timeout ${service.persistent}s }`);
  const port = service.protocol === 'fwm' && server.forwarding !== 'masq' ? 0 : server.port;
  const transport = 'meta l4proto { tcp, udp, sctp }';
  // As with IPVS, a local server receives packets with the virtual address unchanged
  if (isLocal(server.address))
    return [
      ...rules,
      port === service.port || port === 0 ? `${rule} accept` : `${rule} ${transport} redirect to :${port}`,
    ];
  if (server.forwarding !== 'masq') rules.push(`${rule} ct label set ${MASQUERADED}`);
  const family = isIP(server.address) === 6 ? 'ip6' : 'ip';
  const target = port === 0 ? server.address : endpoint(server.address, port);
  return [...rules, `${rule} ${port === 0 ? '' : `${transport} `}dnat ${family} to ${target}`];
}

/** Schedulers that hash the source or destination address. */
const HASHED: Readonly<Record<string, 'saddr' | 'daddr'>> = { sh: 'saddr', mh: 'saddr', dh: 'daddr' };
/** If the weights would give one server more consecutive connections than this, selection is random. */
const MAX_CONSECUTIVE = 10;

/** The last rule of a service's chain, which selects a server with a positive weight. */
function selectionRule(service: VirtualServer): string {
  const { scheduler, family } = service;
  const ready = service.servers.filter(({ weight }) => weight > 0);
  if (ready.length === 0) return `ct label set ${REFUSED}`;
  const maxWeight = Math.max(...ready.map(({ weight }) => weight));
  const chosen = scheduler === 'fo' ? ready.filter(({ weight }) => weight === maxWeight).slice(0, 1) : ready;
  const weights = chosen.map(({ weight }) => (scheduler === 'rr' ? 1 : weight));
  const divisor = weights.reduce(commonDivisor);
  const parts = weights.map((weight) => weight / divisor);
  let from = 0;
  const ranges = chosen.map((server, index) => {
    const last = from + (parts[index] as number) - 1;
    const range = last === from ? `${from}` : `${from}-${last}`;
    from = last + 1;
    return `${range} : goto ${serverChain(service, server)}`;
  });
  if (ranges.length === 1) return `goto ${serverChain(service, chosen[0] as RealServer)}`;
  const hashed = HASHED[scheduler];
  const map = `vmap { ${ranges.join(', ')} }`;
  // A fixed seed makes all directors send a client to the same server
  if (hashed) return `jhash ${family === 6 ? 'ip6' : 'ip'} ${hashed} mod ${from} seed 1 ${map}`;
  return `numgen ${Math.max(...parts) > MAX_CONSECUTIVE ? 'random' : 'inc'} mod ${from} ${map}`;
}

const commonDivisor = (a: number, b: number): number => (b === 0 ? a : commonDivisor(b, a % b));

/** Reconstruct the table from the output of `nft list table`. */
export function readRules(text: string): Table {
  const services = new Map<string, VirtualServer>();
  const servers: [string, readonly string[]][] = [];
  let chain = '';
  for (const line of text.split('\n')) {
    chain = /^\tchain (\S+) \{/.exec(line)?.[1] ?? chain;
    const words = / comment "(-[^"]+)"$/.exec(line)?.[1]?.split(' ');
    if (words === undefined) continue;
    const [service, server] = chain.split('/');
    if (server !== undefined) servers.push([service as string, words]);
    else {
      const change = readCommand(words);
      if (change.kind === 'add-service') services.set(chain, change.service);
    }
  }
  for (const [name, words] of servers) {
    const service = services.get(name);
    if (!service) throw new CibError('EINVAL', `table ${TABLE}: real server refers to unknown service ${name}`);
    const change = readCommand(['-a', ...serviceWords(service), ...words]);
    if (change.kind === 'add-server') services.set(name, { ...service, servers: [...service.servers, change.server] });
  }
  return [...services.values()];
}

/** Other schedulers fall back to wrr. */
const SUPPORTED_SCHEDULERS: ReadonlySet<string> = new Set(['rr', 'wrr', 'fo', ...Object.keys(HASHED)]);

function warningsFor(service: VirtualServer, isLocal: PacketFilter['isLocal']): string[] {
  const name = serviceName(service);
  const { scheduler, servers } = service;
  const warnings: string[] = [];
  if (!SUPPORTED_SCHEDULERS.has(scheduler))
    warnings.push(`${name}: without IPVS, scheduler ${scheduler} falls back to weighted round robin (wrr)`);
  if (servers.some(({ address, forwarding }) => forwarding !== 'masq' && !isLocal(address)))
    warnings.push(`${name}: without IPVS, real servers see this host as the source address instead of the client`);
  if (servers.some(({ upper }) => upper > 0))
    warnings.push(`${name}: without IPVS, connection thresholds have no effect`);
  if (service.onePacket) warnings.push(`${name}: without IPVS, ops has no effect`);
  if (service.flags) warnings.push(`${name}: without IPVS, schedflags has no effect`);
  return warnings;
}
