/** The procedures of docs/recipes/postgresql.md for backups, a major upgrade and reading, on three fresh hosts. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { cachedDirectory } from '../harness/debian/cache.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual, runBlock } from '../harness/debian/manual.js';
import { DATABASE_ADDRESS } from '../harness/debian/mariadb.js';
import { assertHealthy } from '../harness/debian/outages.js';
import {
  assertNoLostRows,
  PAGE,
  POSTGRESQL_PACKAGES,
  postgresqlWriter,
  psql,
  query,
  setUpPostgresql,
  waitForReplication,
} from '../harness/debian/postgresql.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const READ_ADDRESS = '192.168.1.101';
const OLD_PROGRAMS = '/usr/lib/postgresql/15';

/**
 * Debian 13 has only PostgreSQL 17, so this build stands in for the package of 15. The other way round, the new server
 * could be an older release than the old one, and reject its dump.
 */
const FETCH = `micromamba create --yes --quiet --prefix "$PWD/15" --relocate-prefix ${OLD_PROGRAMS} --always-copy \\
  --override-channels --channel conda-forge postgresql=15`;

const fetchOldVersion = (): string => join(cachedDirectory('postgresql-15', FETCH), '15');

async function installOldVersion(hosts: DebianHosts): Promise<void> {
  execFileSync('cp', ['-a', fetchOldVersion(), '/run/shared-volume']);
  const install = `pg_dropcluster --stop 17 main; cp -a /mnt/shared/15 ${OLD_PROGRAMS}; pg_createcluster 15 main`;
  await hosts.each((host) => hosts.run(host, install));
}

const writer = postgresqlWriter();
const HEALTH = 'crm cluster health --cib-only';

async function nameTrueData(hosts: DebianHosts): Promise<void> {
  const [show, ...rest] = blocksOf(PAGE, 'Name the true data');
  const command = /accept a loss: (.*)/;
  const reason = await hosts.until('node1', show.script, command);
  await hosts.run('node1', command.exec(reason)?.[1] as string);
  for (const block of rest) await runBlock(hosts, block);
  await waitForReplication(hosts);
}

async function switchTo(t: Test, hosts: DebianHosts, node: string): Promise<void> {
  const actions = await hosts.run('node1', `crm --follow resource move pgsql ${node}; crm resource clear pgsql`);
  t.same(actions.match(/(?<=promote +pgsqld on )\w+/g), [node], 'the old primary is not promoted again', { actions });
  t.equal(await waitForReplication(hosts), node);
}

/** Waits until the archive has all that the primary has written. */
async function awaitArchive(hosts: DebianHosts, primary: string, version: number): Promise<void> {
  const segment = await hosts.run(primary, psql('SELECT pg_walfile_name(pg_switch_wal())'));
  await hosts.until(primary, `test -e /mnt/backup/wal-${version}/${segment.trim()}`);
}

