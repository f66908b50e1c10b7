/** From Debian 13's Pacemaker 3.0 to metronome and back, while the services keep running. */
import './release.js';
import t from 'tap';
import { buildPackage, shareSshKey, waitForNodes } from '../../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../../harness/debian/hosts.js';
import { corosyncConf, PACKAGES } from '../../harness/debian/pacemaker.js';
import { runStages, type Stage } from '../../harness/debian/scenario.js';

const OUR_CRM = '/opt/metronome/sbin/crm';

const CONFIGURATION = `primitive power stonith:fence_power
primitive vip IPaddr2 params ip=192.168.1.100 op monitor interval=10s
primitive app ocf:pacemaker:Dummy op monitor interval=10s
primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
group web vip app
clone db-clone db meta promotable=true`;

/** The agents create these files when they start or promote a resource, so a restart changes their times. */
const services = (hosts: DebianHosts): Promise<string[]> =>
  hosts.each((host) =>
    hosts.run(host, "find /run -name 'Dummy-*' -o -name 'Stateful-*' | xargs stat -c '%n %y'; ip -o -4 address"),
  );

/** The units, and the files that a migration may add or change. */
const SYSTEM_FILES =
  'systemctl cat pacemaker pcsd; ls /etc/systemd/system /etc/profile.d /usr/sbin; cat /etc/default/pacemaker';
let original: string[] = [];

const migrates =
  (options: string, stack: RegExp): Stage =>
  async (t, hosts) => {
    const before = await services(hosts);
    t.match(before.join(''), /Dummy-app.*192\.168\.1\.100/s);
    await hosts.run('node1', `crm_attribute -n site -v 'before${options}'`);
    t.match(await hosts.run('node1', `${OUR_CRM} cluster migrate ${options} -y`), / resources kept running\n$/);
    t.match(await hosts.run('node2', 'crm_mon -1'), stack);
    t.equal(await hosts.run('node2', 'crm_attribute -n site -Gq'), `before${options}\n`);
    t.same(await services(hosts), before, 'nothing was restarted');
    t.same(hosts.fenced, []);
  };

const STAGES: Record<string, Stage> = {
  async 'Pacemaker runs the services'(t, hosts) {
    await shareSshKey(hosts);
    const tarball = buildPackage('tar');
    await hosts.each(async (host) => {
      await hosts.run(host, `systemctl stop pacemaker corosync; rm -f /var/lib/pacemaker/cib/*`);
      await hosts.write(host, '/etc/corosync/corosync.conf', corosyncConf(hosts.names));
      await hosts.upload(host, tarball, '/root/metronome.tar');
      await hosts.run(host, 'tar -xf metronome.tar; ./metronome-*/install.sh --prefix /opt/metronome');
    });
    await hosts.each((host) => hosts.run(host, 'systemctl start pacemaker'));
    await waitForNodes(hosts);
    await hosts.run('node1', 'crm --force configure load update -', CONFIGURATION);
    t.match(await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: /), /version 3\.0\./);
    original = await hosts.each((host) => hosts.run(host, SYSTEM_FILES));
  },
  'metronome takes over': migrates('', /metronome/),
  async 'the health check reports a redirection that an rpm update has overwritten'(t, hosts) {
    const health = async () => (await hosts.attempt('node1', `${OUR_CRM} cluster health`)).output;
    await hosts.run('node2', 'cp --remove-destination /usr/sbin/crm_node{.displaced,}');
    t.match(await health(), /node2.*has replaced crm_node in \/usr\/sbin/);
    t.match((await hosts.attempt('node1', `${OUR_CRM} cluster migrate -y`)).output, 'already running');
    t.notMatch(await health(), 'has replaced');
  },
  'Pacemaker takes over again': migrates('--back', /DC: node\d \(version 3\.0\.\d+-(?!metronome)/),
  async 'nothing is left behind'(t, hosts) {
    t.same(await hosts.each((host) => hosts.run(host, SYSTEM_FILES)), original);
  },
};

if (withDebianHosts(PACKAGES)) t.test('a migration', (t) => runStages(t, { count: 2, packages: PACKAGES }, STAGES));
