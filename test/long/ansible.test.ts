/** The playbook of docs/recipes/ansible.md, run by Debian's Ansible on three fresh hosts. */
import t from 'tap';
import { installPackage, shareSshKey } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { debianImage } from '../harness/debian/image.js';
import { followManual } from '../harness/debian/manual.js';
import { DatabaseWriter, MARIADB_PACKAGES } from '../harness/debian/mariadb.js';
import { assertRecovered, type Database, failoverStages, waitForDatabase } from '../harness/debian/outages.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PAGE = 'recipes/ansible';
const PACKAGES = ['ansible', ...MARIADB_PACKAGES];
const galera: Database = { writer: new DatabaseWriter(), resource: 'galera', isReplicated: true };

/** @returns the number of changed tasks of each host */
async function runPlaybook(hosts: DebianHosts): Promise<number[]> {
  const output = await followManual(hosts, PAGE, 'Run it');
  return [...output.matchAll(/ changed=(\d+) /g)].map(([, count]) => Number(count));
}

const runModule = async (hosts: DebianHosts, host: string, args: string): Promise<string> =>
  (await hosts.attempt('node1', `ansible all -i ${host}, -m community.general.pacemaker_cluster -a '${args}'`)).output;

const snapshot = (hosts: DebianHosts): Promise<string[]> =>
  hosts.each((host) =>
    hosts.run(
      host,
      'cibadmin -Q -o configuration; cat /etc/corosync/corosync.conf; pidof corosync pacemakerd mariadbd',
    ),
  );

const STAGES: Record<string, Stage> = {
  async 'the first run creates the cluster'(t, hosts) {
    await installPackage(hosts);
    await shareSshKey(hosts);
    await hosts.run('node1', `ssh-keyscan ${hosts.names.join(' ')} > .ssh/known_hosts`);
    await followManual(hosts, 'recipes/galera', 'Prepare the nodes');
    await followManual(hosts, PAGE, 'Write the playbook');
    t.same(await runPlaybook(hosts), [6, 4, 4]);
    await waitForDatabase(hosts, galera);
    await followManual(hosts, 'recipes/galera', 'Create a database');
    await galera.writer.start();
    await assertRecovered(t, hosts, galera);
  },

  async 'the second run changes nothing'(t, hosts) {
    const before = await snapshot(hosts);
    t.same(await runPlaybook(hosts), [0, 0, 0]);
    t.same(await snapshot(hosts), before);
  },

  ...failoverStages(galera),

  async 'the module stops, starts and restarts a node'(t, hosts) {
    t.match(await runModule(hosts, 'node3', 'state=offline'), /CHANGED.*"out": "offline"/s);
    t.match(await runModule(hosts, 'node3', 'state=offline'), /SUCCESS.*"out": "offline"/s);
    t.match(await runModule(hosts, 'node2', 'state=offline force=false'), /FAILED.*loss of the quorum/s);
    t.same(await runPlaybook(hosts), [0, 0, 1]);
    await waitForDatabase(hosts, galera);
    t.match(await runModule(hosts, 'node2', 'state=restart'), /CHANGED.*"out": "online"/s);
    await assertRecovered(t, hosts, galera);
  },

  async 'the module cleans up a failure'(t, hosts) {
    await hosts.run('node1', 'crm_resource --fail -r vip -N $(crm_resource -Q --locate -r vip)');
    await hosts.until('node1', 'crm_mon -1f', /fail-count=/);
    t.match(await runModule(hosts, 'node2', 'state=cleanup'), 'CHANGED');
    await assertRecovered(t, hosts, galera);
    t.notMatch(await hosts.run('node1', 'crm_mon -1f'), 'fail-count=');
  },
};

if (withDebianHosts(PACKAGES, () => debianImage(MARIADB_PACKAGES))) {
  t.test('Ansible', (t) => {
    t.teardown(() => galera.writer.stop());
    return runStages(t, { count: 3, packages: PACKAGES }, STAGES);
  });
}
