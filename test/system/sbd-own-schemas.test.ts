/** sbd's Pacemaker watcher works with the schemas of the tarball. Without a watchdog device, sbd resets the host. */
import t from 'tap';
import { buildPackage, shareSshKey, waitForNodes } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PACKAGES = ['sbd'];
const RUNS = 'test -e /run/Dummy-web.state';
/** A flush would wait for the disks of this machine. */
const INSTALL = `tar -xf metronome.tar; ./metronome-*/install.sh; sed -i s/=flush,/=noflush,/ /etc/default/sbd`;

const STAGES: Record<string, Stage> = {
  async 'a node that is cut off resets itself'(t, hosts) {
    const file = buildPackage('tar');
    await hosts.each(async (host) => {
      await hosts.upload(host, file, '/root/metronome.tar');
      await hosts.run(host, INSTALL);
    });
    t.match(await hosts.run('node1', 'readlink /usr/share/pacemaker/pacemaker.rng'), '/usr/local/share/metronome/');
    await shareSshKey(hosts);
    await hosts.run('node1', 'crm cluster init -y');
    for (const host of ['node2', 'node3']) await hosts.run(host, 'crm cluster join -y -c node1');
    await waitForNodes(hosts);
    const addSbd = 'crm cluster init sbd -S -w /dev/null -y';
    await hosts.run('node1', `${addSbd}; crm cluster restart --all`);
    await waitForNodes(hosts);
    await hosts.run('node1', addSbd);
    await hosts.run(
      'node1',
      'crm configure',
      'primitive web ocf:pacemaker:Dummy\nlocation best web 100: node3\ncommit',
    );
    await hosts.until('node3', RUNS);
    await hosts.until('node3', 'journalctl -u sbd', /Servant pcmk is healthy/);
    hosts.cut('node3');
    await hosts.poweredOff('node3');
    await hosts.until('node1', 'crm_resource --locate -r web', /running on: node[12]/);
    t.notMatch(await hosts.run('node1', 'crm status'), 'sbd does not watch');
  },
};

if (withDebianHosts(PACKAGES)) t.test('our schemas', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
