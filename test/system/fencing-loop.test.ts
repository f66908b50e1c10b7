/** `fencing-loop-limit` on hosts with systemd and Corosync, whose fenced nodes boot again. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { buildPackage, formCluster, installPackage, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { debianRepository } from '../harness/debian/image.js';
import { hasPreviousCommit, PREVIOUS_COMMIT, previousBuild } from '../harness/debian/releases.js';
import { runStages } from '../harness/debian/scenario.js';

const PACKAGES = ['sbd', 'pacemaker-common'];
const DUMMY = '/usr/lib/ocf/resource.d/pacemaker/Dummy';
/** A container has no watchdog, but ends if sbd reboots it. */
const SBD_SETTINGS =
  'SBD_PACEMAKER=yes\nSBD_SYNC_RESOURCE_STARTUP=yes\nSBD_WATCHDOG_DEV=/dev/null\nSBD_WATCHDOG_TIMEOUT=30\nSBD_MOVE_TO_ROOT_CGROUP=no\n';
const BOOT_ID = '/proc/sys/kernel/random/boot_id';
const UNITS = 'systemctl is-active corosync pacemaker metronome-hold | xargs';
const HELD = /^inactive inactive active$/m;
const START_GRACE_SECONDS = 15;
const TIMER = '[Timer]\nOnBootSec=5s\nAccuracySec=1s\n[Install]\nWantedBy=timers.target\n';
const DECISIONS = "journalctl -q -b -u pacemaker | grep -c 'Staying out .* To join, run: crm cluster start'";
const WHY = /held out of the cluster by fencing-loop-limit after 2 fencings, the last at .*site failed there/;

/** Corosync can hang in retransmissions if a node returns before a peer has noticed that its link was down. */
async function untilHeld(hosts: DebianHosts): Promise<void> {
  await hosts.until('node3', UNITS, HELD);
  for (const peer of ['node1', 'node2']) await hosts.until(peer, 'corosync-cfgtool -s', /3:\s+disconnected/);
}

const untilServing = (hosts: DebianHosts, node: string): Promise<string> =>
  hosts.until(node, 'crm_mon -1r', /partition with quorum.*site\s[^\n]*Started node/s);

/** Runs a script on the held node, which must start the cluster and stay out again. */
async function decidesAgain(hosts: DebianHosts, script: string): Promise<void> {
  const before = Number(await hosts.run('node3', DECISIONS));
  await hosts.run('node3', script);
  await hosts.until('node3', `test $(${DECISIONS}) -gt ${before}`);
  await untilHeld(hosts);
  await hosts.until('node1', 'crm status', WHY);
}

/** Breaks the service on the node that runs it, and repairs it once the node is held. */
async function holdAgain(hosts: DebianHosts): Promise<void> {
  await hosts.until('node1', 'crm_mon -1', /site\s.*Started node3/);
  await hosts.run('node3', 'touch broken; sync');
  await untilHeld(hosts);
  await hosts.run('node3', 'rm broken; sync');
}

const hasPrevious = hasPreviousCommit();

function prepare(): void {
  debianRepository(['corosync']);
  if (hasPrevious) previousBuild();
}

