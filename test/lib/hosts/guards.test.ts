/** What the operations refuse, and what they leave behind when they fail. */
import t from 'tap';
import type { Ran } from '../../../lib/hosts/runner.js';
import { CIB } from '../../shell/levels/cluster/nodes.js';
import type { Program } from './fake.js';
import { type Layout, NAMES, Site } from './site.js';

const directory = t.testdir();
const PAIR = ['host', 'beta'];
const DEVICE = 'cluster init qdevice -y --qnetd-hostname arbiter';

/** What decides quorum: the files, the loaded configuration and the services. */
function stateOf(site: Site): string {
  const { votes } = site.shell;
  votes.update();
  return JSON.stringify(site.all.map((node) => [votes.fileOf(node), votes.loaded.get(node), [...node.services]]));
}

const LINKS = 'LINK ID 0 udp\n\t\tnodeid:   2:\tdisconnected\nLINK ID 1 udp\n\t\tnodeid:   2:\tconnected\n';
const MORE_VOTES: Layout = { members: NAMES, edit: ['expected_votes: 3', 'expected_votes: 7'] };
const INVALID: Layout = { members: PAIR, edit: ['cluster_name: web', 'version: 3'] };

const program: Program = (argv, _, input) => {
  if (argv[0] === 'corosync-cfgtool') return { stdout: LINKS };
  if (argv[3] === '/bin/nope') return { status: 1 };
  return argv[3] === 'test-conf' && input.includes('version: 3')
    ? { status: 8, stderr: 'parse error in config' }
    : undefined;
};

const REFUSALS: readonly (readonly [string, Layout, RegExp])[] = [
  ['cluster remove -y gamma', { members: NAMES, down: ['gamma'] }, /gamma is powered off, use --force/],
  ['cluster remove -y GAMMA', { members: NAMES, stopped: ['beta'] }, /Stopping gamma would leave host without quorum/],
  ['cluster remove -y -F host', { members: NAMES, stopped: ['beta'] }, /would leave gamma without quorum/],
  ['cluster join -y -c beta', { members: ['beta', 'gamma'], stopped: ['gamma'] }, /would leave beta without quorum/],
  ['cluster remove -y --qdevice', { members: PAIR, hasDevice: true, stopped: ['beta'] }, /host without quorum/],
  [DEVICE, { members: PAIR, stopped: ['beta'] }, /host without quorum/],
  [`${DEVICE} --qdevice-heuristics /bin/nope`, { members: PAIR }, /\/bin\/nope is not installed/],
  [`${DEVICE} --qnetd-port 5402`, { members: PAIR }, /listens on port 5403, not 5402/],
  [DEVICE, { members: PAIR }, /does not vote for host, beta.*were rolled back/s],
  ['corosync link add host=10.1.0.1 beta=10.7.0.2', { members: PAIR }, /10.7.0.2 is not a configured interface/],
  ['corosync link remove 1', { members: PAIR, hasSecondLink: true }, /only connected link from host to node 2/],
  ['corosync link update 0 options knet_link_priority=2', MORE_VOTES, /without quorum/],
  ['corosync reload', MORE_VOTES, /differs between the nodes.*would leave host, beta, gamma without quorum/s],
  ['corosync reload', INVALID, /parse error in config/],
  ['corosync push', INVALID, /parse error in config/],
  ['corosync link update 0 options knet_link_priority=2', INVALID, /parse error in config/],
  ['cluster rename other', INVALID, /parse error in config/],
];

t.test('a refused or failed command leaves the cluster as it was', async (t) => {
  for (const [line, layout, said] of REFUSALS) {
    const site = new Site(directory, layout, { program });
    site.shell.node('arbiter').services.set('corosync-qnetd', { active: true, enabled: true });
    site.shell.votes.serverAnswers = layout.hasDevice ?? false;
    const before = stateOf(site);
    t.match(await site.shell.step(line), { ok: false, said }, line);
    t.same([stateOf(site), site.losses], [before, []], line);
  }
});

t.test('corosync set may pass through an invalid file, which stays on this host', async (t) => {
  const { shell } = new Site(directory, { members: PAIR }, { program });
  for (const line of ['corosync set totem.version 3', 'corosync set totem.token 5000'])
    t.match(await shell.step(line), { ok: true, said: /WARNING: Corosync rejects.*parse error in config/s }, line);
  for (const line of ['corosync push', 'corosync reload'])
    t.match(await shell.step(line), { ok: false, said: /parse error in config/ }, line);
  t.match(await shell.step('corosync set totem.version 2'), { ok: true, said: /^INFO: .* has changed/ });
});

t.test("another cluster of the same name keeps qnetd's vote", async (t) => {
  const taken: Program = ([name]) =>
    name === 'corosync-qnetd-tool' ? { stdout: 'Cluster "web":\n Node ID 1:' } : undefined;
  const { shell } = new Site(directory, { members: PAIR }, { program: taken });
  t.match(await shell.step(DEVICE), { ok: false, said: /"web" already exists on qnetd/ });
});

t.test('--dry-run changes nothing', async (t) => {
  for (const [line, members] of [
    ['cluster init -N beta --qnetd-hostname arbiter', []],
    ['cluster join -c beta', ['beta']],
    ...[
      'cluster remove gamma',
      'corosync link update 0 options knet_link_priority=2',
      'corosync push',
      'corosync reload',
      'cluster remove --qdevice',
      DEVICE,
      'cluster restart --all',
      'sbd purge --force',
      'cluster geo_init --clusters web=10.9.0.1',
    ].map((each) => [each, NAMES] as const),
  ] as const) {
    const site = new Site(directory, { members, hasDevice: true, hasSbd: true });
    const cib = site.shell.saved();
    site.onChange = () => t.fail(`${line} changed a host`);
    t.match(await site.shell.step(`${line} --dry-run`), { ok: true, said: /Planned: / }, line);
    t.equal(site.shell.saved(), cib);
  }
});

