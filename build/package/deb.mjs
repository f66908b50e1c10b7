/** The package for Debian and Ubuntu. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import {
  aliasDescription,
  aliasFileName,
  aliasMarker,
  aliasSummary,
  beforeAliasInstall,
  DEB_ALIASES,
  EPOCH,
} from './aliases.mjs';
import {
  contents,
  DESCRIPTION,
  DLM_FILES,
  daemonLinks,
  isConfiguration,
  SUMMARY,
  shellScript,
  stage,
  TOOLS_DESCRIPTION,
  TOOLS_SUMMARY,
  template,
  toolsContents,
  UNITS,
} from './contents.mjs';

const ARCHITECTURES = { x64: 'amd64', arm64: 'arm64' };
const MAINTAINER = `${process.env.DEBFULLNAME ?? 'The metronome contributors'} <${process.env.DEBEMAIL ?? 'metronome@example.org'}>`;

const CONVENTIONS = {
  // Debian's SELinux policy lacks the types that our labels use
  hasSelinuxLabels: false,
  zshDirectory: 'vendor-completions',
  pam: { auth: 'common-auth', account: 'common-account' },
  distributionAgents: [
    // In pacemaker-resource-agents
    'ClusterMon',
    'Dummy',
    'Stateful',
    'SysInfo',
    'attribute',
    'ifspeed',
    'ping',
    'HealthCPU',
    'HealthIOWait',
    'HealthSMART',
    '.health',
    // In pacemaker-common
    'alert_file.sh.sample',
    'alert_smtp.sh.sample',
    'alert_snmp.sh.sample',
  ],
};

/**
 * dpkg reports an epoch as part of the version, and sos aborts its Pacemaker plugin on one. So an alias has an epoch
 * only if the distribution's package does; other aliases use that number as the first version component.
 */
const aliasVersion = ({ debEpoch, version }) => `${EPOCH}${debEpoch ? ':' : '.'}${version}`;

const PROVIDED = DEB_ALIASES.map(({ name, debEpoch = '', version }) => `${name} (= ${debEpoch}${version})`).join(', ');
const REPLACED = DEB_ALIASES.map((alias) => `${alias.name} (<< ${aliasVersion({ ...alias, version: 0 })})`).join(', ');
const REPLACED_NAMES = DEB_ALIASES.map(({ name }) => name).join(' ');

/** Protects a host without the aliases, where `apt install pcs` would otherwise remove metronome. */
const APT_PREFERENCES = `Explanation: Aliases of metronome
Package: ${REPLACED_NAMES}
Pin: version ${EPOCH}*
Pin-Priority: 500

Explanation: Installing these would remove metronome. To go back to them, remove metronome first.
Package: ${REPLACED_NAMES}
Pin: version *
Pin-Priority: -1
`;

/** A link, because a configuration file would outlast `apt remove` and prevent reinstalling Pacemaker. */
const PIN = [
  { path: 'share/metronome/apt.pref', content: APT_PREFERENCES },
  { path: '/etc/apt/preferences.d/metronome.pref', link: '/usr/share/metronome/apt.pref' },
];

/**
 * Debian 12 packages Pacemaker's units in /lib and Debian 13 in /usr/lib. dpkg does not know that both are one
 * directory, so it can delete our units when it removes Pacemaker after unpacking metronome.
 */
const SPARE_UNITS = 'share/metronome/units';
const RESTORE_UNITS = `for unit in /usr/${SPARE_UNITS}/*; do
[ -e "/usr/${UNITS}/\${unit##*/}" ] || cp -r "$unit" /usr/${UNITS}/
done`;

/** Whichever package is installed first, dlm_controld runs our fence agent. */
const divertDlm = (action) =>
  DLM_FILES.map((path) => `dpkg-divert --quiet --package metronome --rename --${action} /usr/${path}`).join('\n');

const SCRIPTS = {
  preinst: `case $1 in install | upgrade)\nbefore_install\n${divertDlm('add')}\nesac`,
  postinst: `case $1 in configure)\n${RESTORE_UNITS}\nafter_install\nesac`,
  prerm: 'case $1 in remove) before_removal ;; esac',
  postrm: `case $1 in remove) after_removal ;; esac
case $1 in remove | abort-install)\n${divertDlm('remove')}\nesac`,
};

