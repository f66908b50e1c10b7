/** Faults that every database recipe must survive while a client writes. */
import type { Test } from 'tap';
import { resetFencingCounts, waitForNodes } from './cluster.js';
import { addressOf, type DebianHosts } from './hosts.js';
import { DATABASE_ADDRESS, type DatabaseWriter } from './mariadb.js';
import type { Stage } from './scenario.js';

export interface Database {
  readonly writer: DatabaseWriter;
  /** The id of its primitive. */
  readonly resource: string;
  /** Whether every host runs a promoted instance with its own copy of the data. */
  readonly isReplicated: boolean;
}

/** Every host sees the load of this machine as its own, so the DC would run one action at a time. */
export const disableThrottling = (hosts: DebianHosts): Promise<string> =>
  hosts.run('node1', 'crm_attribute -n load-threshold -v 10000%');

/**
 * The host that has the database's address.
 * @throws unless there is exactly one
 */
export async function activeHost(hosts: DebianHosts): Promise<string> {
  const addresses = await hosts.each((host) => hosts.attempt(host, 'ip -o address'));
  const [host, ...others] = hosts.names.filter((_, index) => addresses[index]?.output.includes(DATABASE_ADDRESS));
  if (!host || others.length > 0) throw new Error(`${DATABASE_ADDRESS} is on [${[host, ...others]}]`);
  return host;
}

/** Waits until all instances run and the cluster is idle. */
export async function waitForDatabase(
  hosts: DebianHosts,
  { resource, isReplicated }: Omit<Database, 'writer'>,
): Promise<void> {
  const [role, count] = isReplicated ? ['Promoted', hosts.names.length] : ['Started', 1];
  const instances = new RegExp(
    `(?:<resource id="${resource}" [^>]* role="${role}"[^>]*failed="false".*){${count}}`,
    's',
  );
  await waitForNodes(hosts);
  await hosts.until('node1', 'crm_resource --wait --timeout 60s; crm_mon --output-as=xml', instances);
}

/**
 * Asserts that the database is complete again.
 * @param fenced the hosts fenced since the last check
 */
export async function assertRecovered(
  t: Test,
  hosts: DebianHosts,
  database: Database,
  fenced: readonly string[] = [],
): Promise<void> {
  const { writer, isReplicated } = database;
  await waitForDatabase(hosts, database);
  const servers = isReplicated ? hosts.names.map(addressOf) : [DATABASE_ADDRESS];
  const lost = await Promise.all(servers.map((server) => writer.lostWrites(server)));
  t.same(lost.flat(), [], `none of ${writer.acknowledged.length} acknowledged writes is lost`);
  t.same(
    hosts.fenced.splice(0),
    fenced.map((host) => `reboot ${host}`),
    'no other host was fenced',
  );
  await resetFencingCounts(hosts);
}

export async function assertHealthy(t: Test, hosts: DebianHosts): Promise<void> {
  const { status, output } = await hosts.attempt('node1', 'crm cluster health --drill');
  t.comment(output);
  t.equal(status, 0);
  t.notMatch(output, /^ERROR/m);
  t.notMatch(output, /\[(?:mount-point-missing|\w+-differs)\]/, 'no false alarm');
}

/**
 * Asserts that a new resource starts. A node that returns with only Corosync running blocks every start.
 * @param beforeRemoval runs before the resource is removed again, which waits for an idle cluster
 */
export async function assertStartsResource(
  t: Test,
  hosts: DebianHosts,
  host: string,
  beforeRemoval?: () => unknown,
): Promise<void> {
  await hosts.run(host, 'crm configure primitive later ocf:pacemaker:Dummy');
  const status = await hosts.until(host, 'crm_mon -1r', /\* later\s.*Started/);
  t.notMatch(status, /: pending|UNCLEAN/, 'a resource starts after the fenced host has booted');
  await beforeRemoval?.();
  await hosts.run(host, 'crm -w resource stop later; crm -w configure delete later');
}

/** The fenced host stays off until the failover is complete, like a server that boots slowly. */
const failover =
  (database: Database, fault: 'crash' | 'cut'): Stage =>
  async (t, hosts) => {
    const victim = await activeHost(hosts);
    const survivor = hosts.names.find((host) => host !== victim) as string;
    hosts.bootsAfterFencing = false;
    await hosts[fault](victim);
    await hosts.until(survivor, 'crm_mon -1', new RegExp(`OFFLINE: \\[ ${victim} \\]`));
    t.same(await database.writer.lostWrites(), [], `the database serves without ${victim}`);
    t.not(await activeHost(hosts), victim);
    hosts.heal();
    await hosts.boot(victim);
    await assertRecovered(t, hosts, database, [victim]);
    await assertStartsResource(t, hosts, survivor);
  };

const failoverWithQuickBoot =
  (database: Database): Stage =>
  async (t, hosts) => {
    const victim = await activeHost(hosts);
    hosts.bootsAfterFencing = true;
    await hosts.crash(victim);
    await hosts.until(victim, 'systemctl is-active pacemaker');
    await assertRecovered(t, hosts, database, [victim]);
    await assertStartsResource(t, hosts, victim);
  };

export const failoverStages = (database: Database): Record<string, Stage> => ({
  'the health check finds no error': assertHealthy,
  'the active host crashes': failover(database, 'crash'),
  'the active host is cut off': failover(database, 'cut'),
  'the active host crashes, and boots as soon as it is fenced': failoverWithQuickBoot(database),
});
