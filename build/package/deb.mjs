/** The package for Debian and Ubuntu. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import {
  contents,
  DESCRIPTION,
  DLM_FILES,
  isConfiguration,
  SUMMARY,
  shellScript,
  stage,
  template,
} from './contents.mjs';

const ARCHITECTURES = { x64: 'amd64', arm64: 'arm64' };
const MAINTAINER = `${process.env.DEBFULLNAME ?? 'The metronome contributors'} <${process.env.DEBEMAIL ?? 'metronome@example.org'}>`;

const CONVENTIONS = {
  unitDirectory: '/lib/systemd/system',
  zshDirectory: 'vendor-completions',
  pam: { auth: 'common-auth', account: 'common-account' },
  // In pacemaker-resource-agents
  distributionAgents: ['Dummy', 'Stateful', 'attribute', 'ping'],
};

/** Packages whose commands this one has, with the version whose interface it implements. */
const REPLACED = {
  pacemaker: '3.0.2',
  'pacemaker-cli-utils': '3.0.2',
  'pacemaker-remote': '3.0.2',
  crmsh: '4.4.0',
  pcs: '0.12.3',
  ldirectord: '1:4.12.0',
};
const REPLACED_NAMES = Object.keys(REPLACED).join(', ');
const PROVIDED = Object.entries(REPLACED).map(([name, version]) => `${name} (= ${version})`);

/** Whichever package is installed first, dlm_controld runs our fence agent. */
const divertDlm = (action) =>
  DLM_FILES.map((path) => `dpkg-divert --quiet --package metronome --rename --${action} /usr/${path}`).join('\n');

const SCRIPTS = {
  preinst: `case $1 in install | upgrade)\nbefore_install\n${divertDlm('add')}\nesac`,
  postinst: 'case $1 in configure) after_install ;; esac',
  prerm: 'case $1 in remove) before_removal ;; esac',
  postrm: `case $1 in remove) after_removal ;; esac
case $1 in remove | abort-install)\n${divertDlm('remove')}\nesac`,
};

/** Purging pacemaker-common deletes the CIB: recommending it keeps `apt autoremove --purge` away from it. */
const control = ({ id, arch }, kibibytes) => `Package: metronome
Version: ${id}
Architecture: ${ARCHITECTURES[arch]}
Maintainer: ${MAINTAINER}
Installed-Size: ${kibibytes}
Depends: libc6 (>= 2.28), libstdc++6, libpam0g, libpam-runtime, corosync (>= 3.0), dbus, iproute2, passwd, bzip2, resource-agents, pacemaker-resource-agents
Recommends: fence-agents, logrotate, openssh-client, openssh-server, pacemaker-common
Suggests: booth, corosync-qdevice, ipvsadm | nftables, sbd
Provides: ${PROVIDED.join(', ')}
Conflicts: ${REPLACED_NAMES}
Replaces: ${REPLACED_NAMES}, pacemaker-common
Section: admin
Priority: optional
Description: ${SUMMARY}
${DESCRIPTION.replace(/^/gm, ' ')}
`;

const changelog = ({ id, commit, time }) => `metronome (${id}) unstable; urgency=medium

  * Build of commit ${commit}.

 -- ${MAINTAINER}  ${new Date(time).toUTCString().replace('GMT', '+0000')}
`;

export function writeDeb(build, { scratch, output, fast }) {
  const root = join(scratch, 'root');
  const entries = [
    ...contents(build, CONVENTIONS),
    { path: '/etc/logrotate.d/metronome', content: template('corosync.logrotate') },
    { path: 'share/doc/metronome/changelog.gz', content: gzipSync(changelog(build), { level: 9 }) },
    { path: 'share/lintian/overrides/metronome', content: template('lintian-overrides') },
  ];
  stage(entries, root);
  const inRoot = (script) => execFileSync('sh', ['-c', script], { cwd: root, encoding: 'utf8' });
  const conffiles = entries.filter(isConfiguration).map(({ path }) => `${path}\n`);
  const metadata = [
    { path: 'control', content: control(build, Number.parseInt(inRoot('du -sk'), 10)) },
    { path: 'conffiles', content: conffiles.join('') },
    { path: 'md5sums', content: inRoot('find lib usr -type f -exec md5sum {} +') },
    ...Object.entries(SCRIPTS).map(([path, body]) => ({
      path,
      content: shellScript(`prefix=/usr\n${body}`),
      mode: 0o755,
    })),
  ];
  stage(metadata, root, join(root, 'DEBIAN'));
  const file = join(output, `metronome_${build.id}_${ARCHITECTURES[build.arch]}.deb`);
  execFileSync('dpkg-deb', ['--root-owner-group', ...(fast ? ['-Znone'] : ['-Zxz', '-z2']), '--build', root, file]);
  return file;
}
