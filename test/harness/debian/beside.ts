import { buildPackages, shareSshKey, waitForNodes } from './cluster.js';
import type { DebianHosts } from './hosts.js';
import { corosyncConf } from './pacemaker.js';

/** Makes a new Pacemaker cluster of hosts that have Debian's packages, and installs metronome-tools beside it. */
export async function startPacemaker(hosts: DebianHosts): Promise<void> {
  const [toolsPackage = ''] = buildPackages('deb', undefined, 'tools');
  await shareSshKey(hosts);
  await hosts.each(async (host) => {
    await hosts.run(host, 'systemctl disable --now pcsd pcsd-ruby');
    await hosts.run(host, 'systemctl stop pacemaker corosync; rm -f /var/lib/pacemaker/*/* /var/log/pacemaker/*.log');
    await hosts.write(host, '/etc/corosync/corosync.conf', corosyncConf(hosts.names));
    await hosts.upload(host, toolsPackage, '/root/tools.deb');
    await hosts.run(host, 'dpkg -i tools.deb; rm tools.deb');
  });
  await hosts.each((host) => hosts.run(host, 'systemctl start pacemaker'));
  await waitForNodes(hosts);
}
