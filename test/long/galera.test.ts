/** The commands of docs/recipes/galera.md, on three fresh hosts. */
import t from 'tap';
import { formCluster, installPackage } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual } from '../harness/debian/manual.js';
import { DatabaseWriter, MARIADB_PACKAGES } from '../harness/debian/mariadb.js';
import {
  assertRecovered,
  type Database,
  disableThrottling,
  failoverStages,
  waitForDatabase,
} from '../harness/debian/outages.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PAGE = 'recipes/galera';
const galera: Database = { writer: new DatabaseWriter(), resource: 'galera', isReplicated: true };

const STAGES: Record<string, Stage> = {
  async 'the recipe starts three servers'(t, hosts) {
    await installPackage(hosts);
    await formCluster(hosts);
    await disableThrottling(hosts);
    await followManual(hosts, PAGE, 'Prepare the nodes');
    await followManual(hosts, PAGE, 'Create the resources');
    await waitForDatabase(hosts, galera);
    await followManual(hosts, PAGE, 'Create a database');
    await galera.writer.start();
    await assertRecovered(t, hosts, galera);
  },

  async 'the end of maintenance mode interrupts no server'(t, hosts) {
    const servers = () => hosts.each((host) => hosts.run(host, 'pgrep -x mariadbd'));
    const before = await servers();
    await hosts.run('node1', 'crm -w maintenance on; crm -w maintenance off');
    await hosts.run('node1', 'crm -w node maintenance node2; crm -w node ready node2');
    t.match(await hosts.run('node1', 'crm_resource --wait; crm_mon -1'), 'Promoted: [ node1 node2 node3 ]');
    t.same(await servers(), before);
    await assertRecovered(t, hosts, galera);
  },

  ...failoverStages(galera),

  async 'after a power failure, the bootstrap waits for the node with the newest data'(t, hosts) {
    hosts.bootsAfterFencing = false;
    for (const host of ['node1', 'node3']) await hosts.run(host, `crm -w node standby ${host} reboot`);
    t.same(await galera.writer.lostWrites(), [], 'node2 alone has the last writes');
    await hosts.each(hosts.crash);
    await Promise.all(['node1', 'node3'].map(hosts.boot));
    await hosts.until('node1', blocksOf(PAGE, 'Watch a bootstrap')[0].script, /value="\d+".*value="\d+"/s);
    t.match(await hosts.run('node1', 'crm_resource --wait; crm_mon -1'), 'Unpromoted: [ node1 node3 ]');
    await hosts.boot('node2');
    await assertRecovered(t, hosts, galera, ['node2']);
  },

  async 'the whole cluster stops and starts'(t, hosts) {
    await hosts.run('node1', 'crm cluster stop --all');
    t.same(await hosts.each((host) => hosts.run(host, 'pgrep mariadbd || true')), ['', '', '']);
    await hosts.run('node1', 'crm cluster start --all');
    await assertRecovered(t, hosts, galera);
  },
};

if (withDebianHosts(MARIADB_PACKAGES)) {
  t.test('MariaDB Galera', (t) => {
    t.teardown(() => galera.writer.stop());
    return runStages(t, { count: 3, packages: MARIADB_PACKAGES }, STAGES);
  });
}
