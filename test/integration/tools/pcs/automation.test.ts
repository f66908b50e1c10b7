/** The features of pcs and pcsd that Ansible's ha_cluster role and pacemaker modules use. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { PCSD_CAPABILITIES } from '../../../../daemon/pcsd/capabilities.js';
import { API_COMMANDS } from '../../../../lib/pcsd/api/commands.js';
import { PATHS } from '../../../../lib/pcsd/host.js';
import { ROUTES } from '../../../../lib/pcsd/routes/table.js';
import { PCS_CAPABILITIES } from '../../../../tools/pcs/capabilities.js';
import { parseLine } from '../../../../tools/pcs/cli/parse.js';
import { NOUNS } from '../../../../tools/pcs/nouns.js';
import { checkOptions, routeOf } from '../../../../tools/pcs/run.js';
import { CibFile } from '../../../harness/cib-file.js';
import { pcs } from '../../../harness/pcs.js';
import { FakeHost } from '../../../harness/pcsd-host.js';
import { serveHosts } from '../../../harness/pcsd-servers.js';

const idsIn = (version: string): string[] => version.split('\n')[1]?.split(' ') ?? [];

t.test('each capability has its command, options or routes', async (t) => {
  for (const line of Object.keys(PCS_CAPABILITIES)) {
    const argv = line
      .split(' ')
      .map((word) => (/^(-f|--(corosync_conf|token|request-timeout))$/.test(word) ? [word, '1'] : word));
    const { words, given } = parseLine(argv.flat());
    const { command, words: unused } = await routeOf(NOUNS, words);
    t.ok(command && unused.every((word) => ['R', 'start'].includes(word)), line);
    if (command) t.doesNotThrow(() => checkOptions(command, given), line);
  }
  const requests = Object.keys(PCSD_CAPABILITIES).flatMap((names) => names.split(' '));
  t.same(
    requests.filter((name) => !(name in ROUTES || name in API_COMMANDS)),
    [],
  );
});

t.test('pcsd prints its capabilities, without those that need the Python library of pcs', async (t) => {
  const main = join(import.meta.dirname, '../../../../main.js');
  const env = { ...process.env, METRONOME_ARGV0: 'pcsd' };
  const output = execFileSync(process.execPath, [main, '--version', '--full'], { env, encoding: 'utf8' });
  t.match(output, /^0\.12\.3\n/);
  t.ok(idsIn(output).includes('corosync.config.get'));
  t.notMatch(output, /certificates\.(local|rest-api)/);
});

/** Capability, the command that the role then runs, and a part of the configuration or of the JSON that results. */
const ROLE_CALLS: readonly (readonly [string, string | string[], string | RegExp])[] = [
  ['pcmk.resource.clone.custom-id', '-- resource clone A many clone-max=2', '<clone id="many"'],
  ['pcmk.resource.promotable.custom-id', '--force -- resource promotable B roles', '<clone id="roles"'],
  [
    'pcmk.constraint.location.simple.options.score',
    '-- constraint location add near many n1 score=20',
    /id="near".*score="20"/,
  ],
  [
    'pcmk.constraint.location.simple.rule.rule-as-one-argument',
    ['--', 'constraint', 'location', 'many', 'rule', 'constraint-id=ruled', '#uname eq n1 or defined x'],
    'boolean-op="or"',
  ],
  [
    'pcmk.constraint.colocation.simple.options.score',
    '-- constraint colocation add many with roles score=-5 id=apart',
    /<rsc_colocation .*score="-5"/,
  ],
  [
    'pcmk.cib.roles.promoted-unpromoted',
    '-- constraint colocation add many with promoted roles score=INFINITY',
    'with-rsc-role="Promoted"',
  ],
  [
    'pcmk.properties.resource-defaults.multiple',
    '-- resource defaults set create id=sticky score=1 meta resource-stickiness=7',
    'id="sticky"',
  ],
  [
    'pcmk.properties.operation-defaults.multiple',
    '-- resource op defaults set create id=slow meta timeout=90',
    'id="slow"',
  ],
  ['pcmk.resource.config.output-formats', 'resource config --output-format=json', /"clones": \[\{"id": "many"/],
  ['pcmk.properties.cluster.config.output-formats', 'property config --output-format=json', '"nvsets"'],
  [
    'pcmk.properties.resource-defaults.config.output-formats',
    'resource defaults config --output-format=json',
    '"sticky"',
  ],
  [
    'pcmk.properties.operation-defaults.config.output-formats',
    'resource op defaults config --output-format=json',
    '"slow"',
  ],
  ['pcmk.constraint.config.output-formats', 'constraint --all --output-format=json', '"ruled"'],
  ['pcmk.stonith.levels.config.output-formats', 'stonith level config --output-format=json', '"target_node"'],
  ['node.attributes.output-formats', 'node attribute --output-format=json', '"n1"'],
];

const NEEDS_AGENT = { skip: !existsSync('/usr/lib/ocf/resource.d/heartbeat/Stateful') && 'needs resource-agents' };

t.test('the role builds and exports a configuration', NEEDS_AGENT, async (t) => {
  const primitive = (id: string) => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Stateful"/>`;
  const cib = new CibFile({ nodes: '<node id="1" uname="n1"/>', resources: primitive('A') + primitive('B') });
  t.teardown(() => cib.remove());
  const ids = idsIn((await pcs('--version --full')).stdout);
  t.equal(new Set(ids).size, ids.length);
  for (const [capability, line, expected] of ROLE_CALLS) {
    t.ok(ids.includes(capability), capability);
    const { code, stdout, stderr } = await cib.pcs(line);
    t.equal(code, 0, String(line), { stderr });
    t.match(stdout || cib.text, expected);
  }
});

const COROSYNC =
  'totem {\n cluster_name: c\n}\nnodelist {\n node {\n ring0_addr: 127.0.0.1\n name: n1\n nodeid: 1\n }\n}\nquorum {\n provider: corosync_votequorum\n}\n';

/** A cluster of n1, and the authenticated host n2. */
async function site(t: Test) {
  const directory = t.testdir({ corosync: COROSYNC });
  const member = new FakeHost();
  const other = new FakeHost();
  member.files.set(PATHS.corosync, COROSYNC);
  const served = await serveHosts([member, other], directory);
  t.teardown(served.end);
  const env = {
    ...served.env,
    METRONOME_NODE: 'n1',
    PCS_SETTINGS_corosync_conf_file: join(directory, 'corosync'),
    PCS_SETTINGS_corosync_authkey_file: '/nonexistent',
    PCS_SETTINGS_pacemaker_authkey_file: '/nonexistent',
    PCS_SETTINGS_booth_config_dir: directory,
  };
  return { member, other, served, directory, run: (line: string, terminal = false) => pcs(line, { env, terminal }) };
}

t.test('pcs status pcsd exits with 2 unless all hosts are online', async (t) => {
  const { other, served, run } = await site(t);
  t.same(await run('status pcsd -- n1 n2'), { code: 0, stdout: '  n1: Online\n  n2: Online\n', stderr: '' });
  t.match(await run('status pcsd -- n1 new'), { code: 2, stdout: '  n1: Online\n  new: Unable to authenticate\n' });
  other.files.delete(PATHS.tokens);
  t.match(await run('cluster pcsd-status n2'), { code: 2, stdout: '  n2: Unable to authenticate\n' });
  served.end();
  t.match(await run('pcsd status'), { code: 2, stdout: '  n1: Offline\n' });
});

t.test('pcs cluster status lists a node that is not authenticated', async (t) => {
  const env = {
    PCS_SETTINGS_corosync_conf_file: join(t.testdir({ corosync: COROSYNC }), 'corosync'),
    PCS_SETTINGS_pcsd_known_hosts_location: '/nonexistent',
    PCS_SETTINGS_crm_mon_exec: '/bin/true',
  };
  t.match(await pcs('cluster status', { env }), {
    code: 0,
    stdout: /\nPCSD Status:\n {2}n1: Unable to authenticate\n$/,
  });
});

t.test('start and stop take the options of pcs', async (t) => {
  const { member, directory, run } = await site(t);
  t.match(await run(`cluster start --all --corosync_conf ${join(directory, 'corosync')}`), { code: 0 });
  t.equal(member.running.size, 2);
  t.match(await run('cluster stop --all --wait=100'), { code: 0 });
  t.equal(member.running.size, 0);
});

t.test('destroy needs --yes only on a terminal, and disables sbd', async (t) => {
  const { member, run } = await site(t);
  member.enabled.add('sbd');
  t.match(await run('cluster destroy', true), { code: 1, stderr: /--yes/ });
  t.ok(member.files.has(PATHS.corosync));
  t.match(await run('cluster destroy'), { code: 0 });
  t.same([member.files.has(PATHS.corosync), member.enabled.size], [false, 0]);
});

t.test('a new node runs SBD if the members do', async (t) => {
  const { member, other, run } = await site(t);
  const add = 'cluster node add n2 addr=127.0.0.2';
  t.match(await run(`${add} watchdog=/dev/watchdog1`), { code: 1, stderr: /does not use SBD/ });
  member.enabled.add('sbd');
  member.files.set('/etc/default/sbd', 'SBD_OPTS="-v -n n1"\nSBD_WATCHDOG_TIMEOUT=20\n');
  t.match(await run(add), { code: 1, stderr: /Watchdog '\/dev\/watchdog' does not exist on node 'n2'/ });
  t.match(await run(`${add} device=/dev/sdb`), { code: 1, stderr: /uses diskless SBD/ });
  t.notMatch(member.files.get(PATHS.corosync), 'n2');
  t.match(await run(`${add} watchdog=/dev/watchdog1 --no-watchdog-validation`), { code: 0 });
  t.equal(
    other.files.get('/etc/default/sbd'),
    'SBD_OPTS="-v -n n2"\nSBD_WATCHDOG_TIMEOUT=20\nSBD_WATCHDOG_DEV=/dev/watchdog1\n',
  );
  t.ok(other.enabled.has('sbd'));
});
