/** The commands of docs/upgrade-and-backup.md: from the previous release to this build, to a future one, and back. */

import t, { type Test } from 'tap';
import { PROTOCOL_VERSIONS } from '../../lib/os/versions.js';
import { buildPackage, formCluster, installPackage, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual, runBlock } from '../harness/debian/manual.js';
import {
  futurePackage,
  hasPreviousCommit,
  OUTDATED_ID,
  OUTDATED_PROTOCOL,
  outdatedPackage,
  PREVIOUS_COMMIT,
  previousBuild,
} from '../harness/debian/releases.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { acknowledged, whileWriting } from '../harness/debian/writer.js';

const PAGE = 'upgrade-and-backup';
const { max: VERSION } = PROTOCOL_VERSIONS;

const RESOURCES = `primitive vip IPaddr2 params ip=192.168.1.100 cidr_netmask=24 op monitor interval=10s
primitive service systemd:sleeper op monitor interval=10s
group web vip service meta resource-stickiness=1000
location web-start web 100: node3
primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
clone dbs db meta promotable=true
commit`;

/** Changes when a resource is started, stopped, promoted or demoted. */
const RESOURCE_TRACES = `systemctl show -p InvocationID sleeper; stat -c '%i %z' /run/Stateful-*; ip -o -4 address
  grep -E 'Result of (start|stop|promote|demote) operation for (vip|service|db)' /var/log/pacemaker/pacemaker.log`;

async function unnoticed(t: Test, hosts: DebianHosts, task: () => Promise<unknown>): Promise<void> {
  const traces = async () => [...hosts.fenced, ...(await hosts.each((host) => hosts.run(host, RESOURCE_TRACES)))];
  const before = await traces();
  await whileWriting(t, hosts, task);
  t.same(await traces(), before, 'no resource was restarted and no node fenced');
  t.notMatch(await hosts.run('node1', 'cibadmin -Q -o crm_config'), 'maintenance-mode');
}

async function install(hosts: DebianHosts, file: string): Promise<void> {
  await hosts.each((host) => hosts.upload(host, file, '/root/metronome.deb'));
  await followManual(hosts, PAGE, 'Install the new package');
}

const status = (hosts: DebianHosts): Promise<string> => hosts.run('node1', '/usr/sbin/crm cluster upgrade --status');

/**
 * Starts node3 on a build that the others cannot work with, then on its own again.
 * @returns `crm status` meanwhile
 */
async function startIncompatible(hosts: DebianHosts, launcher: string): Promise<string> {
  await hosts.run(
    'node3',
    `systemctl stop pacemaker; rm -r /run/metronome; systemd-run -G -u other -p KillSignal=KILL ${launcher}`,
  );
  await hosts.until('node3', '! systemctl is-active corosync');
  await hosts.until('node1', 'corosync-quorumtool -s', /^Nodes:\s+2$/m);
  const { output } = await hosts.attempt('node1', '/usr/sbin/crm status');
  await hosts.run('node3', 'systemctl stop other || true; rm -r /run/metronome; systemctl start pacemaker');
  await waitForNodes(hosts);
  return output;
}

