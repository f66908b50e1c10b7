import { type RealServer, type ServiceId, serverKey, serviceKey, type Table, type TableChange } from './table.js';

/** What is known of the connections of a service, or of one of its servers. */
export interface Traffic {
  /** Since it was there. */
  readonly connections: number;
  /** Now: those that are established, and those that are being made or ended. */
  readonly active: number;
  readonly inactive: number;
  readonly inPackets: number;
  readonly outPackets: number;
  readonly inBytes: number;
  readonly outBytes: number;
}

/** Names a service, or one of its servers, among what was counted. */
export const trafficKey = (service: ServiceId, server?: Pick<RealServer, 'address' | 'port'>): string =>
  server === undefined ? serviceKey(service) : `${serviceKey(service)} ${serverKey(server)}`;

/** By `trafficKey`. */
export type TrafficTable = Readonly<Record<string, Traffic>>;

/** What carries the packets. */
export interface Engine {
  readonly name: 'ipvs' | 'nftables';
  /** @throws CibError if the kernel can't be asked */
  read(): Promise<Table>;
  /** @throws CibError if any of them fails; others may have been made */
  apply(changes: readonly TableChange[]): Promise<void>;
  /** What it does in another way than was asked for; for the log. */
  remarks(table: Table): readonly string[];
  /** Set the host up for a table, before any of it is written. @throws CibError */
  prepare?(table: Table): void;
}
