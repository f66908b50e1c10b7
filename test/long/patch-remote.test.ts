/** `crm cluster patch` on two cluster nodes and a remote node. */
import t from 'tap';
import { formCluster, installPackage } from '../harness/debian/cluster.js';
import { addressOf, withDebianHosts } from '../harness/debian/hosts.js';
import { disableThrottling } from '../harness/debian/outages.js';
import { patchWithReboots } from '../harness/debian/patch.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const RESOURCES = `primitive far ocf:pacemaker:remote params server=${addressOf('node3')} op monitor interval=10s
primitive web ocf:pacemaker:Dummy op monitor interval=10s
location home web 100: far
commit`;
const IN_SERVICE = /RemoteOnline: \[ far \].*web.*Started far/s;

const STAGES: Record<string, Stage> = {
  async 'each node is patched and rebooted, and none is fenced'(t, hosts) {
    await installPackage(hosts);
    await formCluster(hosts, ['node1', 'node2']);
    await disableThrottling(hosts);
    await hosts.each((host) => hosts.write(host, '/etc/pacemaker/authkey', 'k'.repeat(64), '640'));
    await hosts.each((host) => hosts.run(host, 'chgrp haclient /etc/pacemaker/authkey'));
    await hosts.run('node3', 'systemctl disable corosync; systemctl start pacemaker_remote');
    await hosts.run('node1', 'crm -w configure', RESOURCES);
    await hosts.until('node1', 'crm_mon -1', IN_SERVICE);
    await patchWithReboots(t, hosts, 'node1');
    const status = await hosts.run('node1', 'crm_mon -1');
    t.match(status, IN_SERVICE);
    t.notMatch(status, 'Failed');
    t.same(hosts.fenced, []);
  },
};

if (withDebianHosts()) t.test('patching a remote node', (t) => runStages(t, { count: 3 }, STAGES));