t.test('a stop that costs quorum asks on a terminal, and needs force in a script', async (t) => {
  const layout = { members: NAMES, stopped: ['gamma'] };
  const said = /WARNING: Stopping host would leave beta without quorum/;
  const asked = new Site(directory, layout, { answers: [false] });
  t.match(await asked.shell.step('cluster stop'), { ok: false, said });
  t.same(asked.withQuorum(), ['beta', 'host']);
  const script = new Site(directory, layout);
  for (const line of ['cluster stop', 'cluster restart', 'cluster disable --now'])
    t.match(await script.shell.step(line), { ok: false, said: /leave beta without quorum: .*--force/ }, line);
  t.same(script.withQuorum(), ['beta', 'host']);
  t.match(await script.shell.step('--force cluster stop'), { ok: true, said });
  t.same(script.losses, ['host: systemctl,stop,corosync.service'], 'the oracle sees the loss');
});

t.test("the survivor's device vote counts, not that of the stopping node", async (t) => {
  const { shell } = new Site(directory, { members: PAIR, hasDevice: true });
  shell.node('beta').services.set('corosync-qdevice', { active: false, enabled: true });
  t.match((await shell.step('cluster stop --dry-run host')).said, 'without quorum');
  t.notMatch((await shell.step('cluster stop --dry-run beta')).said, 'without quorum');
});

t.test('without SSH, stop --all does not stop only this node', async (t) => {
  const { shell } = new Site(directory, { members: NAMES }, { options: { settings: [['core.no_ssh', 'yes']] } });
  t.match(await shell.step('cluster stop --all'), { ok: false, said: /Cannot reach beta, gamma/ });
  t.ok(shell.node('host').services.get('pacemaker')?.active);
});

t.test('a stopped node can stop the others', async (t) => {
  const site = new Site(
    directory,
    { members: NAMES, stopped: ['host'] },
    { outside: { currentDc: async () => undefined } },
  );
  t.match(await site.shell.step('cluster stop --all'), { ok: true });
  t.same(site.withQuorum(), []);
});

t.test('a single node that runs resources gets a device only in maintenance mode', async (t) => {
  const agent = 'id="d" class="ocf" provider="pacemaker" type="Dummy"';
  const status = `<status><node_state id="1" uname="host" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm id="1"><lrm_resources><lrm_resource ${agent}><lrm_rsc_op id="d_last_0" operation="start" call-id="1"
      transition-key="1:1:0:x" rc-code="0" op-status="0" interval="0"/></lrm_resource></lrm_resources></lrm>
    </node_state></status>`;
  const cib = CIB.replace('<resources/>', `<resources><primitive ${agent}/></resources>`).replace('<status/>', status);
  const { shell, losses } = new Site(directory, { members: ['host'] }, { cib });
  t.match(await shell.step(DEVICE), { ok: false, said: /set maintenance-mode first/ });
  t.same(losses, []);
  const forced = new Site(directory, { members: ['host'] }, { cib, options: { force: true } });
  const modes = new Set<boolean>();
  forced.onChange = () => {
    if (forced.withQuorum(false).length > 0) modes.add(forced.shell.saved().includes('maintenance-mode" value="true"'));
  };
  for (const line of [DEVICE, 'cluster remove -y --qdevice']) {
    t.match(await forced.shell.step(line), { ok: true });
    t.notMatch(forced.shell.saved(), 'maintenance-mode');
  }
  t.same([...modes], [true], 'with --force, maintenance mode covers the time without quorum');
  await shell.session.runTool('crm_attribute', ['--name=maintenance-mode', '--update=true']);
  t.match(await shell.step(DEVICE), { ok: true });
});

/** Replaces the result of the matching commands on all nodes. */
function override({ shell: { runner } }: Site, command: RegExp, result: Partial<Ran>): void {
  const { run } = runner;
  runner.run = async (host, argv, input) =>
    command.test(argv.join(' ')) ? { status: 1, stdout: '', stderr: 'broken', ...result } : run(host, argv, input);
}

t.test('a query that fails is not taken for an answer', async (t) => {
  const votes = /does not report its votes/;
  for (const [line, command, said, result] of [
    ['cluster remove -y gamma', /^corosync-quorumtool/, votes],
    ['cluster remove -y gamma', /^corosync-quorumtool/, votes, { stdout: 'Quorate:  Yes\n' }],
    ['corosync reload', /^corosync-quorumtool/, votes, { stderr: 'CS_ERR_TRY_AGAIN' }],
    [DEVICE, /^corosync-quorumtool/, votes],
    [DEVICE, /^corosync-qnetd-tool/, /Cannot list the clusters/],
    ['cluster init -y', /^systemctl show/, /cannot query corosync: broken/],
    ['corosync link remove 1', /^corosync-cfgtool -s/, /Cannot read the state of the links/],
    ['corosync push', /swap-lock/, /unexpected answer "Welcome to n2"/, { status: 0, stdout: 'Welcome to n2' }],
  ] as const) {
    const site = new Site(directory, { members: NAMES, hasSecondLink: true });
    const before = stateOf(site);
    override(site, command, result ?? {});
    t.match(await site.shell.step(line), { ok: false, said }, `${line} without ${command}`);
    t.equal(stateOf(site), before);
  }
  const site = new Site(directory, { members: NAMES });
  override(site, /^corosync-quorumtool/, {});
  t.match(await site.shell.step('cluster stop'), { ok: true, said: /WARNING: .*stopping host may cost quorum/ });
});
