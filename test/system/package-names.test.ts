/** Asks apt for the packages that metronome replaces, as Ansible, Puppet, Salt and sos do. */
import { basename } from 'node:path';
import t from 'tap';
import { buildPackages } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const NAMES = 'pacemaker pacemaker-cli-utils crmsh pcs ldirectord';
const UNIT = '[Service]\\nExecStart=/bin/sleep infinity\\n';

const PUBLISH = `mkdir -p /srv/apt; cd /srv/apt
publish() {
  mkdir -p $1/DEBIAN
  printf "Package: $1\\nVersion: $2\\nArchitecture: all\\nMaintainer: none\\nDescription: stand-in\\n$3" > $1/DEBIAN/control
  dpkg-deb --build $1
  { cat $1/DEBIAN/control; printf "Filename: $1.deb\\nSize: $(stat -c %s $1.deb)\\nSHA256: $(sha256sum < $1.deb | cut -c-64)\\n\\n"; } >> Packages
}`;

/** Stand-ins with the distributions' relations, newer than what metronome provides. Their units are in /lib. */
const PUBLISH_DEBS = `${PUBLISH}
mkdir -p {pacemaker,pcs}/lib/systemd/system pcs/usr/sbin
printf '${UNIT}' | tee pacemaker/lib/systemd/system/pacemaker.service pcs/lib/systemd/system/pcsd{,-ruby}.service
echo upstream > pcs/usr/sbin/pcs
publish pacemaker 3.1.0-1 'Conflicts: pacemaker-remote\\n'
publish pacemaker-remote 3.1.0-1 'Conflicts: pacemaker\\n'
publish pacemaker-cli-utils 3.1.0-1 'Depends: pacemaker | pacemaker-remote\\n'
publish crmsh 5.1.0-1 'Depends: pacemaker-cli-utils\\n'
publish pcs 0.13.0-1 'Recommends: pacemaker (>= 2.0)\\nBreaks: pacemaker (<< 2.0)\\n'
publish ldirectord 1:4.16.0-1
publish booth-pacemaker 1.2-1 'Depends: pacemaker\\n'
rm -f /etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/srv/apt ./' > /etc/apt/sources.list
apt-get update`;

/** Ubuntu 24.04 has no resource-agents. */
const BECOME_UBUNTU = `apt-get purge -y metronome resource-agents
${PUBLISH}
publish resource-agents-common 1:4.13.0-1ubuntu4
publish resource-agents-base 1:4.13.0-1ubuntu4 'Depends: resource-agents-common\\n'
publish resource-agents-extra 1:4.13.0-1ubuntu4 'Depends: resource-agents-base\\n'
publish pacemaker-resource-agents 2.1.6-5ubuntu2 'Depends: resource-agents-base\\n'
apt-get update`;

const STAGES: Record<string, Stage> = {
  async 'dpkg -i over pcs keeps our unit'(t, hosts) {
    for (const file of buildPackages('deb')) await hosts.upload('node1', file, `/root/${basename(file)}`);
    await hosts.run('node1', PUBLISH_DEBS);
    await hosts.run('node1', 'apt-get install -y --no-install-recommends pcs; dpkg -i metronome_*.deb');
    t.equal(await hosts.run('node1', 'dpkg --verify metronome'), '');
  },

  async 'without the aliases, apt keeps metronome'(t, hosts) {
    const output = await hosts.run('node1', `apt-get install -y ${NAMES} booth-pacemaker; apt-get -y dist-upgrade`);
    t.notMatch(output, /REMOVED/);
    t.match(await hosts.run('node1', 'pcs --version'), '0.12.3');
  },

  async 'the way back'(t, hosts) {
    await hosts.run('node1', 'apt-get install -y ./metronome-as-*.deb');
    await hosts.run('node1', 'apt remove -y metronome; apt install -y pacemaker pacemaker-cli-utils pcs crmsh');
    t.equal(await hosts.run('node1', 'cat /usr/sbin/pcs'), 'upstream\n');
  },

  async 'the aliases replace running packages, and stay'(t, hosts) {
    const run = (script: string) => hosts.run('node1', script);
    await run('systemctl daemon-reload; systemctl start pacemaker pcsd-ruby; apt-get install -y ./metronome*.deb');
    t.equal((await hosts.attempt('node1', 'pgrep -x sleep')).status, 1, "the distribution's daemons have stopped");
    t.equal(await run('dpkg --verify metronome'), '');
    await run(
      'systemctl start pcsd; apt-get install -y --reinstall ./metronome-as-pcs-*.deb; systemctl is-active pcsd',
    );
    for (const request of [`install ${NAMES}`, 'dist-upgrade'])
      t.match(await run(`apt-get -y ${request}`), '0 upgraded, 0 newly installed, 0 to remove');
    t.match(await run('dpkg --status crmsh'), /install ok installed.*Version: 99\.5/s);
    t.match(await run('/usr/lib/pacemaker/pacemaker-schedulerd metadata'), 'no-quorum-policy', 'as Hawk runs it');
    t.match(await run('apt-cache policy pcs'), 'Candidate: 99.0.12.3', 'Ansible needs a candidate');
    t.match(await run('dpkg-query --show pacemaker pcs'), /^(\w+\t[\d.]+\n){2}$/, 'sos cannot parse an epoch');
  },

  async 'Ubuntu 24.04'(t, hosts) {
    const run = (script: string) => hosts.run('node1', script);
    await run(BECOME_UBUNTU);
    t.match(await run('apt-get install -y ./metronome*.deb'), 'Setting up resource-agents-extra');
    for (const request of [`install ${NAMES}`, 'dist-upgrade'])
      t.match(await run(`apt-get -y ${request}`), '0 upgraded, 0 newly installed, 0 to remove');
  },
};

if (withDebianHosts()) t.test('package names', (t) => runStages(t, { count: 1 }, STAGES));
