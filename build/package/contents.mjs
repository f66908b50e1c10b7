/**
 * What metronome installs, for every package format.
 *
 * An entry has a `path`, relative to the prefix unless it is absolute, and one of `source` (a file), `content` or
 * `link`. Files below /etc are configuration files.
 */
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { at } from '../bootstrap.mjs';
import { licenceEntries } from './licences.mjs';

export const SUMMARY = 'Pacemaker-compatible high-availability cluster stack';
export const DESCRIPTION = `metronome runs services on a cluster of hosts and recovers them after
failures. It replaces Pacemaker, crmsh, pcs and ldirectord, and works with
their configurations, resource agents and fence agents.`;

const LIBRARY = 'lib/metronome';
export const UNITS = 'lib/systemd/system';
const OCF = '/usr/lib/ocf/resource.d';
export const ALERTS = '/usr/share/pacemaker/alerts';
/** Commands for labs and tests, and those whose names belong to other packages. `metronome NAME` runs them. */
const PRIVATE_COMMAND = /^(?:corosync|ipvsadm|fence_lab|cts-exec-helper)/;
/** The programs that the units start. */
const SERVICES = ['crm_exporter', 'ldirectord', 'pacemaker-remoted', 'pacemakerd', 'pcsd'];

/** DLM's package has files of the same names. */
export const DLM_FILES = ['sbin/dlm_stonith', 'share/man/man8/dlm_stonith.8.gz'];

export const template = (name) => readFileSync(at('build', 'package', 'files', name), 'utf8');

/** A shell script that can call the functions of scripts/functions.sh. */
export const shellScript = (body) =>
  `#!/bin/sh\nset -e\n\n${readFileSync(at('build', 'package', 'scripts', 'functions.sh'), 'utf8')}\n${body}\n`;

const tree = (directory, path) =>
  readdirSync(directory, { recursive: true })
    .map((name) => ({ path: join(path, name), source: join(directory, name) }))
    .filter(({ source }) => statSync(source).isFile());

/** A build to package: its directory, and the fields of its build.json. */
export function readBuild(directory) {
  const description = JSON.parse(readFileSync(join(directory, 'build.json'), 'utf8'));
  const arch = process.arch;
  const executable = join(directory, 'metronome');
  if (!existsSync(executable)) throw new Error(`${executable} is missing: the build needs a machine on which Bun runs`);
  const koffi = join(directory, 'koffi', `linux_${arch}`, 'koffi.node');
  return { ...description, directory, arch, koffi, executable };
}

const compiledProgram = ({ executable, koffi, arch }) => [
  { path: `${LIBRARY}/metronome`, source: executable },
  { path: `${LIBRARY}/koffi/linux_${arch}/koffi.node`, source: koffi, mode: 0o644 },
];

/** Labs and the launcher use the library's `bin`, agents its `sbin`. */
const commandLinks = (name, target) => [
  { path: `${LIBRARY}/bin/${name}`, link: '../metronome' },
  ...(PRIVATE_COMMAND.test(name)
    ? []
    : [
        { path: `${LIBRARY}/sbin/${name}`, link: `../${target}` },
        { path: `sbin/${name}`, link: `../${LIBRARY}/${target}` },
      ]),
];

/** For SELinux, services start through a script: it can have its own label, and all processes still share one file. */
function commands(build, { hasSelinuxLabels = true }) {
  if (!hasSelinuxLabels) return build.commands.flatMap((name) => commandLinks(name, 'metronome'));
  return [
    { path: `${LIBRARY}/start-daemon`, content: template('start-daemon'), mode: 0o755 },
    ...build.commands.flatMap((name) => commandLinks(name, SERVICES.includes(name) ? 'start-daemon' : 'metronome')),
  ];
}

/**
 * Hawk runs the daemons from Pacemaker's daemon directory to get their metadata. The tarball omits these links, because
 * it may be installed beside Pacemaker.
 */
export const daemonLinks = (directory) =>
  ['based', 'controld', 'fenced', 'schedulerd'].map((name) => ({
    path: `${directory}/pacemaker-${name}`,
    link: relative(`/${directory}`, `/${LIBRARY}/metronome`),
  }));

/** Man pages, completions and schemas. */
const generatedFiles = ({ directory }, { zshDirectory = 'site-functions' }) =>
  tree(join(directory, 'share'), 'share')
    .filter(({ path }) => !PRIVATE_COMMAND.test(basename(path).replace(/^_/, '')))
    .map(({ path, source }) =>
      path.startsWith('share/man/')
        ? { path: `${path}.gz`, content: gzipSync(readFileSync(source), { level: 9 }) }
        : { path: path.replace('site-functions', zshDirectory), source },
    );

const units = ({ sbin = '/usr/sbin' }) =>
  tree(at('build', 'systemd'), UNITS).map(({ path, source }) => ({
    path,
    content: readFileSync(source, 'utf8').replaceAll('@SBIN@', sbin),
  }));

