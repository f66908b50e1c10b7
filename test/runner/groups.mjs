// @ts-check
/** The groups of tests, and the paths whose changes concern each. A name matches every path that starts with it. */

/**
 * @typedef {object} Group
 * @property {readonly string[]} tests below test/
 * @property {readonly string[]} paths below the root. Test code needs no entry: its imports select the files that use it.
 */

/**
 * @param {string} directory
 * @param {string} names separated by spaces
 */
const below = (directory, names) => names.split(' ').map((name) => `${directory}/${name}`);

/** The code that sets up, changes and inspects hosts. */
const HOST_COMMANDS = [
  ...below('lib', 'corosync/ hosts/ migration-check/ patching/ pcsd/ protection/ setup/'),
  ...below('shell/levels', 'cluster/ corosync/ sbd/'),
  ...below('tools/pcs', 'booth/ cluster/ corosync/ pcsd/ qdevice/ quorum/ stonith/ system/'),
];

/** @type {Readonly<Record<string, Group>>} */
export const GROUPS = {
  /** Runs for every change, whatever its time. */
  core: {
    tests: [
      ...below('system', 'compare-release first-cluster'),
      'integration/published/',
      'laws/files/',
      'lib/editing/checks/codes',
      'lib/scheduler/conformance',
      'tools/gate',
    ],
    paths: [],
  },
  /** Corosync, systemd, SBD, quorum devices and real agents. */
  hosts: {
    tests: [
      ...below('system', 'agents booth drill ipmi outages postgresql postgresql-agent postgresql-wal qdevice'),
      ...below('system', 'sbd.test sbd-crm sbd-lost-disk sbd-pcs'),
      ...below('system', 'pipeline shadow-copies split-filter two-nodes workstation'),
      ...below(
        'system',
        'corosync- fencing-loop lab-machines operator-days pcs-this-host pcsd/ sbd-driver systemd-resources',
      ),
    ],
    paths: [
      ...HOST_COMMANDS,
      ...below('daemon', 'attributes/ cib/ controller/ executor/ fencer/ launcher/ membership/ pcsd/ scheduler/'),
      'daemon/postgresql/',
      'docs/recipes/postgresql.md',
      ...below('lib', 'agents/ clients/ fencing/ health/ ipc/ lab/ os/ remote/ store/'),
      ...below('tools', 'corosync- crm_ticket/ fence_ pacemakerd stonith_admin/'),

      'agents/',
      'build/systemd/',
      'docs/first-cluster.md',
      'docs/recovery.md',
      'examples/pipeline.sh',
      'examples/postgresql.sh',
      'lib/live-test/filter.ts',
      'shell/levels/lab/',
      'shell/remote/',
      'shell/ssh.ts',
      'web/pcs-web-ui/',
    ],
  },
  /** Debian 13, older glibc, Pacemaker and the oldest release: running there, and moving from there. */
  platforms: {
    tests: [
      ...below('system', 'migration sbd-migration systemd.test'),
      ...below('system', 'debian-13/ pacemaker.test previous-release secrets-upgrade upgrade'),
      'system/platforms/glibc',
    ],
    paths: [
      ...below('lib', 'clients/ migration-check/ os/versions setup/'),
      ...below('shell/levels/cluster', 'downgrade migrate upgrade'),
      'build/package/',
      'build/systemd/',
      'daemon/',
      'docs/upgrade-and-backup.md',
      'build/bun/',
      'lib/os/ffi/',
      'package-lock.json',
    ],
  },
  /** The executable, and every way to install it. */
  packages: {
    tests: [
      ...below('system', 'licences machine-code npm-install other-packages pacemaker-files package'),
      'system/fapolicyd',
      ...below('system', 'rpm-relations sbd-own-schemas snapshot-ci'),
      ...below('system/platforms', 'arm64 nehalem'),
    ],
    paths: [
      'LICENSE',
      'agents/',
      'build/',
      'cib/schema/',
      'completions/',
      'lib/scenarios/',
      'main.ts',
      'package',
      ...below('shell', 'library/ scenarios/'),
      ...below('docs', 'failover-tests.md install.md'),
      ...below('examples', 'lab. library/'),
    ],
  },
  /** The web UI in a browser. */
  web: {
    tests: ['system/web-'],
    paths: ['build/page.mjs', 'daemon/pcsd/', 'lib/history/', 'lib/lab/page.ts', 'web/'],
  },
  /** Editors, Prometheus and the load balancer's servers. */
  integrations: {
    tests: [...below('system', 'alerts exporter director/ neovim syntax-colours')],
    paths: [
      'completions/editors.ts',
      'daemon/director/',
      'docs/alerts.yml',
      'lib/ipvs/',
      'test/system/neovim',
      ...below('shell', 'lsp/ source/'),
      ...below('tools', 'crm_exporter/ ipvsadm/ ldirectord.ts'),
    ],
  },
};

/**
 * @param {string} path
 * @param {readonly string[]} prefixes
 */
const startsWithAny = (path, prefixes) => prefixes.some((prefix) => path.startsWith(prefix));

/**
 * @param {string} path of a test, below test/
 * @returns its groups, of which a system test should have one
 */
export const groupsOfTest = (path) =>
  Object.entries(GROUPS).flatMap(([name, { tests }]) => (startsWithAny(path, tests) ? name : []));

/** @param {readonly string[]} changed paths below the root */
export const groupsConcernedBy = (changed) =>
  Object.entries(GROUPS).flatMap(([name, { paths }]) =>
    changed.some((path) => startsWithAny(path, paths)) ? name : [],
  );
