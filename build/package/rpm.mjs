/** The package for RHEL, Fedora and SUSE. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { contents, DESCRIPTION, DLM_FILES, isConfiguration, SUMMARY, shellScript, stage } from './contents.mjs';

const ARCHITECTURES = { x64: 'x86_64', arm64: 'aarch64' };

const scriptlet = (body) => shellScript(`prefix=/usr\n${body}`).replaceAll('%', '%%');

function fileList(entries) {
  const directories = new Set();
  const files = entries.map((entry) => {
    const path = resolve('/usr', entry.path);
    for (let parent = dirname(path); parent.includes('/metronome'); parent = dirname(parent))
      directories.add(`%dir ${parent}`);
    return isConfiguration(entry) ? `%config(noreplace) ${path}` : path;
  });
  return [...directories, ...files].join('\n');
}

/** Nothing is declared obsolete: a routine update must not replace a running Pacemaker. */
const spec = ({ id }, entries, root) => `Name: metronome
Version: ${id}
Release: 1
Summary: ${SUMMARY}
License: GPL-2.0-or-later
AutoReqProv: no
Requires: corosync >= 3.0, glibc >= 2.28, libstdc++.so.6()(64bit), pam, bzip2, findutils, resource-agents
Requires: (iproute or iproute2)
Requires(pre): coreutils, grep
Requires(post): /usr/sbin/useradd, /usr/sbin/groupadd
Recommends: logrotate, openssh-clients, openssh-server
Provides: pacemaker = 3.0.2, pacemaker-cli = 3.0.2, pacemaker-remote = 3.0.2, pcmk-cluster-manager = 3.0.2
Provides: crmsh = 4.4.0, pcs = 0.12.3, ldirectord
Conflicts: pacemaker, pacemaker-cli, pacemaker-remote, crmsh, pcs, ldirectord

%description
${DESCRIPTION}

%install
mkdir -p "%{buildroot}"
cp -al "${root}/." "%{buildroot}"

%pre
${scriptlet('before_install')}
%post
${scriptlet('after_install')}
%preun
${scriptlet('[ "$1" != 0 ] || before_removal')}
%postun
${scriptlet('[ "$1" != 0 ] || after_removal')}
%files
%defattr(-,root,root,-)
${fileList(entries)}
`;

export function writeRpm(build, { scratch, output, fast }) {
  const root = join(scratch, 'root');
  // rpm has no diversions
  const entries = contents(build, { settingsDirectory: '/etc/sysconfig' }).filter(
    ({ path }) => !DLM_FILES.includes(path),
  );
  stage(entries, root);
  const specFile = join(scratch, 'metronome.spec');
  writeFileSync(specFile, spec(build, entries, root));
  const arch = ARCHITECTURES[build.arch];
  const name = `metronome-${build.id}-1.${arch}.rpm`;
  const macros = {
    _topdir: scratch,
    _dbpath: join(scratch, 'database'),
    _rpmdir: output,
    _rpmfilename: name,
    _binary_payload: fast ? 'w0.ufdio' : 'w2.xzdio',
    _build_id_links: 'none',
    // Stripping would damage the program that is embedded in the executable
    __os_install_post: '%{nil}',
    debug_package: '%{nil}',
  };
  const definitions = Object.entries(macros).flatMap((macro) => ['--define', macro.join(' ')]);
  execFileSync('rpmbuild', ['--quiet', '-bb', '--target', `${arch}-linux`, ...definitions, specFile]);
  return join(output, name);
}