function agents({ distributionAgents = [] }) {
  const own = at('agents', 'ocf', 'metronome');
  const compatible = [
    ...[own, at('agents', 'pacemaker')].flatMap((directory) => tree(directory, `${OCF}/pacemaker`)),
    ...tree(at('agents', 'alerts'), ALERTS),
  ];
  return [
    ...tree(own, `${LIBRARY}/agents/ocf/metronome`),
    ...tree(own, `${OCF}/metronome`),
    ...compatible.filter(({ path }) => ![...distributionAgents, 'PostgreSQL'].includes(basename(path))),
  ];
}

function configuration({ settingsDirectory = '/etc/default', pam = { auth: 'login', account: 'login' } }) {
  const rules = template('pcsd.pam').replace('@AUTH@', pam.auth).replace('@ACCOUNT@', pam.account);
  return [
    { path: `${settingsDirectory}/pacemaker`, content: template('pacemaker.default') },
    { path: '/etc/logrotate.d/pacemaker', content: template('pacemaker.logrotate') },
    { path: '/etc/pam.d/pcsd', content: rules },
  ];
}

/** The changelog has the upgrade steps, so it is installed among the pages. That changes the links between them. */
function relinked(entry) {
  if (!entry.source.endsWith('.md')) return entry;
  const text = readFileSync(entry.source, 'utf8');
  return { path: entry.path, content: text.replaceAll('](docs/', '](').replaceAll('../CHANGELOG.md', 'CHANGELOG.md') };
}

const documentation = (directory) => [
  ...[...tree(at('docs'), directory), { path: `${directory}/CHANGELOG.md`, source: at('CHANGELOG.md') }].map(relinked),
  ...licenceEntries(directory),
];

/** @param conventions where a distribution differs: see the defaults above */
export const contents = (build, conventions) => [
  ...compiledProgram(build),
  { path: `${LIBRARY}/build-id`, content: `${build.id}\n` },
  ...commands(build, conventions),
  ...generatedFiles(build, conventions),
  ...units(conventions),
  ...agents(conventions),
  ...configuration(conventions),
  ...documentation('share/doc/metronome'),
];

export const TOOLS_SUMMARY = "metronome's crm and pcs for a cluster that runs Pacemaker";
export const TOOLS_DESCRIPTION = `Provides "mcrm" and "metronome pcs", which work through Pacemaker's own
commands. It installs beside Pacemaker, crmsh and pcs, and has no services.`;

const TOOLS_LIBRARY = 'lib/metronome-tools';

/** The package metronome-tools: none of its file names conflict with Pacemaker, crmsh or pcs. */
export function toolsContents(build, { zshDirectory = 'site-functions' }) {
  const shared = (path) => readFileSync(join(build.directory, 'share', path), 'utf8');
  const completion = (from, to) => ({ path: `share/${to}`, content: shared(from).replace(/(?<![a-z])crm\b/g, 'mcrm') });
  const manual = (from, to) => ({
    path: `share/man/man8/${to}.8.gz`,
    content: gzipSync(shared(`man/man8/${from}.8`), { level: 9 }),
  });
  return [
    ...compiledProgram(build).map((entry) => ({ ...entry, path: entry.path.replace(LIBRARY, TOOLS_LIBRARY) })),
    ...['metronome', 'mcrm'].map((name) => ({ path: `bin/${name}`, link: `../${TOOLS_LIBRARY}/metronome` })),
    completion('bash-completion/completions/crm', 'bash-completion/completions/mcrm'),
    completion('zsh/site-functions/_crm', `zsh/${zshDirectory}/_mcrm`),
    completion('fish/vendor_completions.d/crm.fish', 'fish/vendor_completions.d/mcrm.fish'),
    ...tree(join(build.directory, 'share'), 'share')
      .filter(({ path }) => /^share\/(?:n?vim|nano)\//.test(path))
      .map(({ path, source }) => ({ path: path.replace('metronome', 'metronome-tools'), source })),
    manual('crm', 'mcrm'),
    manual('pcs', 'metronome-pcs'),
    ...documentation('share/doc/metronome-tools'),
  ];
}

export const isConfiguration = ({ path, link }) => path.startsWith('/etc/') && !link;

/** Writes entries: those with an absolute path below `root`, the others below `prefix`. */
export function stage(entries, root, prefix = join(root, 'usr')) {
  const umask = process.umask(0o022);
  for (const { path, source, content, link, mode } of entries) {
    const file = join(path.startsWith('/') ? root : prefix, path);
    mkdirSync(dirname(file), { recursive: true });
    if (link) symlinkSync(link, file);
    else if (source) {
      copyFileSync(source, file);
      chmodSync(file, mode ?? (statSync(source).mode & 0o100 ? 0o755 : 0o644));
    } else writeFileSync(file, content, { mode: mode ?? 0o644 });
  }
  process.umask(umask);
}
