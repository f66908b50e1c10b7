// @ts-check
/** Upstream's suites: where their tests come from, and what they need. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { at } from '../../build/bootstrap.mjs';
import { PACEMAKER_COMMIT } from '../../build/pacemaker.mjs';

/**
 * @typedef {{ repository: string, commit: string, paths: string[] }} Source
 * @typedef {object} Suite
 * @property {string} name
 * @property {string} driver
 * @property {number} size the number of tests
 * @property {Source[]} sources
 * @property {string[]} packages Debian's, besides COMMON_PACKAGES
 */

const UPSTREAM = 'https://github.com/ClusterLabs';
const CLONES = resolve(process.env.METRONOME_UPSTREAM || at('.upstream'));
const COMMON_PACKAGES = ['git', 'iproute2', 'python3', 'pacemaker-resource-agents', 'resource-agents'];

/** @type {Suite[]} */
export const SUITES = [
  {
    name: 'cts-cli',
    driver: 'cts_cli.py',
    size: 778,
    sources: [
      {
        repository: 'pacemaker',
        commit: PACEMAKER_COMMIT,
        paths: ['cts/cts-cli.in', 'cts/cli', 'lib/common/results.c', 'python/pacemaker/exitstatus.py'],
      },
    ],
    packages: [],
  },
  {
    name: 'cts-daemons',
    driver: 'cts_daemons.py',
    size: 109,
    sources: [
      {
        repository: 'pacemaker',
        commit: PACEMAKER_COMMIT,
        paths: ['cts/cts-attrd.in', 'cts/cts-exec.in', 'cts/cts-fencing.in', 'cts/support', 'python/pacemaker', 'xml'],
      },
    ],
    packages: ['corosync', 'libxml2-utils', 'psmisc'],
  },
  {
    name: 'crmsh',
    driver: 'crmsh_cases.py',
    size: 695,
    sources: [
      { repository: 'crmsh', commit: '7a8814c63122cb922abb319dff26e79a1f2b353f', paths: ['scripts', 'test'] },
      { repository: 'resource-agents', commit: 'bf01ad08baf1a9352eed88bd79df3c0b28c13fa9', paths: ['heartbeat/Delay'] },
    ],
    packages: ['bzip2', 'crmsh', 'fence-agents'],
  },
  {
    name: 'pcs',
    driver: 'pcs_tier1.py',
    size: 997,
    sources: [{ repository: 'pcs', commit: '055e8e6d4cef7f5a82d543aff5a4688efc124b13', paths: ['pcs', 'pcs_test'] }],
    packages: ['cryptography', 'dacite', 'dateutil', 'lxml', 'pycurl', 'pyparsing'].map((name) => `python3-${name}`),
  },
];

/** @param {string} name */
const isInstalled = (name) =>
  /^Status: .* installed$/m.test(spawnSync('dpkg-query', ['--status', name], { encoding: 'utf8' }).stdout ?? '');

/**
 * A clone may be bare.
 * @param {Source} source
 */
function gitDirectory({ repository }) {
  const clone = join(CLONES, repository);
  return existsSync(join(clone, '.git')) ? join(clone, '.git') : clone;
}

/** @param {Source} source */
function missingSource(source) {
  const { repository, commit } = source;
  const directory = gitDirectory(source);
  const url = `${UPSTREAM}/${repository}`;
  /** @param {string[]} args */
  const succeeds = (...args) => spawnSync('git', ['--git-dir', directory, ...args]).status === 0;
  if (!succeeds('rev-parse')) return [`No clone of ${repository}. Run: git clone --bare ${url} '${directory}'`];
  if (succeeds('cat-file', '-e', commit)) return [];
  return [
    `The clone of ${repository} lacks the pinned commit. Run: git --git-dir '${directory}' fetch ${url} ${commit}`,
  ];
}

/**
 * One message for each missing requirement, with the command that supplies it.
 * @param {Suite[]} suites
 */
export function missingRequirements(suites) {
  const messages = suites.flatMap(({ sources }) => sources.flatMap(missingSource));
  const packages = [...COMMON_PACKAGES, ...suites.flatMap((each) => each.packages)].filter(
    (name) => !isInstalled(name),
  );
  if (packages.length > 0)
    messages.unshift(
      `Debian packages are missing. Run: sudo apt-get install --no-install-recommends ${packages.join(' ')}`,
    );
  if (process.getuid?.() !== 0)
    messages.push('The namespaces need root. Run: sudo --preserve-env=METRONOME_UPSTREAM npm run test:upstream');
  return messages;
}

/**
 * The pinned files as a tar archive, in a directory named after the repository.
 * @param {Source} source
 */
export function archive(source) {
  const args = ['archive', `--prefix=${source.repository}/`, source.commit, ...source.paths];
  return execFileSync('git', ['--git-dir', gitDirectory(source), ...args], { maxBuffer: Infinity });
}
