import { type RealServer, type ServiceId, serverKey, serviceKey, type Table, type TableChange } from './table.js';

/** The statistics of a service or real server. */
export interface Traffic {
  /** The total since the entry was added. */
  readonly connections: number;
  /** Current connections: established, and opening or closing. */
  readonly active: number;
  readonly inactive: number;
  readonly inPackets: number;
  readonly outPackets: number;
  readonly inBytes: number;
  readonly outBytes: number;
}

/** The key of a service or real server in a `TrafficTable`. */
export const trafficKey = (service: ServiceId, server?: Pick<RealServer, 'address' | 'port'>): string =>
  server === undefined ? serviceKey(service) : `${serviceKey(service)} ${serverKey(server)}`;

/** By `trafficKey`. */
export type TrafficTable = Readonly<Record<string, Traffic>>;

/** A forwarding engine. */
export interface Engine {
  readonly name: 'ipvs' | 'nftables';
  /** @throws CibError if the table cannot be read */
  read(): Promise<Table>;
  /** @throws CibError if any change fails; the other changes may have been applied */
  apply(changes: readonly TableChange[]): Promise<void>;
  /** Warnings about settings that this engine ignores or approximates. */
  warnings(table: Table): readonly string[];
  /**
   * Set the host up for a table, before any of it is written.
   * @throws CibError
   */
  prepare?(table: Table): void;
}
