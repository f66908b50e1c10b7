/** The procedures of docs/recovery.md, one after the other on the same hosts. */
import t from 'tap';
import { waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { type Block, blocksOf, followManual, runBlock } from '../harness/debian/manual.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { authorize, PACKAGES, prepare } from './recovery/hosts.js';

const PAGE = 'recovery';
const PEERS = ['node2', 'node3'];
const AUTHENTICATE = 'pcs host auth node1 node2 node3 -u hacluster -p secret';
const START_TIME = "find /run -name 'Dummy-app*' -printf '%T@'";

const CONFIGURATION = `primitive power stonith:fence_power
primitive vip IPaddr2 params ip=192.168.1.100 op monitor interval=10s
primitive app ocf:heartbeat:Dummy
group web vip app
location prefer web 100: node1`;

const block = (heading: string, index: number): Block => blocksOf(PAGE, heading)[index] as Block;
const waitForService = (hosts: DebianHosts): Promise<string> =>
  hosts.until('node1', `${START_TIME}; echo; ip -o address`, /^\d.*192\.168\.1\.100/s);
const logInEverywhere = (hosts: DebianHosts) => hosts.each((host) => hosts.run(host, 'crm cluster run true'));

async function exchangeKeys(hosts: DebianHosts): Promise<void> {
  for (const host of PEERS) await authorize(hosts, host);
  for (const { hosts: names, script } of blocksOf(PAGE, 'Restore onto new hosts').slice(2))
    for (const host of names) await hosts.run(host, script);
}

async function diagnose(hosts: DebianHosts): Promise<string> {
  await hosts.until('node1', 'crm_mon -1', /Online: \[ node1 \]/);
  return (await hosts.attempt('node1', block('Find out why new nodes do not see each other', 0).script)).output;
}

const STAGES: Record<string, Stage> = {
  async 'find out why new nodes do not see each other'(t, hosts) {
    await hosts.each(async (host) => {
      await prepare(hosts, host);
      await hosts.run(host, 'pcs cluster destroy --yes; echo hacluster:secret | chpasswd; systemctl enable --now pcsd');
      await hosts.run(host, `sed -i '1i 127.0.1.1 ${host}' /etc/hosts`);
    });
    await hosts.until('node1', AUTHENTICATE);
    t.match(
      await hosts.run('node1', 'pcs cluster setup shop node1 node2 node3 --start --enable'),
      /'node1' .* loopback/,
    );
    const report = await diagnose(hosts);
    t.match(report, /Stack: corosync.*DC: node1 .*WITHOUT quorum.*3 nodes configured/s);
    t.match(report, /link 0 to node2 \(192\.168\.1\.2\) is disconnected: 127\.0\.1\.1 is a loopback/);
    await hosts.each((host) => hosts.run(host, 'crm cluster stop; sed -i 1d /etc/hosts'));
    hosts.cut('node1');
    await hosts.each((host) => hosts.run(host, 'crm cluster start'));
    t.match(await diagnose(hosts), /link 0 to node3 .* is disconnected: .*firewall/);
    hosts.heal();
    await waitForNodes(hosts);
    t.notMatch((await hosts.attempt('node1', 'crm cluster health')).output, 'disconnected');
  },

  async 'a started node has joined when pcs stops waiting'(t, hosts) {
    await exchangeKeys(hosts);
    await hosts.run('node1', 'crm -w configure load update -', CONFIGURATION);
    await hosts.run('node3', 'pcs cluster stop; pcs cluster start --wait');
    t.match(await hosts.run('node1', 'crm_mon -1'), 'Online: [ node1 node2 node3 ]');
  },

  async 'rotate keys'(t, hosts) {
    const started = await hosts.run('node1', START_TIME);
    await hosts.each((host) =>
      hosts.run(host, 'mkdir old; cp -p /etc/corosync/authkey .ssh/id_rsa /var/lib/pcsd/pcsd.crt old'),
    );
    await followManual(hosts, PAGE, 'Rotate keys');
    await logInEverywhere(hosts);
    t.match(
      (await hosts.attempt('node1', 'ssh -o BatchMode=yes -i old/id_rsa node2 true')).output,
      'Permission denied',
    );
    await hosts.until('node1', AUTHENTICATE);
    for (const file of ['/etc/corosync/authkey', '/var/lib/pcsd/pcsd.crt'])
      t.match(await hosts.attempt('node3', `diff -q ${file} old`), { status: 1 }, file);
    // It reads the new key, so it joins only if the others have loaded that.
    await hosts.run('node3', 'crm cluster restart');
    await waitForNodes(hosts);
    t.match(started, /^\d/);
    t.equal(await hosts.run('node1', START_TIME), started, 'the service kept running');
    t.same(hosts.fenced, []);
  },

  async 'replace a node'(t, hosts) {
    hosts.bootsAfterFencing = false;
    await hosts.run('node1', 'crm_attribute -N node3 -n rack -v c');
    for (const isRemoved of [false, true]) {
      await hosts.crash('node3');
      await hosts.until('node1', 'crm_mon -1', /OFFLINE: \[ node3 \]/);
      if (isRemoved) await runBlock(hosts, block('Replace a node', 1));
      await hosts.reinstall('node3');
      t.match((await hosts.attempt('node2', 'crm cluster run true node3')).output, /ssh-keygen .*-R .?node3/);
      await prepare(hosts, 'node3');
      await authorize(hosts, 'node3');
      t.notMatch(await runBlock(hosts, block('Replace a node', 0)), 'cannot log in');
      await waitForNodes(hosts);
      await logInEverywhere(hosts);
      t.equal((await hosts.run('node3', 'cibadmin -Q -o nodes')).includes('rack'), !isRemoved);
    }
    t.same(hosts.fenced.splice(0), ['reboot node3', 'reboot node3']);
  },

  async 'start with the only surviving node'(t, hosts) {
    const heading = 'Start with the only surviving node';
    for (const hasFencing of [true, false]) {
      await hosts.each(hosts.crash);
      await hosts.boot('node1');
      await hosts.until('node1', 'crm_mon -1', /WITHOUT quorum/);
      t.match((await hosts.attempt('node1', 'pcs quorum unblock --yes')).output, 'expected-votes');
      if (!hasFencing) await hosts.run('node1', 'mount --bind /bin/false /usr/sbin/fence_power');
      await runBlock(hosts, block(heading, 0));
      if (!hasFencing) await runBlock(hosts, block(heading, 1));
      await waitForService(hosts);
      t.same(hosts.fenced.splice(0).sort(), hasFencing ? ['reboot node2', 'reboot node3'] : []);
    }
    for (const host of PEERS) await hosts.boot(host);
    await waitForNodes(hosts);
    t.match(await hosts.run('node1', 'corosync-quorumtool -s'), /Highest expected: +3\n.*Quorum: +2/s);
  },

  async 'restore onto new hosts'(t, hosts) {
    const heading = 'Restore onto new hosts';
    await followManual(hosts, 'upgrade-and-backup', 'Back up');
    const backup = await hosts.run('node1', 'base64 cluster.tar.bz2');
    const configuration = await hosts.run('node1', 'crm configure show');
    await hosts.each(async (host) => {
      await hosts.reinstall(host);
      await prepare(hosts, host);
      await hosts.run(host, 'base64 -d > cluster.tar.bz2', backup);
    });
    const unprepared = 'systemctl stop corosync; pcs config restore --local cluster.tar.bz2; crm cluster start';
    t.match((await hosts.attempt('node1', unprepared)).output, /not start at boot.*requires sbd\.service/s);
    for (const index of [0, 1]) await runBlock(hosts, block(heading, index));
    await exchangeKeys(hosts);
    await waitForNodes(hosts);
    await waitForService(hosts);
    await logInEverywhere(hosts);
    await hosts.each((host) => hosts.run(host, 'systemctl is-enabled pacemaker'));
    t.equal(await hosts.run('node2', 'crm configure show'), configuration);
    t.same(hosts.fenced, []);
  },

  async 'change an address'(t, hosts) {
    await hosts.run('node3', 'ip address add 192.168.1.33/25 dev eth0');
    await hosts.each((host) => hosts.run(host, "sed -i 's/1.3 node3/1.33 node3/' /etc/hosts"));
    await followManual(hosts, PAGE, 'Change an address');
    await hosts.run('node3', 'ip address delete 192.168.1.3/24 dev eth0');
    await waitForNodes(hosts);
    await waitForService(hosts);
    t.match(await hosts.run('node2', 'corosync-cfgtool -n'), /->192\.168\.1\.33\) enabled connected/);
    t.same(hosts.fenced, []);
  },

  async 'a removed node runs no commands on its former peers'(t, hosts) {
    await hosts.run('node1', 'crm cluster remove -y node3');
    t.match(await hosts.attempt('node3', 'crm cluster run true node1'), { status: 1, output: /node list/ });
  },
};

if (withDebianHosts(PACKAGES)) t.test('recovery', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