/** sbd needs the schemas in pacemaker-common, but does not depend on it. Purging that package also deletes the CIB. */
const control = ({ id, arch }, kibibytes) => `Package: metronome
Version: ${id}
Architecture: ${ARCHITECTURES[arch]}
Maintainer: ${MAINTAINER}
Installed-Size: ${kibibytes}
Depends: libc6 (>= 2.28), libstdc++6, libpam0g, libpam-runtime, corosync (>= 3.0), dbus, iproute2, passwd, bzip2, resource-agents | resource-agents-base, pacemaker-resource-agents
Recommends: fence-agents, logrotate, openssh-client, openssh-server, pacemaker-common, resource-agents-extra | resource-agents
Suggests: booth, corosync-qdevice, ipvsadm | nftables, sbd
Provides: ${PROVIDED}
Conflicts: ${REPLACED}, metronome-tools
Replaces: ${REPLACED}, pacemaker-common, metronome-tools
Section: admin
Priority: optional
Description: ${SUMMARY}
${DESCRIPTION.replace(/^/gm, ' ')}
`;

const changelogText = (name, { id, commit, time }) => `${name} (${id}) unstable; urgency=medium

  * Build of commit ${commit}.

 -- ${MAINTAINER}  ${new Date(time).toUTCString().replace('GMT', '+0000')}
`;

const changelog = (name, build) => ({
  path: `share/doc/${name}/changelog.gz`,
  content: gzipSync(changelogText(name, build), { level: 9 }),
});

const aliasControl = (alias) => `Package: ${alias.name}
Version: ${aliasVersion(alias)}
Architecture: all
Maintainer: ${MAINTAINER}
Depends: metronome
Section: admin
Priority: optional
Description: ${aliasSummary(alias)}
${aliasDescription(alias).replace(/^/gm, ' ')}
`;

function pack(root, metadata, file, fast) {
  stage(metadata, root, join(root, 'DEBIAN'));
  execFileSync('dpkg-deb', ['--root-owner-group', ...(fast ? ['-Znone'] : ['-Zxz', '-z2']), '--build', root, file]);
  return file;
}

export function writeDeb(build, { scratch, output, fast }) {
  const root = join(scratch, 'root');
  const common = contents(build, CONVENTIONS);
  const units = common.filter(({ path }) => path.startsWith(UNITS));
  const entries = [
    ...common,
    ...units.map((unit) => ({ ...unit, path: unit.path.replace(UNITS, SPARE_UNITS) })),
    ...PIN,
    ...daemonLinks('lib/pacemaker'),
    { path: '/etc/logrotate.d/metronome', content: template('corosync.logrotate') },
    changelog('metronome', build),
    { path: 'share/lintian/overrides/metronome', content: template('lintian-overrides') },
  ];
  stage(entries, root);
  const inRoot = (script) => execFileSync('sh', ['-c', script], { cwd: root, encoding: 'utf8' });
  const conffiles = entries.filter(isConfiguration).map(({ path }) => `${path}\n`);
  const metadata = [
    { path: 'control', content: control(build, Number.parseInt(inRoot('du -sk'), 10)) },
    { path: 'conffiles', content: conffiles.join('') },
    { path: 'md5sums', content: inRoot('find usr -type f -exec md5sum {} +') },
    ...Object.entries(SCRIPTS).map(([path, body]) => ({
      path,
      content: shellScript(`prefix=/usr\n${body}`),
      mode: 0o755,
    })),
  ];
  return pack(root, metadata, join(output, `metronome_${build.id}_${ARCHITECTURES[build.arch]}.deb`), fast);
}

const toolsControl = ({ id, arch }) => `Package: metronome-tools
Version: ${id}
Architecture: ${ARCHITECTURES[arch]}
Maintainer: ${MAINTAINER}
Depends: libc6 (>= 2.28), libstdc++6
Recommends: bzip2, pacemaker-cli-utils
Section: admin
Priority: optional
Description: ${TOOLS_SUMMARY}
${TOOLS_DESCRIPTION.replace(/^/gm, ' ')}
`;

export function writeToolsDeb(build, { scratch, output, fast }) {
  const root = join(scratch, 'root');
  stage([...toolsContents(build, CONVENTIONS), changelog('metronome-tools', build)], root);
  const file = join(output, `metronome-tools_${build.id}_${ARCHITECTURES[build.arch]}.deb`);
  return pack(root, [{ path: 'control', content: toolsControl(build) }], file, fast);
}

export const writeDebAliases = (build, { scratch, output, fast }) =>
  DEB_ALIASES.map((alias) => {
    const root = join(scratch, alias.name);
    const copyright = { path: `share/doc/${alias.name}/copyright`, content: template('copyright') };
    stage([aliasMarker(alias), copyright, changelog(alias.name, { ...build, id: aliasVersion(alias) })], root);
    const metadata = [
      { path: 'control', content: aliasControl(alias) },
      { path: 'preinst', content: beforeAliasInstall(alias, '[ "$1" = upgrade ]'), mode: 0o755 },
    ];
    return pack(root, metadata, join(output, `${aliasFileName(alias)}_all.deb`), fast);
  });
