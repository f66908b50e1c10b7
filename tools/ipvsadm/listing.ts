/** The table as `ipvsadm --list` shows it. */
import { Element } from '../../cib/xml/element.js';
import { type Traffic, type TrafficTable, trafficKey } from '../../lib/ipvs/engine.js';
import { serverKey, serviceName, type Table, type VirtualServer } from '../../lib/ipvs/table.js';

type View = 'connections' | 'stats' | 'rate' | 'thresholds';

export interface Listing {
  readonly table: Table;
  readonly traffic: TrafficTable;
  readonly view: View;
  /** Large numbers are not shortened. */
  readonly exact?: boolean;
  /** Whether a single service was requested. */
  readonly single?: boolean;
}

const NO_TRAFFIC: Traffic = {
  connections: 0,
  active: 0,
  inactive: 0,
  inPackets: 0,
  outPackets: 0,
  inBytes: 0,
  outBytes: 0,
};

/** The increase of each counter between two samples. */
export function differences(from: TrafficTable, to: TrafficTable): TrafficTable {
  const since = (key: string, now: Traffic): Traffic => {
    const before = from[key] ?? NO_TRAFFIC;
    const names = Object.keys(NO_TRAFFIC) as (keyof Traffic)[];
    return Object.fromEntries(names.map((name) => [name, Math.max(0, now[name] - before[name])])) as unknown as Traffic;
  };
  return Object.fromEntries(Object.entries(to).map(([key, now]) => [key, since(key, now)]));
}

const ORDER = ['tcp', 'udp', 'sctp', 'fwm'];

/** Sorts by firewall mark, family, protocol, address and port. */
export function sorted(table: Table): Table {
  const rank = (service: VirtualServer) => ORDER.indexOf(service.protocol);
  const mark = ({ protocol, port }: VirtualServer) => (protocol === 'fwm' ? port : 0);
  const compare = new Intl.Collator('en', { numeric: true }).compare;
  return table
    .map((service) => ({
      ...service,
      servers: service.servers.toSorted((a, b) => compare(serverKey(a), serverKey(b))),
    }))
    .toSorted(
      (a, b) =>
        mark(a) - mark(b) || a.family - b.family || rank(a) - rank(b) || compare(serviceName(a), serviceName(b)),
    );
}

const HEADINGS: Readonly<Record<View, string>> = {
  connections:
    'Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n',
  stats: `${heading('Conns', 'InPkts', 'OutPkts', 'InBytes', 'OutBytes')}  -> RemoteAddress:Port\n`,
  rate: `${heading('CPS', 'InPPS', 'OutPPS', 'InBPS', 'OutBPS')}  -> RemoteAddress:Port\n`,
  thresholds: `${'Prot LocalAddress:Port'.padEnd(33)} Uthreshold Lthreshold ActiveConn InActConn \n  -> RemoteAddress:Port\n`,
};

function heading(...columns: readonly string[]): string {
  return `${['Prot LocalAddress:Port'.padEnd(33), ...columns.map((column) => column.padStart(8))].join(' ')}\n`;
}

const FORWARDING = { gate: 'Route', masq: 'Masq', ipip: 'Tunnel' } as const;

export function textOf({ table, traffic, view, exact = false, single }: Listing): string {
  const lines = table.flatMap((service) => {
    const family = service.protocol === 'fwm' && service.family === 6 ? ' IPv6' : '';
    const name = `${service.protocol.toUpperCase().padEnd(4)} ${serviceName(service)}${family}`;
    const showsCounters = view === 'stats' || view === 'rate';
    return [
      showsCounters
        ? `${name.padEnd(33)}${counts(traffic[trafficKey(service)] ?? NO_TRAFFIC, exact)}`
        : `${name} ${settingsOf(service)}`,
      ...service.servers.map((server) => {
        const counters = traffic[trafficKey(service, server)] ?? NO_TRAFFIC;
        const prefix = `  -> ${serverKey(server).padEnd(28)}`;
        if (showsCounters) return `${prefix}${counts(counters, exact)}`;
        const columns =
          view === 'thresholds'
            ? [String(server.upper).padEnd(10), String(server.lower).padEnd(10)]
            : [FORWARDING[server.forwarding].padEnd(7), String(server.weight).padEnd(6)];
        return [prefix, ...columns, String(counters.active).padEnd(10), String(counters.inactive).padEnd(10)].join(' ');
      }),
    ];
  });
  const version = single ? '' : 'IP Virtual Server version 1.2.1 (size=4096)\n';
  return `${version}${HEADINGS[view]}${lines.map((line) => `${line}\n`).join('')}`;
}

function settingsOf({ scheduler, persistent, netmask, onePacket, flags }: VirtualServer): string {
  return [
    scheduler,
    ...(flags === undefined ? [] : [`(${flags})`]),
    ...(persistent === undefined ? [] : [`persistent ${persistent}`]),
    ...(netmask === undefined ? [] : [`mask ${netmask}`]),
    ...(onePacket ? ['ops'] : []),
  ].join(' ');
}

const counts = (traffic: Traffic, exact: boolean): string =>
  [traffic.connections, traffic.inPackets, traffic.outPackets, traffic.inBytes, traffic.outBytes]
    .map((amount) => ` ${exact ? amount : abbreviate(amount)}`.padStart(9))
    .join('');

/** Abbreviate a number of more than eight digits with K, M, G or T. */
function abbreviate(amount: number): string {
  const power = [1e8, 1e9, 1e11, 1e14].filter((limit) => amount >= limit).length;
  return `${Math.floor(amount / 1000 ** power)}${['', 'K', 'M', 'G', 'T'][power]}`;
}

export const elementOf = (service: VirtualServer): Element => {
  const { protocol, scheduler, persistent, servers } = service;
  const attributes = { address: serviceName(service), protocol, scheduler };
  return new Element(
    'virtual-server',
    persistent === undefined ? attributes : { ...attributes, persistent: String(persistent) },
    servers.map(
      (server) =>
        new Element('real-server', {
          address: serverKey(server),
          forwarding: server.forwarding,
          weight: String(server.weight),
        }),
    ),
  );
};
