/** `crm test --live` on three hosts with the PostgreSQL recipe, while a client writes. */
import t, { type Test } from 'tap';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf } from '../harness/debian/manual.js';
import { activeHost, assertStartsResource } from '../harness/debian/outages.js';
import {
  assertNoLostRows,
  PAGE,
  POSTGRESQL_PACKAGES,
  postgresqlWriter,
  setUpPostgresql,
  waitForReplication,
} from '../harness/debian/postgresql.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { readPage } from '../harness/examples.js';

const PACKAGES = [...POSTGRESQL_PACKAGES, 'iptables'];
const writer = postgresqlWriter();

interface Drill {
  readonly status: number;
  readonly output: string;
  readonly report: string;
  /** The old primary's host. */
  readonly victim: string;
  /** The host on which the command ran. */
  readonly driver: string;
}

async function proveFailover(t: Test, hosts: DebianHosts): Promise<Drill> {
  const victim = await waitForReplication(hosts);
  const driver = hosts.names.findLast((host) => host !== victim) as string;
  const [{ script }] = blocksOf(PAGE, 'Prove the failover');
  const { status, output } = await hosts.attempt(driver, `${script.trimEnd()} --cluster hacluster`);
  t.comment(output);
  const report = await hosts.run(driver, 'cat primary.html; rm primary.html');
  t.notMatch(report, 'CHANGE-ME', 'the report has no password');
  return { status, output, report, victim, driver };
}

async function assertRecovers(
  t: Test,
  hosts: DebianHosts,
  { victim, driver }: Pick<Drill, 'victim' | 'driver'>,
  action = 'off',
): Promise<void> {
  await assertNoLostRows(t, writer);
  t.not(await activeHost(hosts), victim);
  await assertStartsResource(t, hosts, driver);
  await waitForReplication(hosts);
  await assertNoLostRows(t, writer);
  t.same(hosts.fenced.splice(0), [`${action} ${victim}`], 'only the primary was fenced, and only once');
}

const STAGES: Record<string, Stage> = {
  async 'the recipe starts'(t, hosts) {
    await setUpPostgresql(hosts);
    await writer.start();
    await assertNoLostRows(t, writer);
  },

  async 'the drill passes for a primary that is cut off'(t, hosts) {
    const victim = await waitForReplication(hosts);
    const driver = hosts.names.findLast((host) => host !== victim) as string;
    const scenarios = readPage('docs/recipes/postgresql.test').split('\n\n');
    await hosts.write(driver, 'split.test', scenarios.filter((each) => each.includes('split')).join('\n'));
    const run = await hosts.attempt(driver, 'crm test --live --allow-split split.test --cluster hacluster');
    t.comment(run.output);
    t.match(run, { status: 0, output: /^PASS a standby takes over.*split node of pgsql:Promoted:\n.* down /ms });
    t.notMatch(run.output, 'NEEDS AN OPERATOR');
    t.notMatch(await hosts.run(victim, 'iptables -S'), 'DROP');
    await assertRecovers(t, hosts, { victim, driver }, 'reboot');
  },

  async 'Ctrl-C heals a split whose fencing hangs, and the deadline does after a kill'(t, hosts) {
    const primary = await waitForReplication(hosts);
    const standby = hosts.names.find((host) => host !== primary) as string;
    await hosts.write(primary, 'split.test', `scenario s\nsplit ${standby}\nexpect that node fenced\n`);
    await hosts.run(primary, 'crm -w configure property fencing-timeout=15s');
    for (const signal of ['INT', 'KILL']) {
      let allowFencing = (): void => {};
      hosts.fencingAllowed = new Promise((resolve) => (allowFencing = resolve));
      const command = 'echo $$ > pid; exec crm test --live --allow-split split.test --cluster hacluster';
      const running = hosts.attempt(primary, command);
      await hosts.until(primary, 'crm_mon -1', /UNCLEAN/);
      await hosts.run(primary, `kill -${signal} $(cat pid)`);
      t.comment((await running).output);
      t.equal((await hosts.run(standby, 'iptables -S')).includes('DROP'), signal === 'KILL');
      await hosts.until(standby, '! iptables -S metronome-split');
      allowFencing();
      await waitForReplication(hosts);
    }
    await hosts.run(primary, 'crm configure property fencing-timeout=60s');
    t.same(new Set(hosts.fenced.splice(0)), new Set([`reboot ${standby}`]));
    await assertNoLostRows(t, writer);
  },

  async 'crash_test waits for the recovery from a killed pacemakerd'(t, hosts) {
    await waitForReplication(hosts);
    const run = await hosts.attempt('node3', 'crm cluster crash_test --force --kill-pacemakerd');
    t.match(run, { status: 0, output: /is restarted.*all services that ran before are running/s });
  },

  async 'the drill passes for the loss of a standby and a stopped primary, and leaves no failure'(t, hosts) {
    const primary = await waitForReplication(hosts);
    const standby = hosts.names.find((host) => host !== primary);
    const file = [`fail ${standby}`, 'fail monitor of pgsql:Promoted']
      .map((event) => `scenario s\n${event}\nexpect vip started with pgsql:Promoted\n`)
      .join('');
    const run = await hosts.attempt(
      primary,
      `printf '${file}' > more.test; crm test --live more.test --cluster hacluster`,
    );
    t.match(run, { status: 0, output: '2 passed' });
    t.notMatch(await hosts.run(primary, 'crm_mon -1'), 'Failed Resource Actions');
    t.same(hosts.fenced.splice(0), [`off ${standby}`]);
    await assertNoLostRows(t, writer);
  },

  async 'the drill fails if the node boots into Corosync alone'(t, hosts) {
    await hosts.each((host) => hosts.run(host, 'systemctl enable corosync; systemctl disable pacemaker'));
    const drill = await proveFailover(t, hosts);
    const cause = `${drill.victim} has booted into Corosync without the cluster`;
    t.match(drill, { status: 1, output: /^FAIL a standby takes over/m });
    t.match(drill, { output: cause, report: cause }, 'it names the cause');
    await hosts.each((host) => hosts.run(host, 'systemctl enable --now pacemaker'));
    await assertRecovers(t, hosts, drill);
  },

  async 'the drill passes on the recipe'(t, hosts) {
    const drill = await proveFailover(t, hosts);
    const outage = /\d+ of \d+ runs failed; down /;
    t.match(drill, { status: 0, output: /^PASS a standby takes over/m });
    t.notMatch(drill.output, 'NEEDS AN OPERATOR');
    t.match(drill, { output: outage, report: outage }, 'the probe measures the outage');
    await assertRecovers(t, hosts, drill);
  },
};

if (withDebianHosts(PACKAGES)) {
  t.test('a live test of PostgreSQL', (t) => {
    t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: PACKAGES }, STAGES);
  });
}
