/** The PostgreSQL agents of the previous release and of this one elect and follow each other, while a client writes. */
import t, { type Test } from 'tap';
import { buildPackage, installPackage, resetFencingCounts } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import {
  assertNoLostRows,
  POSTGRESQL_PACKAGES,
  POSTMASTER,
  postgresqlWriter,
  setUpPostgresql,
  waitForReplication,
} from '../harness/debian/postgresql.js';
import { hasPreviousCommit, PREVIOUS_COMMIT, previousBuild } from '../harness/debian/releases.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const writer = postgresqlWriter();

const KEEPER = 'readlink /proc/$(pgrep -u postgres -o metronome)/exe';
let previousKeeper = '';

/** @param upgraded the hosts whose keepers are then this tree's */
async function upgrade(t: Test, hosts: DebianHosts, words: string, upgraded: readonly string[]): Promise<void> {
  const servers = () => hosts.each((host) => hosts.run(host, POSTMASTER));
  const before = await servers();
  await hosts.run('node1', `/usr/sbin/crm cluster upgrade -y ${words}`);
  await hosts.each((host) =>
    hosts.until(host, `keeper=$(${KEEPER}); test $keeper ${upgraded.includes(host) ? '!=' : '='} ${previousKeeper}`),
  );
  await waitForReplication(hosts);
  t.same(await servers(), before, 'no server was restarted');
  await assertNoLostRows(t, writer);
}

async function switchTo(t: Test, hosts: DebianHosts, ...nodes: readonly string[]): Promise<void> {
  for (const node of nodes) {
    await hosts.run(node, `crm -w resource move pgsql ${node}`);
    await hosts.until(node, 'crm_mon -1', new RegExp(`vip.*Started ${node}`));
    await hosts.run(node, 'crm resource clear pgsql');
    t.equal(await waitForReplication(hosts), node);
    await assertNoLostRows(t, writer);
  }
}

/** The third node may not be promoted, so it is the witness. */
async function failOver(t: Test, hosts: DebianHosts, successor: string, witness: string): Promise<void> {
  const primary = await waitForReplication(hosts);
  await hosts.run(successor, `crm configure location witness pgsql role=Promoted -inf: ${witness}`);
  await hosts.run(primary, `kill -KILL $(${POSTMASTER})`);
  await hosts.until(successor, 'crm_mon -1', new RegExp(`vip.*Started ${successor}`));
  await assertNoLostRows(t, writer);
  await waitForReplication(hosts);
  await hosts.run(successor, 'crm configure delete witness; crm -w resource cleanup pgsql');
}

async function restart(t: Test, hosts: DebianHosts): Promise<void> {
  await hosts.run('node1', 'crm -w resource stop pgsql; crm resource start pgsql');
  await waitForReplication(hosts);
  await assertNoLostRows(t, writer);
}

const STAGES: Record<string, Stage> = {
  async 'the previous release runs the recipe'(t, hosts) {
    await setUpPostgresql(hosts, buildPackage('deb', previousBuild()));
    await writer.start();
    await assertNoLostRows(t, writer);
    await installPackage(hosts);
    previousKeeper = (await hosts.run('node1', KEEPER)).trim();
  },
  'one node is upgraded': (t, hosts) => upgrade(t, hosts, 'node2', ['node2']),
  'old witnesses elect the new keeper': (t, hosts) => failOver(t, hosts, 'node2', 'node3'),
  'a cleanly stopped new primary returns among old standbys': restart,
  'switchovers lead to both': (t, hosts) => switchTo(t, hosts, 'node3', 'node2', 'node1'),
  'a new witness elects an old keeper': (t, hosts) => failOver(t, hosts, 'node3', 'node2'),
  'all nodes are upgraded': (t, hosts) => upgrade(t, hosts, '', hosts.names),
  'the primary restarts in place': restart,
  'the cluster goes back': (t, hosts) => upgrade(t, hosts, '--back', []),
  async 'the previous release fails over with the files of this one'(t, hosts) {
    await switchTo(t, hosts, 'node1');
    await resetFencingCounts(hosts);
    await hosts.crash('node1');
    await assertNoLostRows(t, writer);
    await hosts.until('node1', 'pg_isready');
    await restart(t, hosts);
  },
  async 'no node was copied again'(t, hosts) {
    const copies = await hosts.each((host) =>
      hosts.run(host, "grep -c 'metronome: copy$' /var/log/postgresql/*.log || true"),
    );
    t.same(copies.map(Number), [0, 0, 0], 'the first copies are logged as joins');
  },
};

if (!hasPreviousCommit()) t.plan(0, `commit ${PREVIOUS_COMMIT} is not in this clone`);
else if (withDebianHosts(POSTGRESQL_PACKAGES, previousBuild))
  t.test('two releases', (t) => {
    t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: POSTGRESQL_PACKAGES }, STAGES);
  });
