/** "Go back to Pacemaker" of docs/recovery.md, with Debian's packages. node1 has the deb, and node2 the tarball. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { buildPackage, buildPackages, formCluster, waitForNodes } from '../../harness/debian/cluster.js';
import { withDebianHosts } from '../../harness/debian/hosts.js';
import { debianRepository } from '../../harness/debian/image.js';
import { blocksOf, runBlock } from '../../harness/debian/manual.js';
import { PACKAGES } from '../../harness/debian/pacemaker.js';
import { runStages, type Stage } from '../../harness/debian/scenario.js';

/** The image keeps only the dependencies of Pacemaker's packages. */
const PREPARE = `systemctl stop pacemaker
apt-get purge -y ${PACKAGES.join(' ')}
rm -f /var/lib/pacemaker/cib/* /etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/srv/apt ./' > /etc/apt/sources.list
apt-get update`;

const CONFIGURATION = `primitive vip IPaddr2 params ip=192.168.1.100 op monitor interval=10s
primitive app ocf:pacemaker:Dummy op monitor interval=10s
group web vip app
location prefer web 100: node2
property fencing-action=off`;

const install: Stage = async (t, hosts) => {
  const repository = debianRepository(PACKAGES);
  await hosts.each(async (host) => {
    for (const name of readdirSync(repository)) await hosts.upload(host, join(repository, name), `/srv/apt/${name}`);
    await hosts.run(host, PREPARE);
  });
  for (const [at, file] of buildPackages('deb').entries()) await hosts.upload('node1', file, `/root/${at}.deb`);
  await hosts.run('node1', 'apt-get install -y ./*.deb');
  await hosts.upload('node2', buildPackage('tar'), '/root/metronome.tar');
  await hosts.run('node2', 'tar -xf metronome.tar; ./metronome-*/install.sh');
  await formCluster(hosts);
  await hosts.run('node1', 'crm -w configure load update -', CONFIGURATION);
  for (const line of ['crm cluster downgrade 3.0', './metronome-*/install.sh --uninstall'])
    t.match(await hosts.attempt('node2', `! ${line}`), { status: 0, output: /is running/ }, line);
};

const goBack =
  (version: string): Stage =>
  async (t, hosts) => {
    for (const block of blocksOf('recovery', 'Go back to Pacemaker')) {
      const script = block.script.replace('3.0.0', version);
      const only = script.includes('apt purge') ? ['node1'] : script.includes('install.sh') ? ['node2'] : block.hosts;
      await runBlock(hosts, { hosts: only, script });
    }
    await waitForNodes(hosts);
    const status = await hosts.until('node2', 'crm_mon -1', /app\s.*Started node2/);
    t.match(status, `(version ${version}-`);
    t.notMatch(status, 'metronome');
    t.same(hosts.fenced, []);
    t.equal(await hosts.run('node2', 'find /usr/local/sbin /usr/local/lib ! -type d'), '');
    await hosts.run('node2', 'crm_verify -L; crm_attribute -n site -v back; systemctl is-enabled pacemaker');
    await hosts.crash('node2');
    await hosts.until('node1', 'ip -o address', /192\.168\.1\.100/);
    t.same(hosts.fenced, ['off node2'], 'Pacemaker honours the renamed property');
  };

/** @param version of the Pacemaker in the hosts' Debian release */
export function testWayBack(version: string): void {
  if (!withDebianHosts(PACKAGES, () => debianRepository(PACKAGES))) return;
  const stages = { 'metronome creates the cluster': install, 'Pacemaker takes it over': goBack(version) };
  t.test(`back to Pacemaker ${version}`, (t) => runStages(t, { count: 2, packages: PACKAGES }, stages));
}
