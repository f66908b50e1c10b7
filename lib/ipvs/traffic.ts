/** Derives traffic statistics from nftables counters and the conntrack table. */

import { type Traffic, type TrafficTable, trafficKey } from './engine.js';
import { canonical, type Table } from './table.js';

interface Counter {
  readonly packets: number;
  readonly bytes: number;
}

/** The named counters in a table, as `nft list table` shows them. */
export function readCounters(text: string): ReadonlyMap<string, Counter> {
  const found = text.matchAll(/^\tcounter (\S+) \{\n\t\tpackets (\d+) bytes (\d+)/gm);
  return new Map(
    [...found].map(([, name, packets, bytes]) => [name as string, { packets: Number(packets), bytes: Number(bytes) }]),
  );
}

interface Connections {
  active: number;
  inactive: number;
}

/** Count connections by virtual address and port, then real address and port. */
function countConnections(list: string): ReadonlyMap<string, Connections> {
  const counts = new Map<string, Connections>();
  for (const line of list.split('\n')) {
    const [, virtualAddress, port, server, from] =
      / dst=(\S+) sport=\d+ dport=(\d+) .*?src=(\S+) dst=\S+ sport=(\d+) /.exec(line) ?? [];
    if (virtualAddress === undefined || server === undefined) continue;
    const key = [canonical(virtualAddress), port, canonical(server), from].join(' ');
    const count = counts.get(key) ?? { active: 0, inactive: 0 };
    counts.set(key, count);
    if (line.includes(' ESTABLISHED ')) count.active++;
    else count.inactive++;
  }
  return counts;
}

const NONE = { packets: 0, bytes: 0 } as const;

/** @param names returns the counter name of a service or server */
export function readTraffic(
  table: Table,
  counters: ReadonlyMap<string, Counter>,
  list: string,
  names: (service: Table[number], server?: Table[number]['servers'][number]) => string,
  isLocal: (address: string) => boolean,
): TrafficTable {
  const traffic = new Map<string, Traffic>();
  const connections = countConnections(list);
  for (const service of table) {
    const servers = service.servers.map((server): Traffic => {
      const name = names(service, server);
      const into = counters.get(`${name}/in`) ?? NONE;
      const out = counters.get(`${name}/out`) ?? NONE;
      // A local server replies from the virtual address
      const from = isLocal(server.address) ? service : server;
      const current = connections.get([service.address, service.port, from.address, from.port].join(' '));
      const stats: Traffic = {
        connections: counters.get(name)?.packets ?? 0,
        active: current?.active ?? 0,
        inactive: current?.inactive ?? 0,
        inPackets: into.packets,
        inBytes: into.bytes,
        outPackets: out.packets,
        outBytes: out.bytes,
      };
      traffic.set(trafficKey(service, server), stats);
      return stats;
    });
    const sum = (select: (one: Traffic) => number) => servers.reduce((total, one) => total + select(one), 0);
    traffic.set(trafficKey(service), {
      connections: counters.get(names(service))?.packets ?? 0,
      active: sum((one) => one.active),
      inactive: sum((one) => one.inactive),
      inPackets: sum((one) => one.inPackets),
      inBytes: sum((one) => one.inBytes),
      outPackets: sum((one) => one.outPackets),
      outBytes: sum((one) => one.outBytes),
    });
  }
  return Object.fromEntries(traffic);
}
