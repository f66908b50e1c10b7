/** The package for RHEL, Fedora and SUSE. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  aliasDescription,
  aliasFileName,
  aliasMarker,
  aliasSummary,
  beforeAliasInstall,
  EPOCH,
  RPM_ALIASES,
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
  toolsContents,
} from './contents.mjs';
import { EXECUTABLE_LICENCE, licenceEntries } from './licences.mjs';

/** Unlike share/doc, this is installed even with --excludedocs. */
const LICENCES = 'share/licenses';

const ARCHITECTURES = { x64: 'x86_64', arm64: 'aarch64' };

const escaped = (script) => script.replaceAll('%', '%%');
const scriptlet = (body) => escaped(shellScript(`prefix=/usr\n${body}`));

const ZYPPER_LOCKS = '/etc/zypp/locks';
const BELOW_ALIASES = `version: < ${EPOCH}:0`;
/** The file has a paragraph for each lock. */
const UNLOCK = `[ ! -f ${ZYPPER_LOCKS} ] || sed -i '/./{H;$!d};x;/${BELOW_ALIASES}/d' ${ZYPPER_LOCKS}`;
/** Without this, `zypper dist-upgrade` replaces metronome. `zypper addlock` cannot run during an installation. */
const LOCK = `${UNLOCK}
[ ! -d ${dirname(ZYPPER_LOCKS)} ] || cat >>${ZYPPER_LOCKS} <<END

type: package
${BELOW_ALIASES}
match_type: exact
${RPM_ALIASES.map(({ name }) => `solvable_name: ${name}`).join('\n')}

END`;

const installSection = (root) => `%install
mkdir -p "%{buildroot}"
cp -al "${root}/." "%{buildroot}"`;

function fileList(entries) {
  const directories = new Set();
  const files = entries.map((entry) => {
    const path = resolve('/usr', entry.path);
    for (let parent = dirname(path); parent.includes('/metronome'); parent = dirname(parent))
      directories.add(`%dir ${parent}`);
    if (entry.path.startsWith(LICENCES)) return `%license ${path}`;
    return isConfiguration(entry) ? `%config(noreplace) ${path}` : path;
  });
  return [...directories, ...files].join('\n');
}

/** Nothing is declared obsolete: a routine update must not replace a running Pacemaker. */
const spec = ({ id }, entries, root) => `Name: metronome
Version: ${id}
Release: 1
Summary: ${SUMMARY}
License: ${EXECUTABLE_LICENCE}
AutoReqProv: no
Requires: corosync >= 3.0, glibc >= 2.28, libstdc++.so.6()(64bit), pam, bzip2, findutils, psmisc, tar, resource-agents
Requires: (iproute or iproute2)
Requires(pre): coreutils, grep
Requires(post): /usr/sbin/useradd, /usr/sbin/groupadd, sed, (policycoreutils if selinux-policy)
OrderWithRequires(post): selinux-policy-targeted
Recommends: libknet1-plugins-all, logrotate, openssh-clients, openssh-server
Provides: ${RPM_ALIASES.map(({ name, version }) => `${name} = ${version}`).join(', ')}
Provides: pcmk-cluster-manager = 3.0.2, pacemaker-ticket-support = 2.0
Conflicts: ${RPM_ALIASES.map(({ name }) => `${name} < ${EPOCH}:0`).join(', ')}, metronome-tools

%description
${DESCRIPTION}

${installSection(root)}

%pre
${scriptlet('before_install')}
%post
${scriptlet(`after_install\nlink_schemas\n${LOCK}`)}
%preun
${scriptlet('[ "$1" != 0 ] || before_removal')}
%postun
${scriptlet(`[ "$1" = 0 ] || exit 0\nafter_removal\n${UNLOCK}`)}
%triggerin -- pacemaker-schemas
${scriptlet('link_schemas')}
%triggerpostun -- pacemaker-schemas
${scriptlet('link_schemas')}
%files
%defattr(-,root,root,-)
${fileList(entries)}
`;

const aliasSpec = (alias, root) => `Name: ${alias.name}
Epoch: ${EPOCH}
Version: ${alias.version}
Release: 1
Summary: ${aliasSummary(alias)}
License: GPL-2.0-or-later
AutoReqProv: no
Requires: metronome

%description
${aliasDescription(alias)}

${installSection(root)}

%pre
${escaped(beforeAliasInstall(alias, '[ "$1" -gt 1 ]'))}
%files
%defattr(-,root,root,-)
${fileList([aliasMarker(alias)])}
`;

function pack(specText, name, arch, { scratch, output, fast }) {
  const specFile = join(scratch, 'package.spec');
  writeFileSync(specFile, specText);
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

export function writeRpm(build, options) {
  const root = join(options.scratch, 'root');
  // rpm has no diversions
  const common = contents(build, { settingsDirectory: '/etc/sysconfig' }).filter(
    ({ path }) => !DLM_FILES.includes(path),
  );
  const entries = [...common, ...daemonLinks('libexec/pacemaker'), ...licenceEntries(`${LICENCES}/metronome`)];
  stage(entries, root);
  const arch = ARCHITECTURES[build.arch];
  return pack(spec(build, entries, root), `metronome-${build.id}-1.${arch}.rpm`, arch, options);
}

const toolsSpec = ({ id }, entries, root) => `Name: metronome-tools
Version: ${id}
Release: 1
Summary: ${TOOLS_SUMMARY}
License: ${EXECUTABLE_LICENCE}
AutoReqProv: no
Requires: glibc >= 2.28, libstdc++.so.6()(64bit)
Recommends: bzip2

%description
${TOOLS_DESCRIPTION}

${installSection(root)}

%files
%defattr(-,root,root,-)
${fileList(entries)}
`;

export function writeToolsRpm(build, options) {
  const root = join(options.scratch, 'root');
  const entries = [...toolsContents(build, {}), ...licenceEntries(`${LICENCES}/metronome-tools`)];
  stage(entries, root);
  const arch = ARCHITECTURES[build.arch];
  return pack(toolsSpec(build, entries, root), `metronome-tools-${build.id}-1.${arch}.rpm`, arch, options);
}

export const writeRpmAliases = (_build, options) =>
  RPM_ALIASES.map((alias) => {
    const root = join(options.scratch, alias.name);
    stage([aliasMarker(alias)], root);
    return pack(aliasSpec(alias, root), `${aliasFileName(alias)}-1.noarch.rpm`, 'noarch', options);
  });
