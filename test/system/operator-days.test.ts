/** Ordinary tasks on a cluster that pcs has set up, whose hosts have systemd-logind and no SSH keys. */
import t from 'tap';
import { buildPackage, installPackage, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { type Block, blocksOf, followManual, runBlock } from '../harness/debian/manual.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { findingsIn, HEALTH } from '../harness/health.js';

const PACKAGES = ['libpam-systemd', 'redis-server'];
const SETUP = 'pcs cluster setup web node1 node2 node3 --enable --start --wait';

const PREPARE = `systemctl disable --now redis-server
sed -i -e /^bind/d -e '/^protected-mode/s/yes/no/' /etc/redis/redis.conf
pcs cluster destroy --yes; echo hacluster:secret | chpasswd; systemctl enable --now pcsd`;

const RESOURCES = `primitive power stonith:fence_power
primitive redis redis op monitor interval=5s role=Promoted op monitor interval=6s role=Unpromoted
clone stores redis meta promotable=true notify=true
location primary stores role=Promoted 10000: node2
primitive idle ocf:heartbeat:Dummy
location near idle 100: node2
commit`;

const findings = async (hosts: DebianHosts, host = 'node1') => findingsIn(await hosts.run(host, HEALTH));
const sessionFindings = async (hosts: DebianHosts) =>
  (await findings(hosts, 'node2')).filter(({ code }) => code === 'login-session');

const STAGES: Record<string, Stage> = {
  async 'health reports a service in a login session that systemd would kill'(t, hosts) {
    await installPackage(hosts);
    await hosts.each((host) => hosts.run(host, PREPARE));
    await hosts.run('node1', `pcs host auth node1 node2 node3 -u hacluster -p secret; ${SETUP}`);
    await hosts.run('node1', 'crm --force configure', RESOURCES);
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: \[ node2 \]/);
    t.match(await hosts.run('node2', 'cat /proc/$(pidof redis-server)/cgroup'), /session-\w+\.scope/);
    t.same(await sessionFindings(hosts), []);

    // As on Pacemaker
    await hosts.run('node2', 'mv /run/systemd/system/session-*.scope.d /root; systemctl daemon-reload');
    const found = await sessionFindings(hosts);
    t.match(found, [{ node: 'node2', resource: 'redis', state: 'warning' }]);
    t.equal(found.length, 1);
    await hosts.run('node2', found[0]?.fix ?? 'false');
    t.same(await sessionFindings(hosts), []);
  },

  async 'at a reboot the cluster demotes and stops that service'(t, hosts) {
    await hosts.run('node2', 'crm -w resource restart stores');
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: \[ node2 \]/);
    await hosts.until('node2', 'ls -d /run/systemd/system/session-*.scope.d | wc -l', /^1\n/);
    await hosts.run('node2', ': > /var/log/pacemaker/pacemaker.log');
    await hosts.reboot('node2');
    await waitForNodes(hosts);
    const log = await hosts.run(
      'node2',
      'grep -aE "Result of (demote|stop) .* redis" /var/log/pacemaker/pacemaker.log',
    );
    t.match(log, /demote operation for redis on node2: OK.*stop operation for redis on node2: OK/s);
    t.same(hosts.fenced, []);
  },

  async 'history tells a member of haclient that it needs root'(t, hosts) {
    await hosts.run('node1', 'useradd -m -G haclient anna; crm_resource --wait');
    for (const report of ['new', 'cached']) {
      const output = await hosts.run('node1', 'runuser -l anna -c "/usr/sbin/crm history incidents"');
      t.match(output, 'Run this command as root', `a ${report} report`);
      t.notMatch(output, /EACCES.*events\.jsonl/);
    }
    t.notMatch(await hosts.run('node1', 'crm history incidents'), 'as root');
  },

  async 'health asks the pcsd of an offline node'(t, hosts) {
    const aboutNode3 = async () => (await findings(hosts)).filter(({ node }) => node === 'node3');
    await hosts.run('node1', 'pcs property set stonith-enabled=false --force');
    await hosts.run('node3', 'ip rule add ipproto 17 blackhole');
    await hosts.until('node1', 'crm_mon -1', /OFFLINE: \[ node3 \]/);
    const split = await aboutNode3();
    t.match(split, [{ text: 'corosync is active' }, { text: 'pacemaker is active' }]);
    t.match(
      split.find(({ code }) => code === 'node-offline'),
      { text: /although/, inspect: /corosync/ },
    );
    t.notMatch(JSON.stringify(split), /ssh|cluster start/);

    await hosts.run('node3', 'ip rule del ipproto 17 blackhole; echo >> /etc/corosync/corosync.conf');
    await waitForNodes(hosts);
    await hosts.run('node1', 'pcs cluster stop node3');
    const stopped = await aboutNode3();
    t.match(stopped, [{ state: 'error', text: 'corosync is inactive' }]);
    t.equal(stopped.find(({ code }) => code === 'node-offline')?.fix, 'crm cluster start node3');
    t.match((await hosts.attempt('node1', 'crm cluster health')).output, 'corosync.conf differs');

    await hosts.crash('node3');
    t.match(await aboutNode3(), [{ check: 'reachable', text: /ssh.*; pcsd: /s }]);
  },

  async 'a node is replaced with pcs'(t, hosts) {
    await hosts.reinstall('node3');
    await hosts.upload('node3', buildPackage('deb'), '/root/metronome.deb');
    await hosts.run('node3', `apt-get install -y ./metronome.deb; ${PREPARE}`);
    const { script } = blocksOf('recovery', 'Replace a node')[2] as Block;
    await runBlock(hosts, { hosts: ['node1'], script: script.replace('CHANGE-ME', 'secret') });
    t.ok(await waitForNodes(hosts));
  },

  async 'a cluster that a forced setup has erased is restored'(t, hosts) {
    await hosts.run('node1', `${SETUP.replace('web', 'other')} --force`);
    t.notMatch(await hosts.run('node1', 'crm configure show'), 'redis');
    await followManual(hosts, 'recovery', 'Restore an erased cluster');
    await waitForNodes(hosts);
    // The two start at the same time.
    await hosts.until('node1', 'crm_mon -1', /Promoted|stores/);
    t.match(await hosts.until('node1', 'crm_mon -1', /idle.*Started/), /Promoted|stores/);
    t.match(await hosts.run('node2', 'corosync-cmapctl -g totem.cluster_name'), '= web');
  },
};

if (withDebianHosts(PACKAGES))
  t.test("an operator's days", (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
