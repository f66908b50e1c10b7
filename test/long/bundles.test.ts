/** The commands of docs/recipes/bundles.md, on three fresh hosts. */
import t from 'tap';
import { inContainer, PAGE, PODMAN_PACKAGES, setUpBundleHosts } from '../harness/debian/bundles.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { debianImage } from '../harness/debian/image.js';
import { blocksOf, followManual } from '../harness/debian/manual.js';
import { DatabaseWriter, MARIADB_PACKAGES } from '../harness/debian/mariadb.js';
import {
  activeHost,
  assertRecovered,
  type Database,
  failoverStages,
  waitForDatabase,
} from '../harness/debian/outages.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const single: Database = { writer: new DatabaseWriter(), resource: 'mariadb', isReplicated: false };
const galera: Database = { writer: new DatabaseWriter(), resource: 'galera', isReplicated: true };

const containers = (hosts: DebianHosts): Promise<string[]> => hosts.each((host) => hosts.run(host, 'podman ps -q'));

/** Runs a script on the active host that ends its server, and waits until the cluster has counted the failure. */
async function injectFailure(hosts: DebianHosts, script: string): Promise<void> {
  await hosts.run('node1', 'crm_resource --cleanup; crm_resource --wait');
  await hosts.run(await activeHost(hosts), script);
  await hosts.until('node1', 'crm_mon -1f', /fail-count=/);
}

function bundleStages(heading: string, bundle: string, database: Database): Record<string, Stage> {
  const stages: Record<string, Stage> = {
    async 'the recipe starts the database'(t, hosts) {
      await followManual(hosts, PAGE, heading);
      await waitForDatabase(hosts, database);
      await inContainer(hosts, blocksOf('recipes/galera', 'Create a database')[0].script);
      await database.writer.start();
      await assertRecovered(t, hosts, database);
      t.match(await inContainer(hosts, 'crm_node -n'), new RegExp(`^${bundle}-\\d\n$`));
      t.notMatch(await hosts.run('node1', 'crm_mon -1'), 'Failed');
    },

    ...failoverStages(database),

    async 'the server is killed, and restarts in the same container'(t, hosts) {
      const before = await containers(hosts);
      const kill = 'pid=$(cat /run/mysqld/mysqld.pid); kill -KILL $(ps -o ppid= $pid) $pid';
      await injectFailure(hosts, `podman exec $(podman ps -q) sh -c '${kill}'`);
      await assertRecovered(t, hosts, database);
      t.same(await containers(hosts), before);
    },

    async 'the container is stopped outside the cluster'(t, hosts) {
      await injectFailure(hosts, 'podman stop --time 120 $(podman ps -q)');
      await assertRecovered(t, hosts, database);
    },

    async 'the controller of the active host crashes'(t, hosts) {
      const host = await activeHost(hosts);
      const container = (await hosts.run(host, 'podman ps -q')).trim();
      hosts.bootsAfterFencing = true;
      await hosts.run(host, 'kill -KILL $(pidof pacemaker-controld)');
      await hosts.until(host, `! podman container exists ${container}`);
      // The host is fenced if it was the DC, or if the controller is slow to respawn.
      await assertRecovered(t, hosts, database, hosts.fenced.length > 0 ? [host] : []);
    },

    async 'the container is killed'(t, hosts) {
      await injectFailure(hosts, 'podman kill $(podman ps -q)');
      await assertRecovered(t, hosts, database);
    },

    async 'cleanup and refresh restart nothing'(t, hosts) {
      const servers = () => hosts.each((host) => hosts.attempt(host, 'pidof mariadbd'));
      const before = await servers();
      for (const command of ['cleanup', `refresh ${bundle}`, 'refresh --force']) {
        await hosts.run('node1', `pcs resource ${command}`);
        await waitForDatabase(hosts, database);
        t.same(await servers(), before, command);
        t.notMatch(await hosts.run('node1', 'crm_mon -1f'), /Failed|fail-count/);
      }
    },

    async 'the cluster restarts on the active host'(t, hosts) {
      const host = await activeHost(hosts);
      await hosts.run(host, 'crm cluster stop');
      t.equal(await hosts.run(host, 'podman ps -q'), '');
      await hosts.run(host, 'crm cluster start');
      await assertRecovered(t, hosts, database);
      t.notMatch(await hosts.run('node1', 'crm_mon -1'), 'Failed');
    },

    async 'deleting the bundle stops its containers'(t, hosts) {
      database.writer.stop();
      await hosts.run('node1', `pcs resource delete ${bundle}; crm_resource --wait`);
      t.same(await containers(hosts), ['', '', '']);
      t.notMatch(await hosts.run('node1', 'crm_mon -1r'), `${bundle}-`);
      t.same(hosts.fenced, []);
    },
  };
  return Object.fromEntries(Object.entries(stages).map(([name, stage]) => [`${bundle}: ${name}`, stage]));
}

const STAGES: Record<string, Stage> = {
  async 'the package installs in an image'(t, hosts) {
    t.match(await setUpBundleHosts(hosts), 'Setting up metronome');
  },
  ...bundleStages('One server on shared storage', 'db', single),
  ...bundleStages('A promotable bundle', 'galera-bundle', galera),
};

if (withDebianHosts(PODMAN_PACKAGES, () => debianImage(MARIADB_PACKAGES))) {
  t.test('bundles with podman', (t) => {
    for (const { writer } of [single, galera]) t.teardown(() => writer.stop());
    return runStages(t, { count: 3, packages: PODMAN_PACKAGES }, STAGES);
  });
}
