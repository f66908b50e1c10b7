/** The rpm and the tarball, on a fresh Debian host. */
import { existsSync } from 'node:fs';
import t from 'tap';
import { buildPackage } from '../harness/debian/cluster.js';
import { GATEWAY, withDebianHosts } from '../harness/debian/hosts.js';
import { followManual } from '../harness/debian/manual.js';
import { hasPreviousCommit, PREVIOUS_COMMIT, previousBuild } from '../harness/debian/releases.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PACKAGES = ['nftables', 'rpm'];
const INSTALL_RPM = 'rpm --force-debian --nodeps -i metronome.rpm';
const DIRECTOR = 'virtual=192.168.1.1:80\n\treal=192.168.1.254:80 masq\n\tchecktype=on\n';

const STAGES: Record<string, Stage> = {
  async 'the rpm'(t, hosts) {
    if (!existsSync('/usr/bin/rpmbuild')) return t.plan(0, 'rpmbuild is missing');
    const run = (script: string) => hosts.run('node2', script);
    await hosts.upload('node2', buildPackage('rpm'), '/root/metronome.rpm');
    await run('dpkg -r pacemaker-resource-agents; userdel -f hacluster; groupdel haclient');
    if (process.arch === 'x64') {
      const onOldCpu = `sed s/sse4_2// /proc/cpuinfo > cpu; unshare -m sh -c 'mount --bind cpu /proc/cpuinfo; ${INSTALL_RPM}'`;
      t.match(await hosts.attempt('node2', onOldCpu), { status: 1, output: /needs an x86-64-v2 CPU/ });
    }
    await run(`${INSTALL_RPM}; crm cluster init -y --no-fencing`);
    const launcher = 'cat /proc/$(systemctl show --value -p MainPID pacemaker)/comm';
    t.equal(
      await run(`readlink -f /usr/sbin/pacemakerd; ${launcher}`),
      '/usr/lib/metronome/start-daemon\npacemakerd\n',
    );
    await run(
      `crm configure primitive net ocf:pacemaker:ping host_list='${GATEWAY} node1 node9' multiplier=7 attempts=1 dampen=0`,
    );
    await run('crm configure primitive mark ocf:pacemaker:attribute');
    await hosts.until('node2', 'crm_mon -1A', /opa-mark\s+: 1.*pingd\s+: 14/s);
    t.match(await run('crm ra info ocf:pacemaker:controld'), 'dlm_controld');
    t.match(await hosts.attempt('node2', '/usr/lib/ocf/resource.d/pacemaker/controld monitor'), { status: 7 });
    await hosts.write('node2', '/etc/ha.d/ldirectord.cf', DIRECTOR);
    await run('systemctl start ldirectord');
    await hosts.until('node2', 'metronome ipvsadm -L -n', /192\.168\.1\.254:80/);
    await run('systemctl reload ldirectord; rpm --force-debian -e metronome; test ! -e /usr/sbin/crm');
    t.match(await run('cat /var/lib/pacemaker/cib/cib.xml'), 'id="mark"');
  },

  async 'the tarball'(t, hosts) {
    await hosts.upload('node1', buildPackage('tar'), '/root/metronome-test.tar');
    await followManual(hosts, 'install', 'Tarball');
    t.match(await hosts.run('node1', '/opt/metronome/sbin/crm ra list ocf metronome'), 'Stateful');
    t.equal(await hosts.run('node1', 'test ! -e /usr/sbin/crm; dpkg --verify pacemaker-resource-agents'), '');
    t.match(await hosts.attempt('node1', './metronome-*/install.sh --prefix here'), { status: 64 });
    await hosts.run('node1', 'install -D /bin/true /opt/pacemaker/sbin/pacemakerd');
    for (const options of ['--destdir=', '--prefix /opt/pacemaker'])
      t.match(await hosts.attempt('node1', `./metronome-*/install.sh ${options}`), { status: 64 }, options);
    const second = './metronome-*/install.sh --prefix /opt/second';
    const left = await hosts.run('node1', `${second}; ${second} --uninstall; ls /usr/lib/ocf/resource.d/metronome`);
    t.match(left, 'Stateful', 'removing a second installation keeps the agents of the first');
  },

  async 'the tarball over a running previous release'(t, hosts) {
    if (!hasPreviousCommit()) return t.plan(0, 'the release is not in this clone');
    const run = (script: string) => hosts.run('node1', script);
    await hosts.upload('node1', buildPackage('tar', previousBuild()), '/run/release.tar');
    await run(
      'tar -xf /run/release.tar -C /run; sh /run/metronome-0*/install.sh; rm -r /run/release.tar /run/metronome-0*',
    );
    await run('systemctl stop corosync; crm cluster init -y --no-fencing');
    await run('crm -w configure primitive one ocf:heartbeat:Dummy; ./metronome-*/install.sh');
    const pid = (await run('pgrep -x pacemaker-attrd')).trim();
    await run(`kill -KILL ${pid}`);
    await hosts.until('node1', `test ! -e /proc/${pid}; attrd_updater -n respawned -U 1`);
    t.match(
      await run('crm cluster upgrade --status'),
      new RegExp(`node1: runs \\S*${PREVIOUS_COMMIT.slice(0, 7)} .*; installed`),
    );
    t.match(await run('crm cluster upgrade -y'), '1 resources kept running');
    t.notMatch(await run('crm cluster upgrade --status'), 'installed');
    t.match(await run('crm cib log'), 'cluster upgrade: end maintenance');
  },
};

if (withDebianHosts(PACKAGES, () => hasPreviousCommit() && previousBuild()))
  t.test('other packages', (t) => runStages(t, { count: 2, packages: PACKAGES }, STAGES));
