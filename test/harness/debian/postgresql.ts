/** The cluster of docs/recipes/postgresql.md, with a client that writes. */
import pg from 'pg';
import type { Test } from 'tap';
import { formCluster, installPackage, waitForNodes } from './cluster.js';
import type { DebianHosts } from './hosts.js';
import { blocksOf, followManual } from './manual.js';
import { DatabaseWriter } from './mariadb.js';
import { activeHost, disableThrottling } from './outages.js';

export const PAGE = 'recipes/postgresql';
/** PAF depends on a cluster stack, so the image has Pacemaker until our package replaces it. */
export const POSTGRESQL_PACKAGES = ['pacemaker-cli-utils', 'postgresql', 'resource-agents-paf'];
const QUERY_TIMEOUT_MS = 5000;

async function query(host: string, sql: string): Promise<string> {
  const limits = { connectionTimeoutMillis: QUERY_TIMEOUT_MS, query_timeout: QUERY_TIMEOUT_MS };
  const client = new pg.Client({ host, user: 'app', password: 'CHANGE-ME', database: 'app', ssl: false, ...limits });
  client.on('error', () => {});
  try {
    await client.connect();
    return (await client.query({ text: sql, rowMode: 'array' })).rows.map(([first]) => first).join('\n');
  } finally {
    client.connection.stream.destroy();
  }
}

export const postgresqlWriter = (paddingBytes = 0): DatabaseWriter =>
  new DatabaseWriter({ query, selectIds: 'SELECT id FROM writes' }, paddingBytes);

export const psql = (sql: string): string => `cd /; runuser -u postgres -- psql -XAtc "${sql}"`;

/**
 * Waits until the cluster is idle, both standbys stream, and PAF has scored them.
 * @returns the primary's host
 */
export async function waitForReplication(hosts: DebianHosts): Promise<string> {
  await waitForNodes(hosts);
  const scores = blocksOf(PAGE, 'Check the replication')[0].script;
  await hosts.until('node1', `crm_resource --wait; ${scores}`, /vip.*Started(?:.*master-pgsqld\s+: \d{3}){3}/s);
  const primary = await activeHost(hosts);
  await hosts.until(primary, psql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'"), /^2$/m);
  return primary;
}

export async function setUpPostgresql(hosts: DebianHosts): Promise<void> {
  await hosts.each((host) => hosts.run(host, 'systemctl stop pacemaker; rm -f /var/lib/pacemaker/cib/*'));
  await installPackage(hosts);
  await formCluster(hosts);
  await disableThrottling(hosts);
  const headings = [
    'Prepare the nodes',
    'Keep a crashed primary out of the cluster',
    'Create the database and copy it',
    'Let PAF notice a dead server',
  ];
  for (const heading of [...headings, 'Create the resources']) await followManual(hosts, PAGE, heading);
  await waitForReplication(hosts);
  await followManual(hosts, PAGE, 'Let PAF compare restarted standbys');
}

export async function assertNoLostRows(t: Test, writer: DatabaseWriter): Promise<void> {
  t.same(await writer.lostWrites(), [], `none of ${writer.acknowledged.length} acknowledged rows is lost`);
}