const STAGES: Record<string, Stage> = {
  async 'an address for reading is on a standby, or else on the primary'(t, hosts) {
    await installOldVersion(hosts);
    await setUpPostgresql(hosts);
    await followManual(hosts, PAGE, 'Read from a standby');
    await hosts.until('node1', 'crm_mon -1', /vip-read.*Started node[23]/);
    t.equal(await query(READ_ADDRESS, 'SELECT pg_is_in_recovery()'), 'true');
    await hosts.run('node1', 'crm -w node standby node2');
    const [plan, patch] = await Promise.all(
      ['--dry-run node standby node3', 'cluster patch --dry-run true'].map((words) =>
        hosts.attempt('node1', `crm ${words}`),
      ),
    );
    t.match(plan?.output, 'commits of pgsqld will wait: without node3');
    t.match(patch, { status: 1, output: /commits of pgsqld would wait/ });
    await hosts.run('node1', 'crm -w node standby node3');
    await hosts.until('node1', 'crm_mon -1', /vip-read.*Started node1/);
    await hosts.run('node1', 'crm node online node2 node3');
    await waitForReplication(hosts);
  },

  async 'the WAL is archived'(t, hosts) {
    await hosts.run('node1', 'install -d -o postgres -g postgres /mnt/shared/backup');
    await hosts.each((host) => hosts.run(host, 'ln -s /mnt/shared/backup /mnt/backup'));
    await followManual(hosts, PAGE, 'Archive the WAL');
    t.equal(await waitForReplication(hosts), 'node1');
    await writer.start();
    await writer.served();
    await awaitArchive(hosts, 'node1', 15);
  },

  async 'health names different settings, a pending restart and logical slots'(t, hosts) {
    const alter = (change: string): string => `${psql(`ALTER SYSTEM ${change}`)}; ${psql('SELECT pg_reload_conf()')}`;
    await hosts.run('node2', alter("SET work_mem = '9MB'"));
    await hosts.until('node1', HEALTH, /node2: .*settings differ from the primary's: work_mem \[/);
    await hosts.run('node2', alter('RESET work_mem'));
    await hosts.each((host) =>
      hosts.run(host, "echo 'wal_level = logical' | tee -a /etc/postgresql/*/main/postgresql.conf"),
    );
    await hosts.each((host) => hosts.run(host, psql('SELECT pg_reload_conf()')));
    await hosts.until('node1', HEALTH, /(?:settings await a restart: wal_level \[.*){3}/s);
    await hosts.run('node1', 'crm resource restart pgsql');
    await waitForReplication(hosts);
    await hosts.run('node1', psql("SELECT pg_create_logical_replication_slot('audit', 'pgoutput')"));
    await hosts.until('node1', HEALTH, /loses the logical replication slots audit/);
    for (const words of ['--dry-run resource move pgsql node2', 'cluster patch --dry-run true'])
      t.match((await hosts.attempt('node1', `crm ${words}`)).output, 'loses the logical replication slots audit');
  },

  async 'a switchover leaves no gap in an archive that was failing'(t, hosts) {
    await hosts.run('node1', `rm /mnt/backup; ${psql('SELECT pg_switch_wal()')}`);
    await hosts.until('node1', HEALTH, /node1: .*archiv/);
    await switchTo(t, hosts, 'node2');
    await hosts.until('node1', HEALTH, /node1: .*archiv.*unused logical slots retain WAL: audit/);
    await hosts.run(
      'node1',
      `ln -s /mnt/shared/backup /mnt/backup; ${psql("SELECT pg_drop_replication_slot('audit')")}`,
    );
    await hosts.until('node1', `! ${HEALTH} | grep 'pgsql reports:'`);
    await assertNoLostRows(t, writer);
  },

  async 'the second attempt at a restore brings a dropped table back, across that switchover'(t, hosts) {
    const tooEarly = (await hosts.run('node2', psql('SELECT now()'))).trim();
    await query(DATABASE_ADDRESS, "CREATE TABLE orders AS SELECT 'kept'");
    const expected = [...writer.acknowledged];
    const target = (await hosts.run('node2', psql('SELECT now()'))).trim();
    writer.stop();
    await query(DATABASE_ADDRESS, 'DROP TABLE orders');
    await awaitArchive(hosts, 'node2', 15);
    const [attempt, ...rest] = blocksOf(PAGE, 'Restore to a point in time');
    await runBlock(hosts, { ...attempt, script: attempt.script.replace(/^TARGET=.*/, `TARGET='${tooEarly}'`) });
    t.match(await hosts.run('node1', psql("SELECT to_regclass('orders') IS NULL")), /^t$/m);
    const discard = `pg_ctlcluster 15 main stop; cd /var/lib/postgresql/15; rm -r main; TARGET='${target}'\n`;
    await runBlock(hosts, { ...attempt, script: attempt.script.replace(/^.*?^(?=cp )/ms, discard) });
    for (const block of rest) await runBlock(hosts, block);
    await nameTrueData(hosts);
    for (const address of [DATABASE_ADDRESS, READ_ADDRESS]) {
      t.equal(await query(address, 'TABLE orders'), 'kept');
      const stored = new Set((await query(address, 'SELECT id FROM writes')).split('\n').map(Number));
      t.same(
        expected.filter((id) => !stored.has(id)),
        [],
        `${address} has the ${expected.length} rows before that time`,
      );
    }
    await switchTo(t, hosts, 'node3');
    await awaitArchive(hosts, 'node3', 15);
    await switchTo(t, hosts, 'node1');
  },

  async 'an upgrade from 15 to 17'(t, hosts) {
    const before = await query(DATABASE_ADDRESS, 'SELECT count(*) FROM writes');
    await hosts.each((host) => hosts.run(host, 'pg_createcluster 17 main'));
    await followManual(hosts, PAGE, 'Upgrade to a new major version');
    await nameTrueData(hosts);
    for (const host of hosts.names) t.match(await hosts.run(host, psql('SHOW server_version')), /^17\./m);
    await hosts.each((host) => hosts.run(host, 'pg_dropcluster 15 main'));
    await query(DATABASE_ADDRESS, "INSERT INTO orders VALUES ('new')");
    await awaitArchive(hosts, 'node1', 17);
    await hosts.crash('node1');
    await hosts.until('node2', 'crm_mon -1', /vip\s.*Started node[23]/);
    await hosts.until('node1', 'pg_isready -h localhost');
    await waitForReplication(hosts);
    t.equal(await query(DATABASE_ADDRESS, 'TABLE orders'), 'kept\nnew');
    t.equal(await query(DATABASE_ADDRESS, 'SELECT count(*) FROM writes'), before);
  },

  'the health check finds no error': assertHealthy,
};

process.env['DEBIAN_RELEASE'] = 'trixie';
if (withDebianHosts(POSTGRESQL_PACKAGES, fetchOldVersion, ['micromamba']))
  t.test('a year with PostgreSQL', (t) => {
    t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: POSTGRESQL_PACKAGES }, STAGES);
  });
