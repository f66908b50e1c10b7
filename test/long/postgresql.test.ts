/** The commands of docs/recipes/postgresql.md, on three fresh hosts. faults.test.ts has the faults of the primary. */
import t from 'tap';
import { resetFencingCounts } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual, runBlock } from '../harness/debian/manual.js';
import { activeHost, assertHealthy, assertStartsResource } from '../harness/debian/outages.js';
import {
  assertNoLostRows,
  PAGE,
  POSTGRESQL_PACKAGES,
  POSTMASTER,
  postgresqlWriter,
  psql,
  setUpCluster,
  setUpPostgresql,
  waitForReplication,
} from '../harness/debian/postgresql.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { findingsIn } from '../harness/health.js';

const writer = postgresqlWriter();

const STAGES: Record<string, Stage> = {
  async 'the recipe starts a primary and two standbys'(t, hosts) {
    await setUpPostgresql(hosts);
    t.equal(await activeHost(hosts), 'node1');
    const description = await followManual(hosts, PAGE, 'Check the replication');
    t.match(description, /Replicas: +node1 primary\n +node2 streaming, lag under \d+ MiB\n +node3 streaming/);
    t.comment(await hosts.run('node1', psql('SELECT version()')));
    await writer.start();
    await assertNoLostRows(t, writer);
  },

  async 'a switchover'(t, hosts) {
    await followManual(hosts, PAGE, 'Switch over and patch');
    t.equal(await waitForReplication(hosts), 'node2');
    await assertNoLostRows(t, writer);
    t.notMatch(await hosts.run('node1', 'crm_mon -1'), 'Failed');
  },

  async 'all nodes lose power'(t, hosts) {
    // This standby misses the last commits.
    await hosts.run('node1', "pkill -STOP -f '^postgres:.* walreceiver'");
    await writer.served();
    await hosts.each((host) => hosts.crash(host));
    await hosts.each((host) => hosts.boot(host));
    await assertNoLostRows(t, writer);
    t.not(await waitForReplication(hosts), 'node1');
    t.same(hosts.fenced.splice(0), []);
  },

  async 'a standby whose WAL is gone, and one that the operator names, are copied again'(t, hosts) {
    const primary = await activeHost(hosts);
    const databases = () => hosts.run('node1', 'ls -d /var/lib/postgresql/*/main.metronome/data-* | wc -l || true');
    const copies = `grep -c 'metronome: copy$' /var/log/postgresql/*.log`;
    const before = await databases();
    await hosts.run(primary, 'crm -w node standby node1');
    const keep = (size: string) =>
      ['wal_keep_size', 'max_slot_wal_keep_size'].map((name) => psql(`ALTER SYSTEM SET ${name} = ${size}`)).join('; ');
    const fill = `${psql("SELECT pg_logical_emit_message(true, 'test', ''), pg_switch_wal()")}; ${psql('CHECKPOINT')}`;
    const reload = psql('SELECT pg_reload_conf()');
    await hosts.run(primary, `${keep("'32MB'")}; ${reload}; for n in 1 2 3 4 5 6; do ${fill}; done`);
    await hosts.run(primary, `${keep('DEFAULT')}; ${reload}; crm node online node1`);
    await hosts.until('node1', copies, /^1$/m);
    await waitForReplication(hosts);
    t.equal(await databases(), before, 'data that the primary has is not kept');
    await hosts.run(primary, 'crm node status-attr node1 set pgsqld-copy-again 1');
    await hosts.until('node1', copies, /^2$/m);
    t.equal(await waitForReplication(hosts), primary);
    await assertNoLostRows(t, writer);
  },

  async 'the end of maintenance mode interrupts no server'(t, hosts) {
    const primary = await activeHost(hosts);
    const servers = () => hosts.each((host) => hosts.run(host, POSTMASTER));
    const before = await servers();
    await hosts.run('node1', 'crm -w maintenance on; crm -w maintenance off');
    await hosts.run('node1', `crm -w node maintenance ${primary}; crm -w node ready ${primary}`);
    await waitForReplication(hosts);
    t.same([await activeHost(hosts), await servers()], [primary, before]);
  },

  async 'in maintenance mode, the servers outlast the cluster, and a stopped one stays so'(t, hosts) {
    const primary = await activeHost(hosts);
    const before = await hosts.run(primary, POSTMASTER);
    await hosts.run('node1', 'crm -w configure property maintenance-mode=true');
    await hosts.each((host) => hosts.run(host, 'systemctl stop pacemaker'));
    await writer.served();
    await hosts.each((host) => hosts.run(host, 'systemctl start pacemaker'));
    await waitForReplication(hosts);
    await hosts.run('node1', `kill -INT $(${POSTMASTER})`);
    await hosts.until('node1', 'crm describe pgsql', /node1 failed: the server has exited/);
    await writer.served();
    t.not((await hosts.attempt('node1', 'pg_isready')).status, 0);
    await hosts.run('node1', 'crm -w configure property maintenance-mode=false');
    await waitForReplication(hosts);
    t.equal(await hosts.run(primary, POSTMASTER), before);
    await hosts.run('node1', 'crm resource cleanup pgsql');
  },

  async 'a standby crashes'(t, hosts) {
    const primary = await activeHost(hosts);
    const victim = hosts.names.findLast((host) => host !== primary) as string;
    await resetFencingCounts(hosts);
    await hosts.crash(victim);
    await assertNoLostRows(t, writer);
    await hosts.until(victim, 'pg_isready');
    t.equal(await waitForReplication(hosts), primary);
    await assertStartsResource(t, hosts, primary);
    t.same(hosts.fenced.splice(0), [`reboot ${victim}`]);
  },

  async 'a crashed standby returns in standby mode'(t, hosts) {
    const primary = await activeHost(hosts);
    const victim = hosts.names.findLast((host) => host !== primary) as string;
    await resetFencingCounts(hosts);
    hosts.bootsAfterFencing = false;
    await hosts.crash(victim);
    await hosts.until(primary, 'crm_mon -1', new RegExp(`OFFLINE: \\[ ${victim} \\]`));
    await hosts.run(primary, `crm_attribute --node ${victim} --name standby --update on`);
    await hosts.boot(victim);
    await hosts.until(primary, 'crm_mon -1', new RegExp(`Node ${victim}: standby`));
    await assertStartsResource(t, hosts, primary);
    t.same(hosts.fenced.splice(0), [`reboot ${victim}`], 'it is fenced only once');
    await hosts.run(primary, `crm_attribute --node ${victim} --name standby --delete`);
    t.equal(await waitForReplication(hosts), primary);
    await assertNoLostRows(t, writer);
  },

  'the health check finds no error': assertHealthy,

  async 'the drill raises no false alarm'(t, hosts) {
    const primary = await activeHost(hosts);
    const standby = hosts.names.findLast((host) => host !== primary) as string;
    // The drill skips a resource where it runs.
    await hosts.run('node1', `crm -w node standby ${standby}`);
    const findings = findingsIn(await hosts.run('node1', 'crm -o json cluster health --drill || true'));
    const drilled = findings.filter(({ code }) => code?.startsWith('drill'));
    t.same(
      drilled.map(({ code, resource }) => `${resource} ${code}`).sort(),
      ['pgsqld drill-passed', 'vip drill-passed', 'vip drill-passed'],
      'validate-all passes wherever a resource does not run',
      { drilled },
    );
    t.same(
      findings.filter(({ state }) => state === 'error'),
      [],
    );
    await hosts.run('node1', `crm_attribute --node ${standby} --name standby --delete`);
  },
};