const STAGES: Record<string, Stage> = {
  async 'the previous release runs the services'(_, hosts) {
    await hosts.each((host) =>
      hosts.write(host, '/etc/systemd/system/sleeper.service', '[Service]\nExecStart=sleep infinity\n'),
    );
    await installPackage(hosts, buildPackage('deb', previousBuild()));
    await formCluster(hosts);
    await hosts.run('node1', 'crm -w configure', RESOURCES);
    await hosts.run('node1', 'crm_shadow -b -c draft; CIB_shadow=draft crm_attribute -n drafted -v yes');
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /service.*Started node3.*Promoted: \[/s);
  },

  async 'from the release to this build, back, and again'(t, hosts) {
    const history = await hosts.run('node1', 'crm_attribute -n era -v released; crm cib log');
    t.match(history, 'era');
    await install(hosts, buildPackage('deb'));
    await unnoticed(t, hosts, async () => {
      t.match(await followManual(hosts, PAGE, 'Restart the daemons'), 'node1, then node2, then node3');
      await followManual(hosts, PAGE, 'Go back');
      t.match(await status(hosts), new RegExp(`(runs \\S*${PREVIOUS_COMMIT.slice(0, 7)}.*){3}`, 's'));
      await hosts.run('node1', '/usr/sbin/crm cluster upgrade -y');
    });
    t.match(await status(hosts), `works at protocol version ${VERSION}`);
    t.match(await hosts.run('node1', 'crm cib log 10000'), 'era -v released');
    t.match(await hosts.run('node1', 'crm -c draft configure show'), 'drafted=yes');
    t.equal(await hosts.run('node1', 'find /var/lib/pacemaker/{cib,pengine} /var/log/pacemaker -user root'), '');
  },

  async 'a daemon respawns on its own build after an installation'(t, hosts) {
    await install(hosts, futurePackage());
    const pid = (await hosts.run('node1', 'pgrep -x pacemaker-attrd')).trim();
    await hosts.run('node1', `kill -KILL ${pid}`);
    await hosts.until('node1', `test ! -e /proc/${pid}; attrd_updater -n respawned -U 1`);
    t.match(await status(hosts), /node1: runs \S+(?<!next) \(protocol \S+\); installed: \S+next/);
  },

  async 'an interrupted upgrade of one node resumes on another'(t, hosts) {
    await unnoticed(t, hosts, async () => {
      const gate = "[Service]\nExecStopPost=sh -c 'touch /run/held; while [ -e /run/held ]; do sleep 0.1; done'\n";
      await hosts.write('node2', '/run/systemd/system/pacemaker.service.d/gate.conf', gate);
      await hosts.run('node2', 'systemctl daemon-reload');
      await hosts.run('node3', 'systemd-run -u upgrade -p KillSignal=KILL crm cluster upgrade -y node2');
      await hosts.until('node2', 'test -e /run/held');
      t.match((await hosts.attempt('node1', 'crm cluster upgrade -y')).output, 'Another upgrade is running on node3');
      await hosts.run('node3', 'systemctl stop upgrade');
      await hosts.run(
        'node2',
        'rm /run/held /run/systemd/system/pacemaker.service.d/gate.conf; systemctl daemon-reload',
      );
      t.match(await status(hosts), /node2: stopped.*unfinished upgrade/s);
      t.match(await followManual(hosts, PAGE, 'Upgrade one node first'), 'Resuming');
    });
    t.match(await status(hosts), new RegExp(`node2: runs \\S+next.*protocol version ${VERSION}`, 's'));
  },

  async 'a failover works in the mixed state'(t, hosts) {
    hosts.bootsAfterFencing = false;
    await whileWriting(t, hosts, async () => {
      await hosts.crash('node3');
      await hosts.until('node1', 'crm_mon -1', /service.*Started node[12]/);
      await hosts.run('node1', 'ping -c 1 -w 60 192.168.1.100');
      await hosts.boot('node3');
      await waitForNodes(hosts);
    });
    t.same(hosts.fenced, ['reboot node3']);
  },

  async 'node by node to the higher protocol version, and back'(t, hosts) {
    await unnoticed(t, hosts, async () => {
      t.match(await followManual(hosts, PAGE, 'Restart the daemons'), `works at protocol version ${VERSION + 1}`);
      t.match(await followManual(hosts, PAGE, 'Go back'), 'node1, then node2, then node3');
    });
    t.match(await status(hosts), new RegExp(`(installed: \\S+next.*){3}protocol version ${VERSION}`, 's'));
    const findErrors = "grep -E 'invalid or unknown message|CIB differs' /var/log/pacemaker/pacemaker.log || true";
    t.same(await hosts.each((host) => hosts.run(host, findErrors)), ['', '', '']);
  },

  async 'a node without a common protocol version is kept out'(t, hosts) {
    const outdated = outdatedPackage();
    await hosts.each((host) => hosts.upload(host, outdated, '/root/outdated.deb'));
    await hosts.run('node3', 'dpkg -x outdated.deb /opt/outdated');
    const before = await hosts.run('node1', 'crm_resource --locate -r web');
    t.match(
      await startIncompatible(hosts, '/opt/outdated/usr/sbin/pacemakerd'),
      `node3 cannot join: its protocol version is ${OUTDATED_PROTOCOL}`,
    );
    t.notMatch(await hosts.run('node1', 'crm status'), 'cannot join');
    t.equal(await hosts.run('node1', 'crm_resource --locate -r web'), before);
    t.same(hosts.fenced, ['reboot node3']);
  },

  async 'backup and restore'(t, hosts) {
    await followManual(hosts, PAGE, 'Back up');
    t.match(await hosts.run('node1', 'tar -xOf cluster.tar.bz2 cib.xml'), `"${[...acknowledged.keys()].at(-1)}"`);
    await hosts.run('node1', 'crm configure delete web-start');
    await followManual(hosts, PAGE, 'Restore');
    t.match(await hosts.run('node1', 'crm configure show'), 'web-start');
  },

  async 'an old release is refused, and upgrades by a full stop even if its build is pinned'(t, hosts) {
    const kept = `/usr/lib/metronome-builds/${OUTDATED_ID}`;
    await hosts.run('node1', 'crm cluster stop --all');
    // Going back has left the drop-ins, which now pin the old build.
    const pin = `sed -i 's,/usr/lib/metronome-builds/[^/]*,${kept},' /etc/systemd/system/*/stack.conf /etc/profile.d/cluster-stack.sh`;
    await hosts.each((host) =>
      hosts.run(host, `dpkg -i outdated.deb; ${pin}; systemctl daemon-reload; systemctl restart pcsd`),
    );
    await hosts.run('node1', 'crm cluster start --all');
    await waitForNodes(hosts);
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /service.*Started.*Promoted: \[/s);
    const read = () => hosts.run('node1', `${kept}/bin/cibadmin -Q -o configuration`);
    const [configuration, fenced] = [await read(), [...hosts.fenced]];
    await install(hosts, buildPackage('deb'));
    const refusal = await hosts.attempt('node1', '/usr/sbin/crm cluster upgrade -y');
    t.match(refusal, { status: 1, output: /node1 runs 0\.6\.0.*crm cluster stop --all/s });
    t.equal(await read(), configuration);

    const [, stop = 'false'] = /'(\S+ cluster stop --all)'/.exec(refusal.output) ?? [];
    await hosts.run('node1', stop);
    for (const block of blocksOf(PAGE, 'Upgrade from 0.8.0 or earlier').slice(1)) await runBlock(hosts, block);
    await waitForNodes(hosts);
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /service.*Started.*Promoted: \[/s);
    t.notMatch(await status(hosts), /installed|stopped/);
    t.same(await hosts.each((host) => hosts.run(host, 'ls -l /proc/[0-9]*/exe 2>&1 | grep outdated || true')), [
      '',
      '',
      '',
    ]);
    t.match(await hosts.run('node1', 'crm configure show'), /web-start.*era=released/s);
    t.same(hosts.fenced, fenced);
  },
};

if (!hasPreviousCommit()) t.plan(0, `commit ${PREVIOUS_COMMIT} is not in this clone`);
else if (withDebianHosts([], previousBuild)) t.test('upgrades', (t) => runStages(t, { count: 3 }, STAGES));
