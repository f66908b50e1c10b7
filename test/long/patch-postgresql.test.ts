/** `crm cluster patch` on three hosts with the PostgreSQL recipe, while a client writes. */
import t, { type Test } from 'tap';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { activeHost } from '../harness/debian/outages.js';
import { assertPatched, patchLine, patchWithReboots } from '../harness/debian/patch.js';
import {
  assertNoLostRows,
  POSTGRESQL_PACKAGES,
  postgresqlWriter,
  psql,
  setUpPostgresql,
  waitForReplication,
} from '../harness/debian/postgresql.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const writer = postgresqlWriter();

/** PostgreSQL begins a new timeline with each promotion. */
async function timeline(hosts: DebianHosts): Promise<number> {
  const file = await hosts.run(await activeHost(hosts), psql('SELECT pg_walfile_name(pg_current_wal_lsn())'));
  return Number.parseInt(file.slice(0, 8), 16);
}

/**
 * Checks a whole run.
 * @param task is given the hosts in the order in which they should be patched
 */
async function checkRun(t: Test, hosts: DebianHosts, task: (order: [string, string, string]) => Promise<void>) {
  const primary = await waitForReplication(hosts);
  const [first = '', second = ''] = hosts.names.filter((host) => host !== primary);
  const before = await timeline(hosts);
  await task([first, second, primary]);
  await waitForReplication(hosts);
  await assertNoLostRows(t, writer);
  const switches = (await timeline(hosts)) - before;
  t.ok(switches >= 1 && switches <= 2, `the primary was switched ${switches} time(s)`);
}

const STAGES: Record<string, Stage> = {
  async 'the recipe starts'(t, hosts) {
    await setUpPostgresql(hosts);
    await writer.start();
    await assertNoLostRows(t, writer);
  },

  async 'a run needs no check of the user'(t, hosts) {
    await checkRun(t, hosts, async ([first]) => {
      t.notMatch(await hosts.run(first, patchLine()), 'may not show');
      await assertPatched(t, hosts);
    });
  },

  async 'a member of haclient cannot patch'(t, hosts) {
    await hosts.run('node1', 'useradd -m -G haclient operator1');
    const { status, output } = await hosts.attempt(
      'node1',
      "runuser -u operator1 -- crm cluster patch -y 'touch /ran'",
    );
    t.match({ status, output }, { status: 1, output: 'patching requires root' });
  },

  async 'with --reboot, from the primary'(t, hosts) {
    await checkRun(t, hosts, ([, , primary]) => patchWithReboots(t, hosts, primary));
    t.same(hosts.fenced, []);
  },

  async 'one run survives a failing command, Ctrl-C, and the loss of the driving node'(t, hosts) {
    await checkRun(t, hosts, async ([first, second, primary]) => {
      await hosts.run(first, 'touch fail');
      const failure = `Cannot patch ${first}: the command failed with exit status 1`;
      t.match(await hosts.attempt(primary, patchLine()), { status: 1, output: failure });
      await assertNoLostRows(t, writer);

      await hosts.run(first, 'rm fail; touch hold');
      const terminal = hosts.terminal(first, patchLine());
      await hosts.until(first, 'wc -l < patched', /^2$/m);
      terminal.type('\x03');
      await terminal.ended;
      // Ctrl-C also ends nsenter, and so the terminal, while crm still releases its locks.
      await hosts.until(primary, 'crm cluster patch --status', /has stopped/);
      await assertNoLostRows(t, writer);

      await hosts.run(first, 'rm hold');
      const driving = hosts.attempt(second, patchLine());
      // While a node is stopped, the loss of a second one of three would cost quorum.
      await hosts.until(first, 'pg_isready');
      hosts.bootsAfterFencing = false;
      await hosts.crash(second);
      t.comment((await driving).output);
      await hosts.until(primary, 'crm_mon -1', new RegExp(`OFFLINE: \\[ ${second} \\]`));
      await assertNoLostRows(t, writer);
      await hosts.boot(second);
      await waitForReplication(hosts);

      t.comment(await hosts.run(first, patchLine()));
      await assertPatched(t, hosts, { [first]: 2 });
      t.same(hosts.fenced, [`reboot ${second}`]);
    });
  },
};

if (withDebianHosts(POSTGRESQL_PACKAGES)) {
  t.test('patching PostgreSQL', (t) => {
    t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: POSTGRESQL_PACKAGES }, STAGES);
  });
}
