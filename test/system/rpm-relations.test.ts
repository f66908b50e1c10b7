/** dnf and zypper resolve our rpms against stand-ins that have the relations of the distributions' packages. */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import t from 'tap';
import { buildPackages } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PACKAGES = ['createrepo-c', 'dnf', 'rpm', 'zypper'];

/** By name: the version, then lines of the spec file. */
type StandIns = Readonly<Record<string, readonly [version: string, ...relations: string[]]>>;

/** All else that metronome requires of the base system. */
const base = (network: string): StandIns[string] => [
  '1',
  `Provides: glibc = 2.34, libstdc++.so.6()(64bit), ${network}, pam, bzip2, findutils, psmisc, tar, grep, sed, coreutils`,
  'Provides: /bin/sh, /usr/sbin/useradd, /usr/sbin/groupadd',
];

const pacemaker = (version: string, provides: string, libraryConflicts: string): StandIns => ({
  corosync: ['3.1.9'],
  'resource-agents': ['4.16.0'],
  pacemaker: [
    version,
    `Requires: pacemaker-cli = ${version}, pacemaker-libs = ${version}, corosync >= 2.0.0, resource-agents`,
    `Provides: ${provides}`,
  ],
  'pacemaker-cli': [version, `Requires: pacemaker-libs = ${version}`],
  'pacemaker-remote': [version, `Requires: pacemaker-cli = ${version}, resource-agents`],
  'pacemaker-libs': [version, `Requires: pacemaker-schemas = ${version}`, `Conflicts: ${libraryConflicts}`],
  'pacemaker-schemas': [version],
  sbd: ['1.5.2', 'Requires: pacemaker-libs'],
});

const rhel = (version: string, pcsVersion: string): StandIns => ({
  base: base('iproute'),
  ...pacemaker(version, `pcmk-cluster-manager = ${version}`, 'sbd < 1.4.0, pcs < 0.11'),
  pcs: [
    pcsVersion,
    `Requires: pcmk-cluster-manager >= ${version}, pacemaker-cli >= ${version}`,
    'Requires: (corosync >= 3.0 if pacemaker), (libknet1-plugins-all if corosync)',
  ],
  'libknet1-plugins-all': ['1.28'],
  'booth-site': ['1.2', 'Requires: pacemaker >= 1.1.8, pacemaker-libs'],
});

const SLES_16: StandIns = {
  base: base('iproute2'),
  ...pacemaker('3.0.1', 'pacemaker-ticket-support = 2.0', 'sbd < 1.5.1'),
  crmsh: ['5.0.1', 'Requires(pre): pacemaker'],
  booth: ['1.2', 'Requires: pacemaker-ticket-support >= 2.0, pacemaker-libs'],
  'SAPHanaSR-angi': ['1.3', 'Requires: crmsh >= 4.4.2+20250526, pacemaker > 2.1.2, resource-agents'],
};

interface PackageManager {
  /** Makes the packages in a directory of /srv available. */
  readonly addRepository: (name: string) => string;
  readonly command: string;
  readonly installFiles: string;
  readonly upgrade: string;
  /** An upgrade that also downgrades to the versions in the repositories. */
  readonly synchronise: string;
}

const DNF: PackageManager = {
  addRepository: (name) => `printf '[${name}]\\nbaseurl=file:///srv/${name}\\n' > /etc/yum.repos.d/${name}.repo`,
  command: 'dnf -y --releasever 1 --nogpgcheck --setopt best=true',
  installFiles: 'install ours/metronome*.rpm',
  upgrade: 'upgrade --allowerasing',
  synchronise: 'distro-sync',
};

const ZYPPER: PackageManager = {
  addRepository: (name) => `zypper addrepo --no-gpgcheck /srv/${name} ${name}`,
  command: 'zypper -n',
  installFiles: 'install --allow-unsigned-rpm ours/metronome*.rpm',
  upgrade: 'update',
  synchronise: 'dist-upgrade',
};

/** Debian's rpm keeps its database in the home directory. */
const RESET = `rm -rf /var/lib/{rpm,dnf} /var/cache/{dnf,zypp} /srv/ha /etc/yum.repos.d /etc/zypp/repos.d
mkdir -p /etc/yum.repos.d /etc/rpm
echo '%_dbpath /var/lib/rpm' > /etc/rpm/macros`;

const PUBLISH = `cat > ha.spec; rpmbuild --quiet -bb -D '_rpmdir /srv/ha' ha.spec; createrepo_c --quiet /srv/ha`;

const specOf = (standIns: StandIns): string =>
  [
    'Name: none\nVersion: 1\nRelease: 1\nSummary: none\nLicense: none\nVendor: distribution\n%description',
    ...Object.entries(standIns).flatMap(([name, [version, ...relations]]) => [
      `%package -n ${name}\nVersion: ${version}\nSummary: stand-in`,
      ...relations,
      `%description -n ${name}\n%files -n ${name}\n`,
    ]),
  ].join('\n');

/**
 * @param shell the distribution's own
 * @param clients packages that need Pacemaker
 */
const resolves =
  (manager: PackageManager, standIns: StandIns, shell: string, clients: string): Stage =>
  async (t, hosts) => {
    const run = (script: string) => hosts.run('node1', `cd /srv; ${script}`);
    const request = (words: string) => run(`${manager.command} ${words}`);
    const installed = () => run("rpm -qa --qf '%{name}-%{evr}\\n' | sort");
    await hosts.run('node1', `${RESET}; ${PUBLISH}; ${manager.addRepository('ha')}`, specOf(standIns));

    await request(`install pacemaker ${shell} ${clients}`);
    await request(manager.installFiles);
    const before = await installed();
    for (const name of ['metronome-', 'pacemaker-99:', `${shell}-99:`, ...clients.split(' ')])
      t.match(before, RegExp(`^${name}`, 'm'), `${name} is installed`);

    await request('install pacemaker pcs crmsh');
    await request(manager.upgrade);
    const refused = await hosts.attempt('node1', `${manager.command} ${manager.synchronise}`);
    t.match(refused.output, 'problem with installed package', 'a downgrade of the aliases is refused');
    await run(manager.addRepository('ours'));
    await request(manager.synchronise);
    t.equal(await installed(), before, 'no request changed a package');

    await run('rm -f /etc/yum.repos.d/ours.repo /etc/zypp/repos.d/ours.repo');
    await request('remove metronome');
    await request(`install pacemaker ${shell}`);
    const after = await installed();
    t.match(after, `pacemaker-${standIns['pacemaker']?.[0]}`, 'the way back');
    t.notMatch(after, /metronome|99:/);
  };

const skip = !existsSync('/usr/bin/rpmbuild') && 'rpmbuild is missing';

const STAGES: Record<string, Stage> = {
  async 'our rpms make a repository'(t, hosts) {
    for (const file of buildPackages('rpm')) await hosts.upload('node1', file, `/srv/ours/${basename(file)}`);
    t.match(await hosts.run('node1', 'createrepo_c /srv/ours'), '7 packages');
  },
  'RHEL 9': resolves(DNF, rhel('2.1.9', '0.11.9'), 'pcs', 'sbd booth-site'),
  'RHEL 10': resolves(DNF, rhel('3.0.1', '0.12.4'), 'pcs', 'sbd booth-site'),
  'SLES 16': resolves(ZYPPER, SLES_16, 'crmsh', 'sbd booth SAPHanaSR-angi'),
};

if (withDebianHosts(PACKAGES))
  t.test('rpm relations', { skip }, (t) => runStages(t, { count: 1, packages: PACKAGES }, STAGES));