if (withDebianHosts(PACKAGES, prepare))
  t.test('a node that boots into the same failure', { timeout: 0 }, (t) =>
    runStages(
      t,
      { count: 3, packages: PACKAGES },
      {
        'stays out after its second fencing': async (t, hosts) => {
          await installPackage(hosts);
          await formCluster(hosts);
          await hosts.run(
            'node1',
            `crm configure primitive site ocf:pacemaker:Dummy op monitor interval=2s
            crm -w configure location home site 100: node3`,
          );
          await hosts.run('node3', `sed -i '1a [ ! -e /root/broken ] || exit 1' ${DUMMY}; touch broken; sync`);
          await untilHeld(hosts);
          await untilServing(hosts, 'node1');
          t.same(hosts.fenced, ['reboot node3', 'reboot node3']);
        },

        'status, why and health give the cause and the remedy': async (t, hosts) => {
          for (const command of ['crm status', 'pcs status', 'crm cluster health']) {
            const { output } = await hosts.attempt('node1', command);
            t.match(output, WHY, command);
            t.match(output, 'crm cluster start node3', command);
          }
          t.match(await hosts.run('node1', 'crm resource why site node3'), /held out by fencing-loop-limit/);
          t.match((await hosts.attempt('node3', 'crm status')).output, /This node is held out of the cluster/);
        },

        'stays out after a reboot': async (t, hosts) => {
          await hosts.reboot('node3');
          await untilHeld(hosts);
          t.equal(hosts.fenced.length, 2);
        },

        'stays out when Corosync is reconfigured or upgraded': async (t, hosts) => {
          const repository = debianRepository(['corosync']);
          const [deb = ''] = readdirSync(repository).filter((name) => name.endsWith('.deb'));
          await hosts.upload('node3', join(repository, deb), '/root/corosync.deb');
          await decidesAgain(hosts, 'dpkg-reconfigure corosync');
          await decidesAgain(hosts, 'dpkg -i corosync.deb');
          t.equal(hosts.fenced.length, 2);
        },

        'stays out after systemctl start': async (t, hosts) => {
          await decidesAgain(hosts, 'systemctl start pacemaker');
          await decidesAgain(hosts, 'systemctl start corosync; systemctl start pacemaker');
          await decidesAgain(hosts, 'systemctl restart corosync; systemctl restart pacemaker');
          t.equal(hosts.fenced.length, 2);
        },

        'stays out when a timer starts it': async (t, hosts) => {
          await hosts.write('node3', '/etc/systemd/system/pacemaker.timer', TIMER);
          await hosts.run('node3', 'crm cluster disable; systemctl enable pacemaker.timer');
          await hosts.reboot('node3');
          await untilHeld(hosts);
          t.equal(hosts.fenced.length, 2);
          t.notMatch((await hosts.attempt('node1', 'crm cluster health')).output, /enabled at boot/);
          await hosts.run('node3', 'systemctl disable --now pacemaker.timer; crm cluster enable; sync');
        },

        'returns when quorum needs it': async (t, hosts) => {
          await hosts.run('node3', 'rm broken');
          hosts.bootsAfterFencing = false;
          await hosts.crash('node2');
          await hosts.until('node1', 'crm_mon -1', /Online: \[ node1 node3 \].*OFFLINE: \[ node2 \]/s);
          await untilServing(hosts, 'node1');
          t.notMatch(await hosts.run('node1', 'crm status'), /is held/);
          hosts.bootsAfterFencing = true;
          await hosts.boot('node2');
          await waitForNodes(hosts);
        },

        'is stopped and started by an operator': async (t, hosts) => {
          await hosts.until('node1', 'crm_mon -1', /site\s.*Started node3/);
          await hosts.run('node3', 'touch broken; sync');
          await untilHeld(hosts);
          await hosts.run('node1', 'crm cluster stop node3');
          t.match(await hosts.run('node3', UNITS), /^inactive inactive inactive$/m);
          await hosts.reboot('node3');
          await untilHeld(hosts);
          await hosts.run('node3', 'rm broken');
          await hosts.run('node1', 'crm cluster start node3');
          await waitForNodes(hosts);
          t.match(await hosts.run('node3', UNITS), /^active active inactive$/m);
        },

        'is released by pcs, even if Corosync has run for a while': async (t, hosts) => {
          await holdAgain(hosts);
          await hosts.run('node3', 'systemctl stop metronome-hold; systemctl start corosync');
          await hosts.until('node3', `test $(ps -o etimes= -C corosync) -gt ${START_GRACE_SECONDS}`);
          await hosts.run('node3', 'pcs cluster start');
          await waitForNodes(hosts);
          t.match(await hosts.run('node3', UNITS), /^active active inactive$/m);
        },

        'is released by a member that runs the previous release': async (t, hosts) => {
          if (!hasPrevious) return void t.pass('released', { skip: `needs commit ${PREVIOUS_COMMIT}` });
          await hosts.upload('node1', buildPackage('deb', previousBuild()), '/root/previous.deb');
          await hosts.run('node1', 'dpkg -i previous.deb; crm cluster restart');
          await waitForNodes(hosts);
          for (const verb of ['start', 'restart']) {
            await holdAgain(hosts);
            await hosts.run('node1', `crm cluster ${verb} node3`);
            await waitForNodes(hosts);
            t.match(await hosts.run('node3', UNITS), /^active active inactive$/m, verb);
          }
          await hosts.upload('node1', buildPackage('deb'), '/root/current.deb');
          await hosts.run('node1', 'dpkg -i current.deb; crm cluster restart');
          await waitForNodes(hosts);
        },

        "Corosync's package also starts it alone on a stopped node that was never held": async (t, hosts) => {
          await hosts.run('node2', 'crm cluster stop; dpkg-reconfigure corosync');
          t.match(await hosts.run('node2', UNITS), /^active inactive inactive$/m);
          await hosts.run('node2', 'crm cluster start');
          await waitForNodes(hosts);
        },

        'joins after a clean reboot': async (t, hosts) => {
          const fenced = [...hosts.fenced];
          await hosts.reboot('node3');
          await waitForNodes(hosts);
          t.same(hosts.fenced, fenced);
        },

        'a drill does not count': async (t, hosts) => {
          const before = hosts.fenced.length;
          await hosts.until('node1', 'crm_mon -1', /site\s.*Started node3/);
          const boot = (await hosts.run('node3', `cat ${BOOT_ID}`)).trim();
          await hosts.attempt('node3', 'crm cluster crash_test --kill-corosync --force');
          await hosts.until('node3', `test "$(cat ${BOOT_ID})" != ${boot} && crm_mon -1`, /site\s.*Started node3/);
          t.same(hosts.fenced.slice(before), ['reboot node3']);
        },

        'stays out with sbd, which does not reset it': async (t, hosts) => {
          await hosts.run('node1', 'crm cluster stop --all');
          await hosts.each(async (host) => {
            await hosts.write(host, '/etc/default/sbd', SBD_SETTINGS);
            await hosts.run(host, 'systemctl enable sbd');
          });
          await hosts.run('node1', 'crm cluster start --all');
          await hosts.until('node1', 'crm_mon -1', /site\s.*Started node3/);
          const before = hosts.fenced.length;
          await hosts.run('node3', 'systemctl is-active sbd; touch broken; sync');
          await untilHeld(hosts);
          t.same(hosts.fenced.slice(before), ['reboot node3', 'reboot node3']);
          t.match(await hosts.run('node3', 'systemctl show -p ActiveState -p Result sbd'), /success.*inactive/s);
          await hosts.run('node3', 'rm broken; crm cluster start; systemctl is-active sbd');
          await waitForNodes(hosts);
        },

        'a start condition that fails is reported': async (t, hosts) => {
          await hosts.run('node1', 'crm cluster stop node3');
          const condition = "[Service]\nExecCondition=/bin/sh -c 'echo copy the database again; exit 1'\n";
          await hosts.write('node3', '/etc/systemd/system/corosync.service.d/guard.conf', condition);
          await hosts.run('node3', 'systemctl daemon-reload');
          for (const [node, command] of [
            ['node1', 'crm cluster start node3'],
            ['node3', 'pcs cluster start'],
          ] as const) {
            const { status, output } = await hosts.attempt(node, command);
            t.not(status, 0, command);
            t.match(output, /start condition.*copy the database again/s, command);
          }
        },
      },
    ),
  );
