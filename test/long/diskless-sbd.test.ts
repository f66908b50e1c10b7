/** The commands of docs/recipes/diskless-sbd.md, on three virtual machines with softdog. */
import t, { type Test } from 'tap';
import { shareSshKey, waitForNodes } from '../harness/debian/cluster.js';
import type { DebianHosts } from '../harness/debian/hosts.js';
import { followManual } from '../harness/debian/manual.js';
import { assertHealthy, disableThrottling } from '../harness/debian/outages.js';
import { runStagesOn, type Stage } from '../harness/debian/scenario.js';
import { locate, NODES, peerOf, rejoin } from '../harness/vm/cluster.js';
import { startGuests, withGuests } from '../harness/vm/hosts.js';
import { fileWriter, RECORDS_FILE, type Writer } from '../harness/vm/writer.js';

const PAGE = 'recipes/diskless-sbd';
const REMOTE = 'node3';
const PROMISE = `crm_attribute -N ${REMOTE} -n sbd-watchdog-timeout -Gq`;
const writers = new Map<string, Writer>();

type Fault = (hosts: DebianHosts, victim: string) => unknown;
const crash: Fault = (hosts, victim) => hosts.crash(victim);
const cut: Fault = (hosts, victim) => hosts.cut(victim);
/** Only the watchdog device is left to reset the host. */
const hang: Fault = (hosts, victim) => hosts.run(victim, 'systemctl kill --signal STOP sbd_remote pacemaker_remote');
const killDaemon: Fault = (hosts, victim) => hosts.attempt(victim, 'systemctl kill --signal KILL pacemaker_remote');

/** Writes on a host from now on, and checks the records there. */
async function assertServes(t: Test, hosts: DebianHosts, host: string): Promise<void> {
  const writer = writers.get(host) ?? fileWriter(hosts, host);
  if (!writers.has(host)) void writer.start();
  writers.set(host, writer);
  await writer.assertNothingLost(t, writers.values());
}

async function failOver(t: Test, hosts: DebianHosts, victim: string, fault: Fault): Promise<void> {
  const survivor = peerOf(victim);
  const history = `stonith_admin --history ${victim} --output-as=xml`;
  await hosts.run(survivor, `${history} --cleanup`);
  await fault(hosts, victim);
  await hosts.poweredOff(victim);
  t.notMatch(await hosts.run(survivor, history), 'status="success"', 'the node is down before it counts as fenced');
  await hosts.until(survivor, history, /status="success"/);
  const location = await hosts.until(survivor, 'crm_resource --locate --quiet -r fs', /^node[12]\n$/);
  await assertServes(t, hosts, location.trim());
  hosts.heal();
}

async function assertRemoteServes(t: Test, hosts: DebianHosts): Promise<void> {
  await assertServes(t, hosts, REMOTE);
  await hosts.until('node1', PROMISE, /^35$/m);
}

const nodeFails =
  (fault: Fault): Stage =>
  async (t, hosts) => {
    const victim = await locate(hosts, 'fs');
    await failOver(t, hosts, victim, fault);
    await rejoin(hosts, victim);
  };

const remoteFails =
  (fault: Fault): Stage =>
  async (t, hosts) => {
    await failOver(t, hosts, REMOTE, fault);
    await hosts.boot(REMOTE);
    await assertRemoteServes(t, hosts);
  };

const STAGES: Record<string, Stage> = {
  async 'two nodes run with sbd and a quorum device'(t, hosts) {
    await shareSshKey(hosts);
    // The quorum device does not know the key of the node that joins
    const key = await hosts.run(
      'node2',
      "rm .ssh/id_*; ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519; cat .ssh/*.pub",
    );
    await hosts.run('node1', 'cat >> .ssh/authorized_keys', key);
    await followManual(hosts, PAGE, 'Create the cluster');
    await waitForNodes(hosts, NODES);
    await disableThrottling(hosts);
    await followManual(hosts, PAGE, 'Add a service');
    for (const host of NODES) t.match(await hosts.run(host, 'sync; corosync-quorumtool -s'), 'Quorate Qdevice');
    const active = await locate(hosts, 'fs');
    await hosts.run(active, `touch ${RECORDS_FILE}`);
    await assertServes(t, hosts, active);
  },

  'the active node crashes': nodeFails(crash),
  'the active node is cut off': nodeFails(cut),

  async 'a remote node verifies its sbd'(t, hosts) {
    await followManual(hosts, PAGE, 'Add the remote node');
    await assertRemoteServes(t, hosts);
    await hosts.run(REMOTE, 'sync');
  },

  'the health check finds no error': assertHealthy,
  'the remote node is cut off': remoteFails(cut),
  'sbd and the daemon hang on the remote node': remoteFails(hang),
  'the daemon crashes on the remote node': remoteFails(killDaemon),

  async 'a clean stop withdraws the promise, and resets nothing'(t, hosts) {
    await hosts.run(REMOTE, 'systemctl stop pacemaker_remote');
    t.match(await hosts.attempt('node1', PROMISE), { status: 105 });
    await hosts.until(REMOTE, 'cat /sys/class/watchdog/watchdog0/state', /inactive/);
    await hosts.run(REMOTE, 'systemctl start pacemaker_remote');
    await assertRemoteServes(t, hosts);
  },

  async 'a remote node that crashes and returns without sbd is no longer relied on'(t, hosts) {
    await hosts.run(REMOTE, 'systemctl disable --no-reload sbd_remote; sync');
    await failOver(t, hosts, REMOTE, crash);
    await hosts.boot(REMOTE);
    await assertServes(t, hosts, REMOTE);
    t.match(await hosts.attempt('node1', PROMISE), { status: 105 });
    t.not((await hosts.attempt('node1', `stonith_admin --reboot ${REMOTE}`)).status, 0, 'fencing fails');
    t.ok(hosts.names.every(hosts.isOn));
  },
};

if (withGuests()) {
  t.test('diskless SBD', async (t) => {
    t.teardown(() => {
      for (const writer of writers.values()) writer.stop();
    });
    await runStagesOn(t, await startGuests({ count: 4, sharedDisk: true, containers: ['node4'] }), STAGES);
  });
}
