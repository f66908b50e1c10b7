/** Interrupted and failing operations on systemd hosts, with real Corosync and qnetd. */
import t from 'tap';
import { installPackage, shareSshKey, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PACKAGES = ['corosync-qdevice', 'corosync-qnetd'];
const PAIR = ['node1', 'node2'];
const JOIN = 'crm cluster join -y -c node1';
const DEVICE = 'crm cluster init qdevice -y --qnetd-hostname node3';
const TWO_NODES = /Expected votes: +2\n.*Flags: +2Node Quorate/s;
const WITH_DEVICE = /Expected votes: +3\n.*Total votes: +3\n(.* A,V,){2}/s;

/** It has the dependencies of sbd's unit, and opens no watchdog. */
const FAKE_SBD = `[Unit]
PartOf=corosync.service
[Service]
ExecStart=sleep infinity
[Install]
RequiredBy=corosync.service
`;

/** Signals a command's process group, as a terminal does, once a condition holds. Its output is in /run/output. */
const interrupting = (line: string, condition: string, signal: string): string => `set -m
: > /run/output
${line} > /run/output 2>&1 &
until ${condition}; do kill -0 $! || { cat /run/output; exit 1; }; sleep 0.02; done
kill -${signal} -- -$!
wait $! || true
cat /run/output`;

/** The votes, once the pair is seen to have equal files and no lock. */
const votesOf = (hosts: DebianHosts): Promise<string> =>
  hosts.run(
    'node1',
    `test -z "$(crm corosync diff node2)"
    crm cluster run 'test ! -e /run/.crmsh_lock_directory && ! grep . /run/cluster-upgrade' node1 node2
    corosync-quorumtool -s`,
  );

const STAGES: Record<string, Stage> = {
  async 'Ctrl-C rolls a join back, and a killed join is finished by the next'(t, hosts) {
    await installPackage(hosts);
    await shareSshKey(hosts);
    await hosts.run('node1', 'crm cluster init -y --no-fencing -N node2');
    const starting = 'grep -q "Starting pacemaker" /run/output';
    t.match(await hosts.run('node3', interrupting(JOIN, starting, 'INT')), 'were rolled back');
    t.match(await votesOf(hosts), TWO_NODES);
    await hosts.run('node3', interrupting(JOIN, starting, 'KILL'));
    t.match(await hosts.run('node3', JOIN), 'Resuming');
    await waitForNodes(hosts);
    t.match(await votesOf(hosts), /Total votes: +3/);
  },

  async 'a dead node is removed, although the first attempt is killed'(t, hosts) {
    await hosts.run('node3', 'systemctl disable corosync pacemaker corosync-qdevice; sync');
    await hosts.crash('node3');
    await waitForNodes(hosts, PAIR);
    const line = 'crm cluster remove -y --force node3';
    await hosts.run('node1', interrupting(line, '! grep -q node3 /etc/corosync/corosync.conf', 'KILL'));
    await hosts.run('node1', line);
    t.match(await votesOf(hosts), TWO_NODES);
    t.notMatch(await hosts.run('node2', 'cibadmin -Q -o nodes'), 'node3');
  },

  async 'a quorum device has voted when the command ends'(t, hosts) {
    await hosts.boot('node3');
    await hosts.run('node3', 'systemctl start corosync-qnetd');
    t.match(await hosts.attempt('node1', `${DEVICE} --qnetd-port 5402`), { status: 1, output: /listens on port 5403/ });
    t.match(await votesOf(hosts), TWO_NODES);
    await hosts.run('node1', DEVICE);
    t.match(await votesOf(hosts), WITH_DEVICE);
  },

  async 'patching starts the quorum device after a package has started the rest'(t, hosts) {
    await hosts.run('node1', "crm cluster patch -y 'systemctl start pacemaker'");
    t.match(await votesOf(hosts), WITH_DEVICE);
  },

  async 'patching waits for a scheduled reboot, and can be aborted after Ctrl-C'(t, hosts) {
    const line = "crm cluster patch -y 'shutdown -r +600'";
    const output = await hosts.run('node1', interrupting(line, 'grep -q "scheduled reboot" /run/output', 'INT'));
    t.match(output, /node2 may be stopped.*--abort/s);
    await hosts.run('node2', 'shutdown -c');
    await hosts.run('node1', 'crm cluster patch -y --abort');
    await hosts.until('node1', 'corosync-quorumtool -s', WITH_DEVICE);
    t.match(await votesOf(hosts), WITH_DEVICE);
  },

  async "sbd's restart includes the quorum device"(t, hosts) {
    for (const host of PAIR) {
      await hosts.write(host, '/etc/systemd/system/sbd.service', FAKE_SBD);
      await hosts.run(host, 'echo SBD_WATCHDOG_TIMEOUT=35 > /etc/default/sbd; systemctl enable --now sbd');
    }
    await hosts.run('node1', 'crm sbd purge --force');
    t.match(await votesOf(hosts), WITH_DEVICE);
  },

  async 'an invalid corosync.conf is refused, and a relative directory is copied'(t, hosts) {
    t.match(await hosts.attempt('node1', 'crm corosync set totem.version 3'), { status: 0, output: /parse error/ });
    t.match(await hosts.attempt('node1', 'crm corosync push'), { status: 1, output: /parse error/ });
    await hosts.run('node1', 'crm corosync set totem.version 2');
    await hosts.run('node1', 'cd /etc; mkdir site; echo text > site/file; crm cluster copy site node2');
    t.equal(await hosts.run('node2', 'cat /etc/site/file'), 'text\n');
  },

  async 'a link is added although the first attempt is killed, and removed'(t, hosts) {
    const device = "$(ip -o -4 address show scope global | awk '{ print $2; exit }')";
    for (const [at, host] of PAIR.entries()) await hosts.run(host, `ip address add 10.77.0.${at + 1}/24 dev ${device}`);
    const line = 'crm corosync link add node1=10.77.0.1 node2=10.77.0.2';
    await hosts.run('node1', interrupting(line, 'grep -q ring1 /etc/corosync/corosync.conf', 'KILL'));
    // The first attempt may have reloaded before the signal arrived.
    t.match((await hosts.attempt('node1', line)).output, /link 1 added|Duplicated/);
    await hosts.until('node2', 'corosync-cfgtool -s', /LINK ID 1.*\sconnected/s);
    await hosts.run('node2', `ip address delete 10.77.0.2/24 dev ${device}`);
    await hosts.until('node1', 'corosync-cfgtool -s || true', /LINK ID 1.*disconnected/s);
    t.match(await hosts.attempt('node1', 'crm corosync link remove 0'), { status: 1, output: /only connected link/ });
    await hosts.run('node1', 'crm corosync link remove 1; crm corosync push; crm corosync reload');
    t.match(await hosts.attempt('node1', 'crm corosync link remove 1'), { status: 1, output: /does not exist/ });
    t.match(await votesOf(hosts), WITH_DEVICE);
  },

  async 'pcs finishes a killed setup, and replaces the key'(t, hosts) {
    for (const host of PAIR) await hosts.run(host, 'echo hacluster:secret | chpasswd; systemctl start pcsd');
    await hosts.until('node1', 'pcs host auth node1 node2 -u hacluster -p secret && echo ready', /^ready/m);
    await hosts.run('node1', 'pcs cluster destroy --all');
    const line = 'pcs cluster setup shop node1 node2 --enable --start --wait';
    await hosts.run('node1', interrupting(line, 'test -e /etc/corosync/corosync.conf', 'KILL'));
    await hosts.run('node1', `${line}; pcs cluster authkey corosync; pcs cluster sync; pcs cluster reload corosync`);
    await hosts.until('node1', 'corosync-quorumtool -s', /Total votes: +2/);
    t.match(await votesOf(hosts), TWO_NODES);
  },
};

if (withDebianHosts(PACKAGES)) t.test('host operations', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
