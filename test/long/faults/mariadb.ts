/** The recipes that run MariaDB: galera.md, bundles.md and ansible.md. */
import { inContainer, PODMAN_PACKAGES, setUpBundleHosts } from '../../harness/debian/bundles.js';
import { formCluster, installPackage, shareSshKey } from '../../harness/debian/cluster.js';
import { addressOf, type DebianHosts } from '../../harness/debian/hosts.js';
import { blocksOf, followManual } from '../../harness/debian/manual.js';
import { DATABASE_ADDRESS, DatabaseWriter, MARIADB, MARIADB_PACKAGES } from '../../harness/debian/mariadb.js';
import { disableThrottling, waitForDatabase } from '../../harness/debian/outages.js';
import { assertUnnoticed, FENCED, NOT_FENCED, type Service } from './cell.js';
import { freeDisk, moveToDisk, ROW_BYTES } from './disks.js';
import type { BulkLoad } from './load.js';
import { FAULTS, type Fault, rebooted } from './table.js';

/** The server, then the script that would restart it. */
const PROCESSES = 'pid=$(pidof -s mariadbd); echo $pid; ps -o ppid= $pid';

async function galeraServers(hosts: DebianHosts): Promise<string[]> {
  await waitForDatabase(hosts, { resource: 'galera', isReplicated: true });
  return hosts.names.map(addressOf);
}

async function singleServer(hosts: DebianHosts): Promise<string[]> {
  await waitForDatabase(hosts, { resource: 'mariadb', isReplicated: false });
  return [DATABASE_ADDRESS];
}

async function prepareGalera(hosts: DebianHosts): Promise<void> {
  await installPackage(hosts);
  await followManual(hosts, 'recipes/galera', 'Prepare the nodes');
  await hosts.each((host) => moveToDisk(hosts, host, '/var/lib/mysql'));
}

async function createGaleraDatabase(hosts: DebianHosts): Promise<DatabaseWriter> {
  await galeraServers(hosts);
  await followManual(hosts, 'recipes/galera', 'Create a database');
  return new DatabaseWriter(MARIADB, ROW_BYTES);
}

async function createBundleDatabase(hosts: DebianHosts): Promise<DatabaseWriter> {
  await inContainer(hosts, blocksOf('recipes/galera', 'Create a database')[0].script);
  return new DatabaseWriter(MARIADB, ROW_BYTES);
}

/** Galera replicates a transaction at its commit, so the load has a hundred of them. */
const LOAD: BulkLoad = {
  ports: [4567],
  write: `mariadb app -e 'CREATE TABLE bulk (id INT PRIMARY KEY, data LONGTEXT)'
    for id in $(seq 100); do echo "INSERT INTO bulk VALUES ($id, REPEAT('x', 1000000));"; done | mariadb app`,
  remove: "mariadb app -e 'DROP TABLE IF EXISTS bulk'",
};

/** Under load, the server aborts. It cannot recover without space, so its demotion fails. */
const ABORTING_DISK: Fault = {
  ...FAULTS['full-disk'],
  async inject(site) {
    await FAULTS['full-disk'].inject(site);
    await rebooted(site);
  },
};

/** No fault, but the only case with the demotion of a healthy server. */
const STANDBY: Fault = {
  inject: ({ hosts, victim, survivor }) => hosts.run(survivor, `crm -w node standby ${victim}`),
  repair: ({ hosts, victim, survivor }) => hosts.run(survivor, `crm node online ${victim}`),
};

export const GALERA: Service = {
  load: LOAD,
  extraCells: {
    'bulk-full-disk': { ...FENCED, fault: ABORTING_DISK, load: LOAD },
    'bulk-standby': { ...NOT_FENCED, fault: STANDBY, load: LOAD },
  },
  packages: MARIADB_PACKAGES,
  processes: PROCESSES,
  async setUp(hosts) {
    await prepareGalera(hosts);
    await formCluster(hosts);
    await disableThrottling(hosts);
    await followManual(hosts, 'recipes/galera', 'Create the resources');
    return createGaleraDatabase(hosts);
  },
  complete: galeraServers,
  outcomes: {
    'power-cut': FENCED,
    'cut-network': FENCED,
    'frozen-node': FENCED,
    'killed-service': NOT_FENCED,
    'frozen-service': FENCED,
    'full-disk': {
      ...NOT_FENCED,
      async operator(t, site) {
        await assertUnnoticed(t, site);
        freeDisk(site.disk);
      },
    },
    'hung-fence-device': FENCED,
  },
};

export const ANSIBLE: Service = {
  ...GALERA,
  load: undefined,
  extraCells: {},
  packages: ['ansible', ...MARIADB_PACKAGES],
  clientPackages: MARIADB_PACKAGES,
  async setUp(hosts) {
    await prepareGalera(hosts);
    await shareSshKey(hosts);
    await hosts.run('node1', `ssh-keyscan ${hosts.names.join(' ')} > .ssh/known_hosts`);
    for (const heading of ['Write the playbook', 'Run it']) await followManual(hosts, 'recipes/ansible', heading);
    await disableThrottling(hosts);
    return createGaleraDatabase(hosts);
  },
};

export const GALERA_BUNDLE: Service = {
  ...GALERA,
  load: undefined,
  extraCells: {},
  packages: PODMAN_PACKAGES,
  clientPackages: MARIADB_PACKAGES,
  async setUp(hosts) {
    await setUpBundleHosts(hosts);
    await hosts.each((host) => moveToDisk(hosts, host, '/srv/galera'));
    await followManual(hosts, 'recipes/bundles', 'A promotable bundle');
    await galeraServers(hosts);
    return createBundleDatabase(hosts);
  },
  // The cluster fences the guest node, by restarting its container.
  outcomes: { ...GALERA.outcomes, 'frozen-service': NOT_FENCED },
};

export const MARIADB_BUNDLE: Service = {
  ...GALERA_BUNDLE,
  sharedDisk: 'node1',
  async setUp(hosts) {
    await setUpBundleHosts(hosts);
    for (const host of hosts.names) await moveToDisk(hosts, host, '/mnt/shared/mysql', 'node1');
    await followManual(hosts, 'recipes/bundles', 'One server on shared storage');
    await singleServer(hosts);
    return createBundleDatabase(hosts);
  },
  complete: singleServer,
};
