/** The cluster of docs/recipes/postgresql.md, with a client that writes. */
import pg from 'pg';
import type { Test } from 'tap';
import { formCluster, installPackage, waitForNodes } from './cluster.js';
import type { DebianHosts } from './hosts.js';
import { blocksOf, runBlock } from './manual.js';
import { DatabaseWriter } from './mariadb.js';
import { activeHost, disableThrottling } from './outages.js';

export const PAGE = 'recipes/postgresql';
export const POSTGRESQL_PACKAGES = ['postgresql'];
export const POSTMASTER = 'head -n 1 /var/lib/postgresql/*/main/postmaster.pid';
/** Short, so that a write tries the address again soon after it has moved. */
const WRITE_CONNECT_TIMEOUT_MS = 1000;
const QUERY_TIMEOUT_MS = 5000;

export async function query(host: string, sql: string): Promise<string> {
  const connectionTimeoutMillis = sql.startsWith('INSERT') ? WRITE_CONNECT_TIMEOUT_MS : QUERY_TIMEOUT_MS;
  const limits = { connectionTimeoutMillis, query_timeout: QUERY_TIMEOUT_MS };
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
 * Waits until the cluster is idle, all standbys stream, and could be promoted.
 * @returns the primary's host
 */
export async function waitForReplication(hosts: DebianHosts): Promise<string> {
  await waitForNodes(hosts);
  const { length } = hosts.names;
  const scores = new RegExp(`vip\\s[^\\n]*Started(?:.*master-pgsqld\\s+: \\d{3}){${length}}`, 's');
  await hosts.until('node1', 'crm_resource --wait; crm_mon -1A', scores);
  const primary = await activeHost(hosts);
  await hosts.until(
    primary,
    psql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'"),
    new RegExp(`^${length - 1}$`, 'm'),
  );
  return primary;
}

/** @param file a package of metronome, by default this tree's */
export async function setUpCluster(hosts: DebianHosts, file?: string): Promise<void> {
  await installPackage(hosts, file);
  await formCluster(hosts);
  await disableThrottling(hosts);
}

export async function setUpPostgresql(hosts: DebianHosts, file?: string): Promise<void> {
  await setUpCluster(hosts, file);
  for (const heading of ['Set it up', 'Admit clients'])
    for (const block of blocksOf(PAGE, heading)) {
      const [command = '', rule] = (file && /^crm .* pg_hba (.*)$/m.exec(block.script)) || [];
      // The previous release lacks that parameter.
      const append = `echo ${rule} | tee -a /etc/postgresql/*/main/pg_hba.conf; ${psql('SELECT pg_reload_conf()')} || true`;
      if (rule) await hosts.each((host) => hosts.run(host, append));
      await runBlock(hosts, { ...block, script: block.script.replace(command, '') });
    }
  await waitForReplication(hosts);
}

export async function assertNoLostRows(t: Test, writer: DatabaseWriter): Promise<void> {
  t.same(await writer.lostWrites(), [], `none of ${writer.acknowledged.length} acknowledged rows is lost`);
}
