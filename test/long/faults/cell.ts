/** One cell of the table: a fault strikes a service while a client uses it. */
import { loadavg } from 'node:os';
import type { Test } from 'tap';
import type { Client } from '../../harness/debian/client.js';
import { resetFencingCounts } from '../../harness/debian/cluster.js';
import type { DebianHosts } from '../../harness/debian/hosts.js';
import { DatabaseWriter } from '../../harness/debian/mariadb.js';
import { activeHost, assertStartsResource } from '../../harness/debian/outages.js';
import { assertTimeoutsAmple, type BulkLoad, beginLoad, endThrottling } from './load.js';
import type { Fault, FaultName, Site } from './table.js';

/** What a recipe promises for a fault. */
export interface Outcome {
  /** How often the victim may be fenced. No other host may be. */
  readonly fencings: readonly number[];
  /** Does what the recipe asks of the operator, if the cluster does not restore the service unaided. */
  operator?(t: Test, site: Site): Promise<unknown>;
}

export const FENCED: Outcome = { fencings: [1] };
export const NOT_FENCED: Outcome = { fencings: [0] };

export interface Cell extends Outcome {
  readonly fault: Fault;
  /** The fault strikes during this. */
  readonly load?: BulkLoad | undefined;
}

export interface Service {
  /** Debian packages on the hosts. */
  readonly packages: readonly string[];
  /** Those of another image that the test needs. */
  readonly clientPackages?: readonly string[];
  /**
   * Follows the recipe on fresh hosts, with the data on their disks.
   * @returns a client that has not started
   */
  setUp(hosts: DebianHosts): Promise<Client>;
  /** A script that prints the process ids of the service, that of the main process first. */
  readonly processes: string;
  /** The disk that holds the data of all hosts, if they share one. */
  readonly sharedDisk?: string;
  /** Does what the recipe asks of the operator to bring the victim back, while the service runs elsewhere. */
  rejoin?(t: Test, site: Site): Promise<unknown>;
  /**
   * Waits until all hosts and instances are back.
   * @returns the addresses of the servers that must have every write
   */
  complete(hosts: DebianHosts): Promise<readonly string[]>;
  readonly outcomes: Readonly<Record<FaultName, Outcome>>;
  /** With it, each cell also runs under that load. */
  readonly load?: BulkLoad | undefined;
  /** Cases that only this service has, or that end otherwise under its load. */
  readonly extraCells?: Readonly<Record<string, Cell>>;
}

async function assertServed(t: Test, client: Client, when: string, servers: readonly (string | undefined)[]) {
  await client.served();
  t.pass(`the client is served ${when}`);
  if (!(client instanceof DatabaseWriter)) return;
  const lost = await Promise.all(servers.map((server) => client.lostWrites(server)));
  t.same(lost.flat(), [], `none of ${client.acknowledged.length} acknowledged writes is lost`);
}

export async function runCell(t: Test, hosts: DebianHosts, service: Service, client: Client, cell: Cell) {
  const victim = await activeHost(hosts);
  const survivor = hosts.names.find((host) => host !== victim) as string;
  const site = { hosts, victim, survivor, client, processes: service.processes, disk: service.sharedDisk ?? victim };

  await resetFencingCounts(hosts, survivor);
  const start = Date.now();
  if (cell.load) await beginLoad(site, cell.load);
  const downtime = client.measureDowntime();
  await cell.fault.inject(site);
  await cell.operator?.(t, site);
  await assertServed(t, client, cell.operator ? 'after the operator has acted' : 'unaided', [undefined]);
  const sinceFencing = ((client.resumedAt - hosts.fencedAt) / 1000).toFixed(1);
  const share = hosts.fenced.length > 0 ? `, ${sinceFencing} s of it after the fencing` : '';
  t.comment(`downtime of ${t.name}: ${downtime()} s${share}; load ${loadavg()[0]?.toFixed(1)}`);
  t.comment(await hosts.run(survivor, 'crm_mon -1rf'));
  endThrottling(hosts);
  await hosts.boot(victim);
  // The victim must not block the cluster, whether it has rejoined or stays out.
  await assertStartsResource(t, hosts, survivor, () => cell.fault.release?.(t, site));

  await cell.fault.repair?.(site);
  await service.rejoin?.(t, site);
  await hosts.run(survivor, 'crm resource cleanup');
  await assertServed(t, client, 'by the complete cluster', await service.complete(hosts));
  if (cell.load) {
    await assertTimeoutsAmple(t, hosts, survivor, start);
    await hosts.run(await activeHost(hosts), cell.load.remove);
  }

  const fenced = hosts.fenced.splice(0);
  const others = fenced.filter((entry) => entry !== `reboot ${victim}`);
  t.same(others, [], 'no other host is fenced');
  t.ok(cell.fencings.includes(fenced.length), `fencings of ${victim}: ${fenced.length}`, { wanted: cell.fencings });
}

/** Three intervals of the recipes' monitors. */
const UNNOTICED_MS = 30_000;

/** Asserts that the recipe is right to ask for an operator: requests keep failing, and the cluster sees no failure. */
export async function assertUnnoticed(t: Test, { hosts, survivor, client }: Site): Promise<void> {
  for (const end = performance.now() + UNNOTICED_MS; performance.now() < end; ) await client.refused();
  t.notMatch(await hosts.run(survivor, 'crm_mon -1f'), /FAILED|fail-count/, 'the cluster does not notice the fault');
}
