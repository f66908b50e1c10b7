/** `mcrm cluster patch` on a cluster that Debian's Pacemaker runs. */
import t from 'tap';
import { buildPackages, shareSshKey, waitForNodes } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { disableThrottling } from '../harness/debian/outages.js';
import { corosyncConf, PACKAGES } from '../harness/debian/pacemaker.js';
import { patchWithReboots } from '../harness/debian/patch.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const RESOURCES = `primitive power stonith:fence_power
primitive db ocf:pacemaker:Stateful op monitor interval=5s role=Promoted op monitor interval=6s role=Unpromoted
clone dbs db meta promotable=true
primitive web ocf:pacemaker:Dummy op monitor interval=10s
colocation web-with-db inf: web dbs:Promoted
commit`;
const IN_SERVICE = /Promoted: \[ \w+ \].*Unpromoted: \[ \w+ \w+ \].*web.*Started/s;

const STAGES: Record<string, Stage> = {
  async 'each node is patched and rebooted, and none is fenced'(t, hosts) {
    const [file = ''] = buildPackages('deb', undefined, 'tools');
    await shareSshKey(hosts);
    await hosts.each(async (host) => {
      await hosts.run(host, 'systemctl stop pacemaker corosync; rm -f /var/lib/pacemaker/cib/*');
      await hosts.write(host, '/etc/corosync/corosync.conf', corosyncConf(hosts.names));
      await hosts.upload(host, file, '/root/tools.deb');
      await hosts.run(host, 'dpkg -i tools.deb; rm tools.deb');
    });
    await hosts.each((host) => hosts.run(host, 'systemctl start pacemaker'));
    await waitForNodes(hosts);
    await disableThrottling(hosts);
    await hosts.run('node1', 'mcrm --force configure', RESOURCES);
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', IN_SERVICE);
    await patchWithReboots(t, hosts, 'node1', 'mcrm');
    const status = await hosts.run('node1', 'crm_mon -1');
    t.match(status, IN_SERVICE);
    t.notMatch(status, 'Failed');
    t.same(hosts.fenced, []);
  },
};

if (withDebianHosts(PACKAGES))
  t.test('patching Pacemaker', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
