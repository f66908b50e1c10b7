/** PostgreSQL, with its password as a secret, goes through an upgrade and back while clients write rows and options. */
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
import { acknowledged, whileWriting } from '../harness/debian/writer.js';

const SECRET = 'MadeUp1';

let writer = postgresqlWriter();

/** @param old the number of nodes that then run the previous release */
async function upgrade(t: Test, hosts: DebianHosts, words: string, old: number): Promise<void> {
  const traces = async () => [...hosts.fenced, ...(await hosts.each((host) => hosts.run(host, POSTMASTER)))];
  const before = await traces();
  await whileWriting(t, hosts, () => hosts.run('node1', `/usr/sbin/crm cluster upgrade -y ${words}`));
  await waitForReplication(hosts);
  t.same(await traces(), before, 'no server was restarted and no node fenced');
  const status = await hosts.run('node1', '/usr/sbin/crm cluster upgrade --status');
  t.equal(status.match(new RegExp(`node\\d: runs \\S*${PREVIOUS_COMMIT.slice(0, 7)}`, 'g'))?.length ?? 0, old, status);
  await hosts.each(async (host) => {
    t.equal(await hosts.run(host, 'cibsecret get pgsqld password'), `${SECRET}\n`);
    t.notMatch(await hosts.run(host, 'cibadmin -Q'), SECRET);
  });
  await assertNoLostRows(t, writer);
}

async function switchTo(t: Test, hosts: DebianHosts, node: string): Promise<void> {
  await hosts.run(node, `crm -w resource move pgsql ${node}`);
  await hosts.until(node, 'crm_mon -1', new RegExp(`vip.*Started ${node}`));
  await hosts.run(node, 'crm resource clear pgsql');
  t.equal(await waitForReplication(hosts), node);
  await assertNoLostRows(t, writer);
}

async function losePrimary(t: Test, hosts: DebianHosts): Promise<void> {
  const primary = await waitForReplication(hosts);
  const fenced = hosts.fenced.length;
  await resetFencingCounts(hosts);
  await hosts.crash(primary);
  await assertNoLostRows(t, writer);
  await hosts.until(primary, 'pg_isready');
  await waitForReplication(hosts);
  t.same(hosts.fenced.slice(fenced), [`reboot ${primary}`]);
}

const STAGES: Record<string, Stage> = {
  async 'the previous release runs the recipe, with a secret'(t, hosts) {
    await setUpPostgresql(hosts, buildPackage('deb', previousBuild()));
    await hosts.run('node1', 'cibsecret stash pgsqld password; crm_resource --wait');
    await hosts.run('node1', `cibsecret set pgsqld password ${SECRET}`);
    await waitForReplication(hosts);
    await writer.start();
    await assertNoLostRows(t, writer);
    await installPackage(hosts);
  },
  'one node is upgraded': (t, hosts) => upgrade(t, hosts, 'node2', hosts.names.length - 1),
  'the upgraded node is promoted': (t, hosts) => switchTo(t, hosts, 'node2'),
  'an old node is promoted': (t, hosts) => switchTo(t, hosts, 'node1'),
  'all nodes are upgraded': (t, hosts) => upgrade(t, hosts, '', 0),
  'this release fails over': losePrimary,
  'the cluster goes back': (t, hosts) => upgrade(t, hosts, '--back', hosts.names.length),
  async 'the previous release switches over'(t, hosts) {
    await switchTo(t, hosts, (await waitForReplication(hosts)) === 'node1' ? 'node2' : 'node1');
  },
};

if (!hasPreviousCommit()) t.plan(0, `commit ${PREVIOUS_COMMIT} is not in this clone`);
else if (withDebianHosts(POSTGRESQL_PACKAGES, previousBuild))
  for (const count of [2, 3])
    t.test(`${count} nodes`, (t) => {
      acknowledged.clear();
      writer = postgresqlWriter();
      t.teardown(() => writer.stop());
      return runStages(t, { count, packages: POSTGRESQL_PACKAGES }, STAGES);
    });
