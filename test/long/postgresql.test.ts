/** The commands of docs/recipes/postgresql.md, on three fresh hosts. faults.test.ts has the faults of the primary. */
import t from 'tap';
import { resetFencingCounts } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual } from '../harness/debian/manual.js';
import { activeHost, assertHealthy, assertStartsResource } from '../harness/debian/outages.js';
import {
  assertNoLostRows,
  PAGE,
  POSTGRESQL_PACKAGES,
  postgresqlWriter,
  psql,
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
    await hosts.run('node1', psql("DO 'BEGIN RAISE LOG ''after the start''; END'"));
    await hosts.until('node1', 'journalctl -t postgres', /LOG: +after the start/);
    await writer.start();
    await assertNoLostRows(t, writer);
  },

  async 'a switchover'(t, hosts) {
    await followManual(hosts, PAGE, 'Switch over');
    t.equal(await waitForReplication(hosts), 'node2');
    await assertNoLostRows(t, writer);
    t.notMatch(await hosts.run('node1', 'crm_mon -1'), 'Failed');
  },

  async 'all nodes lose power'(t, hosts) {
    const former = await activeHost(hosts);
    // The standby that would be promoted by its score misses the last commits.
    const [, favoured = ''] =
      /Node: (\w+):\s+\* master-pgsqld\s+: 1000\b/.exec(await hosts.run(former, 'crm_mon -1A')) ?? [];
    await hosts.run(favoured, "pkill -STOP -f '^postgres:.* walreceiver'");
    await writer.served();
    await hosts.each((host) => hosts.crash(host));
    await hosts.each((host) => hosts.boot(host));
    await assertNoLostRows(t, writer);
    t.same(hosts.fenced.splice(0), [`reboot ${former}`], 'the standbys fence the absent primary');
    await hosts.until(former, 'journalctl -b -u pacemaker', /PostgreSQL was not shut down cleanly/);
    await hosts.run(former, blocksOf(PAGE, 'Recover a crashed primary')[0].script);
    t.not(await waitForReplication(hosts), former);
    await assertNoLostRows(t, writer);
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

if (withDebianHosts(POSTGRESQL_PACKAGES)) {
  t.test('PostgreSQL with PAF', (t) => {
    t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: POSTGRESQL_PACKAGES }, STAGES);
  });
}