const pairWriter = postgresqlWriter();

const TWO_DATA_NODES: Record<string, Stage> = {
  async 'the third node only votes'(t, hosts) {
    await setUpCluster(hosts);
    await hosts.run('node3', "systemctl stop 'postgresql@*'; rm -r /etc/postgresql /usr/lib/postgresql");
    await runBlock(hosts, { ...blocksOf(PAGE, 'Set it up')[0], hosts: ['node1', 'node2'] });
    const configuration = blocksOf(PAGE, 'Set it up')[1]?.script ?? '';
    await hosts.run('node1', configuration.replace('commit', 'location no-data pgsql -inf: node3\ncommit'));
    for (const block of blocksOf(PAGE, 'Admit clients')) await runBlock(hosts, block);
    await pairWriter.start();
    await assertNoLostRows(t, pairWriter);
    await hosts.until('node1', 'crm_mon -1A', /master-pgsqld\s+: 1000/);
  },

  async 'the standby takes over, and commits wait unless the operator lifts that'(t, hosts) {
    hosts.bootsAfterFencing = false;
    await hosts.crash('node1');
    await hosts.until('node2', 'crm describe pgsql', /node2 primary: commits wait for a standby/);
    await hosts.until('node2', 'crm_mon -1', /vip.*Started node2/);
    await pairWriter.refused();
    const before = await hosts.run('node2', POSTMASTER);
    await hosts.run('node2', 'crm resource param pgsqld set wait_for_standby false');
    await assertNoLostRows(t, pairWriter);
    await hosts.run('node2', 'crm -w resource param pgsqld delete wait_for_standby');
    await hosts.boot('node1');
    await hosts.until('node2', 'crm describe pgsql', /node1 streaming/);
    await assertNoLostRows(t, pairWriter);
    t.equal(await hosts.run('node2', POSTMASTER), before);
  },
};

if (withDebianHosts(POSTGRESQL_PACKAGES)) {
  t.test('PostgreSQL on three nodes', (t) => {
    t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: POSTGRESQL_PACKAGES }, STAGES);
  });
  t.test('PostgreSQL on two data nodes', (t) => {
    t.teardown(() => pairWriter.stop());
    return runStages(t, { count: 3, packages: POSTGRESQL_PACKAGES }, TWO_DATA_NODES);
  });
}
