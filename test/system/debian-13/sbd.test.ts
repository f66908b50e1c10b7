/** Diskless SBD with Debian 13's sbd and Pacemaker 3.0's libraries. Without a watchdog device, sbd resets the host. */
import './release.js';
import t from 'tap';
import { installPackage, shareSshKey, waitForNodes } from '../../harness/debian/cluster.js';
import { withDebianHosts } from '../../harness/debian/hosts.js';
import { runStages, type Stage } from '../../harness/debian/scenario.js';

const PACKAGES = ['pacemaker-common', 'sbd'];
const RUNS = 'test -e /run/Dummy-web.state';

const STAGES: Record<string, Stage> = {
  async 'sbd is added to a running cluster'(t, hosts) {
    await installPackage(hosts);
    await shareSshKey(hosts);
    // A flush would wait for the disks of this machine.
    await hosts.each((host) => hosts.run(host, 'sed -i s/=flush,/=noflush,/ /etc/default/sbd'));
    await hosts.run('node1', 'crm cluster init -y');
    for (const host of ['node2', 'node3']) await hosts.run(host, 'crm cluster join -y -c node1');
    await waitForNodes(hosts);
    const addSbd = 'crm cluster init sbd -S -w /dev/null -y';
    await hosts.run('node1', `${addSbd}; crm cluster restart --all`);
    await waitForNodes(hosts);
    t.match(await hosts.run('node1', addSbd), 'sbd runs on all nodes: enabling fencing');
    t.same(await hosts.each((host) => hosts.run(host, 'systemctl is-active sbd')), Array(3).fill('active\n'));
    await hosts.run('node1', 'crm configure primitive web ocf:pacemaker:Dummy meta target-role=Stopped');
    await hosts.run('node1', 'crm configure location best web 100: node3; crm configure location next web 50: node1');
    await hosts.run('node1', 'crm resource start web');
    await hosts.until('node3', RUNS);
  },

  async 'a node that is cut off resets itself before its resource is recovered'(t, hosts) {
    hosts.cut('node3');
    await hosts.run('node3', 'kill -STOP $(pidof pacemaker-controld)');
    await hosts.until('node1', RUNS);
    t.notOk(hosts.isOn('node3'));
    hosts.heal();
    await hosts.boot('node3');
    await hosts.run('node3', 'crm cluster start');
    await hosts.until('node3', RUNS);
  },

  async 'without the schemas, sbd cannot watch a node, which then does not count as self-fencing'(t, hosts) {
    await hosts.run('node3', 'crm cluster stop; rm -r /usr/share/pacemaker/*.rng');
    await hosts.until('node1', RUNS);
    await hosts.run('node3', 'systemctl start pacemaker');
    await hosts.until('node1', 'crm status', /sbd does not watch node3/);
    await hosts.until('node3', RUNS);
    hosts.cut('node3');
    await hosts.until('node1', 'stonith_admin --history node3 --verbose', /failed/);
    t.not((await hosts.attempt('node1', RUNS)).status, 0);
    await hosts.crash('node3');
    await hosts.run('node1', 'stonith_admin --confirm node3');
    await hosts.until('node1', RUNS);
  },
};

if (withDebianHosts(PACKAGES)) t.test('diskless SBD', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
