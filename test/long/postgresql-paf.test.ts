/** PAF works as any agent does, and the recipe's switch from it copies nothing. */
import t from 'tap';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual, runBlock } from '../harness/debian/manual.js';
import {
  assertNoLostRows,
  PAGE,
  POSTGRESQL_PACKAGES,
  postgresqlWriter,
  psql,
  setUpCluster,
  waitForReplication,
} from '../harness/debian/postgresql.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

/** PAF depends on a cluster stack, so the image has Pacemaker until our package replaces it. */
const PACKAGES = [...POSTGRESQL_PACKAGES, 'pacemaker-cli-utils', 'resource-agents-paf'];
const RUNS = 20;

const IN_CONFIGURATION = 'v=$(ls /etc/postgresql); cd /etc/postgresql/$v/main';
const PREPARE = `${IN_CONFIGURATION}
cat > conf.d/cluster.conf <<END
listen_addresses = '*'
wal_keep_size = 1GB
synchronous_standby_names = 'ANY 1 (node1, node2, node3)'
primary_conninfo = 'host=192.168.1.100 user=postgres application_name=$(hostname)'
END
printf 'host replication all %s\\n' '192.168.1.100/32 reject' "$(hostname) reject" '192.168.1.0/24 trust' >> pg_hba.conf`;
const COPY = `${IN_CONFIGURATION}; rm -r /var/lib/postgresql/$v/main
runuser -u postgres -- pg_basebackup -h node1 -c fast -D /var/lib/postgresql/$v/main`;
const CONFIGURE = `${IN_CONFIGURATION}; pg_ctlcluster $v main stop
crm configure <<END
primitive pgsqld ocf:heartbeat:pgsqlms \\
  params bindir=/usr/lib/postgresql/$v/bin pgdata=$PWD datadir=/var/lib/postgresql/$v/main pghost=/var/run/postgresql \\
  op start timeout=60s op stop timeout=60s op promote timeout=60s op demote timeout=120s op notify timeout=60s \\
  op monitor role=Promoted interval=5s timeout=60s op monitor role=Unpromoted interval=6s timeout=60s
clone pgsql pgsqld meta promotable=true notify=true
primitive vip IPaddr2 params ip=192.168.1.100 cidr_netmask=24 op monitor interval=10s
colocation vip-with-primary inf: vip pgsql:Promoted
order promote-then-vip Mandatory: pgsql:promote vip:start symmetrical=false
order demote-then-vip Mandatory: pgsql:demote vip:stop symmetrical=false
commit
END`;

const writer = postgresqlWriter();

/** Runs the primary's recurring monitor as the executor does. */
async function monitorCost(hosts: DebianHosts, primary: string, agent: string, parameters: string): Promise<string> {
  const script = `${IN_CONFIGURATION}
    export OCF_RA_VERSION_MAJOR=1 OCF_RA_VERSION_MINOR=1 OCF_ROOT=/usr/lib/ocf
    export OCF_RESOURCE_INSTANCE=pgsqld OCF_RESKEY_CRM_meta_interval=5000 ${parameters}
    TIMEFORMAT='%U s user, %S s system'
    time for n in $(seq ${RUNS}); do /usr/lib/ocf/resource.d/${agent} monitor 2> /dev/null || [ $? = 8 ]; done`;
  return `${RUNS} monitors of ${agent}: ${await hosts.run(primary, script)}`;
}

/** On the primary, during 300 writes. */
async function keeperCost(hosts: DebianHosts): Promise<string> {
  const keeper = '/proc/$(pgrep -u postgres metronome)';
  const ticks = async () => Number(await hosts.run('node1', `awk '{ print $14 + $15 }' ${keeper}/stat`));
  const before = await ticks();
  const start = performance.now();
  for (let tens = 0; tens < 30; tens++) await writer.served();
  const seconds = Math.round((performance.now() - start) / 1000);
  const memory = await hosts.run('node1', `grep -E '^(Rss|Private_Dirty):' ${keeper}/smaps_rollup | xargs`);
  return `the keeper: ${((await ticks()) - before) * 10} ms of CPU time in ${seconds} s; ${memory}`;
}

const STAGES: Record<string, Stage> = {
  async 'PAF starts a primary and two standbys'(t, hosts) {
    await hosts.each((host) => hosts.run(host, 'systemctl stop pacemaker; rm -f /var/lib/pacemaker/cib/*'));
    await setUpCluster(hosts);
    await runBlock(hosts, blocksOf(PAGE, 'Set it up')[0]);
    await hosts.each((host) => hosts.run(host, PREPARE));
    await hosts.run('node1', `${IN_CONFIGURATION}; pg_ctlcluster $v main start`);
    await runBlock(hosts, { hosts: ['node2', 'node3'], script: COPY });
    await hosts.run('node1', CONFIGURE);
    t.equal(await waitForReplication(hosts), 'node1');
    await followManual(hosts, PAGE, 'Admit clients');
    await writer.start();
    await assertNoLostRows(t, writer);
  },

  async 'PAF switches over and back'(t, hosts) {
    for (const node of ['node2', 'node1']) {
      await hosts.run('node1', `crm -w resource move pgsql ${node}; crm resource clear pgsql`);
      t.equal(await waitForReplication(hosts), node);
      await assertNoLostRows(t, writer);
    }
    const paths =
      'bindir=/usr/lib/postgresql/$v/bin pgdata=$PWD datadir=/var/lib/postgresql/$v/main pghost=/run/postgresql';
    const clone = 'crm_feature_set=3.20.1 CRM_meta_notify=true CRM_meta_master_max=1 CRM_meta_timeout=60000';
    const parameters = `${paths} ${clone}`.replaceAll(/(\w+)=/g, 'OCF_RESKEY_$1=');
    t.comment(await monitorCost(hosts, 'node1', 'heartbeat/pgsqlms', parameters));
  },

  async 'the switch to our agent copies nothing'(t, hosts) {
    for (const heading of ['Switch from PAF', 'Set it up']) await followManual(hosts, PAGE, heading);
    t.equal(await waitForReplication(hosts), 'node1');
    await assertNoLostRows(t, writer);
    t.notMatch(
      String(await hosts.each((host) => hosts.run(host, 'cat /var/log/postgresql/*.log'))),
      'metronome: copy\n',
    );
    t.match(await hosts.run('node1', psql('SELECT DISTINCT usename FROM pg_stat_replication')), /^metronome_\w+\n$/);
    const parameters = 'OCF_RESKEY_password=CHANGE-ME OCF_RESKEY_initial_primary=node1';
    t.comment(await monitorCost(hosts, 'node1', 'metronome/PostgreSQL', parameters));
    t.comment(await keeperCost(hosts));
    t.same(hosts.fenced, []);
  },
};

if (withDebianHosts(PACKAGES)) {
  t.test('PostgreSQL with PAF', (t) => {
    t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: PACKAGES }, STAGES);
  });
}
