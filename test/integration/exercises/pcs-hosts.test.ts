/** The options and the checks of the pcs commands that change hosts, on a simulated cluster. */

import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { serialize } from '../../../cib/xml/serialize.js';
import { PATHS, type PcsdHost } from '../../../lib/pcsd/host.js';
import { cibadmin } from '../../../tools/cibadmin/main.js';
import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';
import { invoke } from '../../harness/invoke.js';
import { pcs } from '../../harness/pcs.js';
import { FakeHost } from '../../harness/pcsd-host.js';
import { CERTIFICATE, install } from '../../lib/hosts/fake.js';
import { type Layout, NAMES } from '../../lib/hosts/site.js';
import { World } from '../../lib/patching/world.js';
import { PcsdSite } from '../lib/hosts/pcsd-site.js';
import { butNot } from './exercise.js';

const HOME = t.testdir({ key: 'remote key', long: 'k'.repeat(512), 'geo.conf': 'site = 10.0.0.1\n' });
const CIB = `${HOME}/cib.xml`;
const env = { CIB_file: CIB, PCS_SETTINGS_pacemaker_authkey_file: `${HOME}/key`, PCS_SETTINGS_booth_config_dir: HOME };
const RESOURCES = `${primitive('vm')}${primitive('vm2', meta('vm2', { 'remote-node': 'epsilon' }))}
  <primitive id="delta" class="ocf" provider="pacemaker" type="remote">
    ${pairs('instance_attributes', 'connection', { server: '10.0.0.4' })}
  </primitive><primitive id="stranger" class="ocf" provider="pacemaker" type="remote"/>`;

const PAIR: Layout = { members: ['host', 'beta'], hosts: [...NAMES, 'delta', 'epsilon'] };
const RUNNING: Layout = { members: NAMES };
const STOPPED: Layout = { members: NAMES, stopped: NAMES };
const DEVICE: Layout = { members: NAMES, hasDevice: true };
const EMPTY: Layout = { members: [] };
const SETUP = 'cluster setup db host addr=10.0.0.1 beta addr=10.0.0.2';
const LINK = 'host=10.1.0.1 beta=10.1.0.2 gamma=10.1.0.3';
const TIMEOUT = '--request-timeout=7';
const SKIP = '--skip-offline';
const DRY = '--dry-run';

function siteOf(layout: Layout): PcsdSite {
  writeFileSync(CIB, cibWith({ resources: RESOURCES }));
  const site = new PcsdSite(HOME, layout);
  for (const node of site.all) install(node, 'pacemaker_remote');
  site.shell.votes.update();
  return site;
}

function describe(site: PcsdSite, name: string): string {
  const { files, services } = site.shell.node(name);
  const units = [...services].flatMap(([unit, state]) =>
    Object.entries(state).flatMap(([key, isSet]) => (isSet ? `${unit} ${key}` : [])),
  );
  return [...units, ...[...files].map((file) => file.join('='))].join('\n');
}

/** A command, the cluster before it, the state of beta after it, and the shared options that it takes. */
const CHANGES: readonly (readonly [line: string, before: Layout, after: RegExp, ...options: string[]])[] = [
  [`${SETUP} --no-keys-sync`, EMPTY, butNot(/cluster_name: db/, /authkey/), DRY],
  ['cluster config uuid generate --force', { ...STOPPED, edit: ['web', 'web\ncluster_uuid: x'] }, /uuid: \w{32}/, DRY],
  ['cluster node add gamma addr=10.0.0.3', PAIR, /gamma/, TIMEOUT, DRY],
  ['cluster node delete gamma', RUNNING, butNot(/beta/, /gamma/), TIMEOUT, DRY],
  ['cluster node delete gamma', { ...STOPPED, edit: [' nodeid: 3\n', ''] }, butNot(/beta/, /gamma/)],
  ['cluster node rename-corosync host delta', { ...PAIR, ...STOPPED }, /name: delta/, SKIP, DRY],
  [`cluster link add ${LINK} --force`, RUNNING, /ring1_addr/, TIMEOUT, SKIP, DRY],
  ['cluster link delete 1', { ...RUNNING, hasSecondLink: true }, butNot(/ring0/, /ring1/), TIMEOUT, SKIP, DRY],
  ['cluster link update 0 beta=10.0.0.9 --force', STOPPED, /10.0.0.9/, TIMEOUT, SKIP, DRY],
  [`cluster authkey corosync ${HOME}/long --force`, RUNNING, /authkey=k{512}/, TIMEOUT, SKIP, DRY],
  ['cluster rename a.b --force', STOPPED, /cluster_name: a\.b/, SKIP, DRY],
  ['cluster start beta', STOPPED, /pacemaker active/, TIMEOUT, DRY],
  ['cluster stop beta gamma --force', RUNNING, butNot(/enabled/, /active/), TIMEOUT, DRY],
  ['cluster stop beta --pacemaker', RUNNING, butNot(/corosync active/, /pacemaker active/)],
  ['cluster stop beta --corosync', RUNNING, butNot(/enabled/, /corosync active/)],
  ['cluster enable beta', { members: ['host'] }, /pacemaker enabled/, TIMEOUT, DRY],
  ['cluster disable --all', RUNNING, butNot(/active/, /enabled/), TIMEOUT, DRY],
  ['cluster destroy --all --force', RUNNING, /^$/, TIMEOUT, DRY],
  ['cluster sync corosync', { ...STOPPED, edit: ['web', 'db'] }, /cluster_name: db/, TIMEOUT, DRY],
  ['quorum update wait_for_all=1 --force', STOPPED, /wait_for_all: 1/, TIMEOUT, SKIP, DRY],
  ['quorum device add model net host=arbiter algorithm=ffsplit', PAIR, /qdevice active/, TIMEOUT, DRY],
  ['quorum device update odd=1 --force', DEVICE, /odd: 1/, TIMEOUT, SKIP, DRY],
  ['quorum device delete', DEVICE, butNot(/beta/, /device/), TIMEOUT, DRY],
  [
    'quorum device heuristics delete --force',
    { ...DEVICE, edit: ['model: net', 'model: net\ntimeout: 9000\nheuristics {\nmode: on\n}'] },
    // The record of the skipped node's file has the section too, within one line.
    butNot(/\n\s*timeout: 9000/, /\n\s*heuristics/),
    TIMEOUT,
    SKIP,
    DRY,
  ],
  ['stonith sbd enable --no-watchdog-validation SBD_ODD=1 --force', STOPPED, /SBD_ODD=1/, TIMEOUT, DRY],
  ['stonith sbd disable', { ...STOPPED, hasSbd: true }, butNot(/beta/, /sbd enabled/), TIMEOUT, SKIP, DRY],
  ['booth sync --name geo', RUNNING, /geo.conf=site/, TIMEOUT, SKIP],
];

for (const [line, layout, expected, ...options] of CHANGES) {
  t.test(line.replace(HOME, ''), async (t) => {
    const site = siteOf(layout);
    const before = site.fingerprint();
    if (options.includes(DRY)) t.match(await site.pcs(`${line} ${DRY}`, { env }), { code: 0, stdout: /^Planned: /m });
    if (options.includes(SKIP)) {
      site.intercept = () => ({ kind: 'unreachable', reason: 'pcsd is stopped' });
      t.match(await site.pcs(`${line} ${SKIP}`, { env }), { code: 1 }, 'skipping every node is a failure');
      site.intercept = () => undefined;
    }
    t.equal(site.fingerprint(), before);
    if (options.includes(SKIP)) {
      site.shell.node('gamma').down = true;
      t.match(await site.pcs(line, { env }), { code: 1, stderr: /Unable to connect to gamma/ });
    }
    site.timeouts.clear();
    const { code, stderr } = await site.pcs([line, ...options.filter((each) => each !== DRY)].join(' '), { env });
    t.equal(code, 0, 'exit status', { stderr });
    t.match(describe(site, 'beta'), expected);
    if (options.includes(TIMEOUT)) t.same([...site.timeouts], [7]);
  });
}

t.test('queries honour --request-timeout', async (t) => {
  for (const [line, expected] of Object.entries({
    'cluster status': /beta: Online/,
    'status cluster': /beta: Online/,
    'status status --full': /beta: Online/,
    'cluster corosync beta': /cluster_name: web/,
    'cluster auth -u hacluster -p secret': /beta: Already authorized/,
    'stonith sbd status --full': /beta: YES \| YES \| YES/,
    'stonith sbd config': /SBD_WATCHDOG_TIMEOUT=35/,
    'booth config beta --name far': /site = far/,
    'booth pull beta --name far': /Booth config 'far' saved/,
  })) {
    const site = siteOf({ ...RUNNING, hasSbd: true });
    site.shell.node('beta').files.set(`${PATHS.booth}/far.conf`, Buffer.from('site = far\n'));
    const { code, stdout, stderr } = await site.pcs(`${line} ${TIMEOUT}`, { env: { ...env, PATH: HOME } });
    t.match(stdout + stderr, expected, line);
    t.same([code, ...site.timeouts], [0, 7], line);
  }
});

const REFUSALS: readonly (readonly [line: string, before: Layout, error: RegExp])[] = [
  [`${SETUP} --start --wait=soon`, EMPTY, /not a valid number of seconds/],
  [`cluster link add ${LINK} options linknumber=00`, RUNNING, /'00' is not a valid linknumber/],
  [`${SETUP} transport knet link linknumber=+3 link_priority=1`, EMPTY, /'\+3' is not a valid linknumber/],
  ['cluster start --all --wait=soon', STOPPED, /not a valid number of seconds/],
  ['cluster node add gamma addr=10.0.0.3 --start --wait=soon', PAIR, /not a valid number of seconds/],
  ['cluster node add gamma addr=fd00::3', PAIR, /link '0' because the link uses IPv4/],
  ['cluster node add delta addr=10.0.0.9', PAIR, /'delta' are already used/],
  ['cluster node add gamma addr=10.0.0.4', PAIR, /'10.0.0.4' is already used/],
  ['stonith sbd enable --no-watchdog-validation SBD_STARTMODE=clean\nA=b', STOPPED, /SBD_STARTMODE cannot contain/],
];

t.test('a refused command changes nothing', async (t) => {
  for (const [line, layout, stderr] of REFUSALS) {
    const site = siteOf(layout);
    const before = site.fingerprint();
    t.match(await site.pcs(line, { env }), { code: 1, stderr }, JSON.stringify(line));
    t.ok(site.fingerprint() === before);
  }
});

t.test('stopping and destroying a cluster that has lost a node', async (t) => {
  const site = siteOf({ ...RUNNING, stopped: ['gamma'] });
  const fails = async (line: string, stderr: RegExp) => t.match(await site.pcs(line, { env }), { code: 1, stderr });
  site.shell.node('gamma').down = true;
  await fails('cluster stop --all', /unable to stop all nodes\n.*gamma/);
  t.notMatch(describe(site, 'host') + describe(site, 'beta'), /active/);
  await fails('cluster destroy --all', /gamma.*host keeps its configuration/s);
  t.match([describe(site, 'beta'), describe(site, 'host')], [/^$/, /cluster_name/]);
  await fails('cluster destroy --all --force', /unable to destroy cluster\n.*gamma/);
  t.equal(describe(site, 'host'), '');
});

t.test('a running node whose pcsd is unreachable keeps quorum, even with --force', async (t) => {
  for (const line of ['cluster stop --all', 'cluster destroy --all']) {
    const site = siteOf(RUNNING);
    site.intercept = (_, node) => (node === 'gamma' ? { kind: 'unreachable', reason: 'pcsd is stopped' } : undefined);
    t.match(await site.pcs(line, { env }), { code: 1, stderr: /would leave gamma without quorum/ });
    t.match(describe(site, 'beta'), /corosync active/);
    t.match(await site.pcs(`${line} --force`, { env }), { code: 1, stderr: /connect to gamma/ });
    t.match(describe(site, 'beta'), /corosync active/);
    t.match(await site.pcs('cluster stop host beta --force', { env }), { code: 0 });
    t.notMatch(describe(site, 'beta'), /active/);
  }
});

t.test('a node that is still stopping its resources keeps quorum, even with --force', async (t) => {
  for (const line of ['stop --all', 'stop --all --force', 'destroy --all', 'destroy --all --force']) {
    const site = siteOf(RUNNING);
    site.intercept = (action, node) =>
      node === 'gamma' && action === 'cluster_stop' ? { kind: 'timeout', reason: 'slow' } : undefined;
    t.match(await site.pcs(`cluster ${line}`, { env }), { code: 1, stderr: butNot(/gamma without quorum/, /--force/) });
    for (const name of NAMES) t.match(describe(site, name), /corosync active/, line);
  }
});

t.test('a timeout of a node that has left the cluster does not block the stop', async (t) => {
  const site = siteOf({ ...RUNNING, stopped: ['gamma'] });
  site.intercept = (_, node) => (node === 'gamma' ? { kind: 'timeout', reason: 'powered off' } : undefined);
  t.match(await site.pcs('cluster stop --all', { env }), { code: 1, stderr: /gamma/ });
  t.notMatch(describe(site, 'beta'), /active/);
});

t.test('add-outside adds a node through a member', async (t) => {
  const site = siteOf(PAIR);
  const add = (words: string) => site.pcs(`cluster node add-outside host ${words}`, { env });
  t.match(await add('gamma addr=10.0.0.2'), { code: 1, stderr: /host: .*'10.0.0.2' is already used/ });
  site.intercept = (action) =>
    action === 'pacemaker_node_status'
      ? { kind: 'answered', status: 200, body: '{"online":true,"pending":false}' }
      : undefined;
  t.match(await add(`gamma addr=10.0.0.3 --start --wait=60 --enable ${TIMEOUT}`), { code: 0 });
  t.match(describe(site, 'gamma'), /pacemaker active\npacemaker enabled/);
  t.match(describe(site, 'beta'), /name: gamma/);
  t.ok(site.timeouts.has(7));
});

t.test("add-outside passes on the new node's watchdog", async (t) => {
  const site = siteOf({
    members: [...NAMES, 'delta'],
    hosts: [...NAMES, 'delta', 'epsilon'],
    stopped: ['delta'],
    hasSbd: true,
  });
  site.shell.node('delta').down = true;
  const line = 'cluster node add-outside host epsilon addr=10.0.0.5 watchdog=/dev/watchdog1 --no-watchdog-validation';
  t.match(await site.pcs(line), { code: 1, stderr: /delta/ });
  t.match(await site.pcs(`${line} ${SKIP} --force`), { code: 0, stderr: /^$/ });
  t.match(describe(site, 'epsilon'), /SBD_WATCHDOG_DEV=.?\/dev\/watchdog1/);
});

t.test('remove_nodes_from_cib purges each node, and stops at a failure', async (t) => {
  const commands: string[] = [];
  const run: PcsdHost['run'] = async (program, args) => {
    commands.push([program, ...args].join(' '));
    return args.includes('beta') ? { status: 1, output: 'beta is active' } : { status: 0, output: '' };
  };
  const remove = (names: string) =>
    pcs(`cluster remove_nodes_from_cib ${names}`, { pcsdHost: { ...new FakeHost(), run } });
  t.match(await remove('gamma delta'), { code: 0 });
  t.match(await remove('beta epsilon'), { code: 1, stderr: /beta is active/ });
  t.match(await remove(''), { code: 1, stderr: /No nodes specified/ });
  t.same(
    commands,
    ['gamma', 'delta', 'beta'].map((name) => `crm_node --force --remove ${name}`),
  );
});

t.test('remove_nodes_from_cib edits the CIB file, but only on a stopped node', async (t) => {
  const nodes = `<node id="1" uname="alpha"/><node id="2" uname="o'beta"/>`;
  const file = `${HOME}/stopped.xml`;
  writeFileSync(
    file,
    `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
      <crm_config/><nodes>${nodes}</nodes><resources/><constraints/></configuration></cib>`,
  );
  const run: PcsdHost['run'] = async (program, args, { cibFile } = {}) => {
    if (program !== 'cibadmin' || cibFile !== '/var/lib/pacemaker/cib/cib.xml')
      return { status: 102, output: 'refused' };
    const { code, stderr } = await invoke(cibadmin, args, { env: { CIB_file: file } });
    return { status: code, output: stderr };
  };
  const host = new FakeHost();
  const remove = (names: string) => pcs(`cluster remove_nodes_from_cib ${names}`, { pcsdHost: { ...host, run } });
  t.match(await remove("o'beta absent"), { code: 0 });
  host.running.add('pacemaker');
  t.match(await remove('alpha'), { code: 1, stderr: /refused/ });
  t.same(readFileSync(file, 'utf8').match(/uname="[^"]*"/g), ['uname="alpha"']);
});

t.test("local_config_in_json prints this host's SBD settings", async (t) => {
  const site = siteOf(PAIR);
  site.shell
    .node('host')
    .files.set('/etc/sysconfig/sbd', Buffer.from('# SBD_DEVICE=/dev/a\nSBD_PACEMAKER=yes\nSBD_OPTS="-n host"\n'));
  const { stdout } = await site.pcs('stonith sbd local_config_in_json');
  t.same(JSON.parse(stdout), { SBD_PACEMAKER: 'yes', SBD_OPTS: '-n host' });
});

t.test("a new node's watchdog may name that node", async (t) => {
  const site = siteOf({ members: [...NAMES, 'delta'], hosts: [...NAMES, 'delta', 'epsilon'], hasSbd: true });
  const line = 'cluster node add epsilon addr=10.0.0.5 watchdog=/dev/watchdog1@epsilon --no-watchdog-validation';
  t.match(await site.pcs(line), { code: 0 });
  t.match(describe(site, 'epsilon'), /SBD_WATCHDOG_DEV=.?\/dev\/watchdog1/);
});

t.test('update-scsi-devices', async (t) => {
  const site = siteOf(RUNNING);
  const configure = (...lists: string[]): void => {
    const sets = lists.map((devices, at) => pairs('instance_attributes', `disks-${at}`, { devices })).join('');
    const resources = `<primitive id="scsi" class="stonith" type="fence_scsi">${sets}</primitive>`;
    writeFileSync(CIB, serialize(new World({ nodes: { host: {} }, resources }).cib));
  };
  const update = (words: string) => site.pcs(`stonith update-scsi-devices scsi ${words}`, { env });
  const unfenced: string[] = [];
  site.intercept = (action, node) => {
    if (!action.includes('scsi-unfence')) return undefined;
    unfenced.push(node);
    return { kind: 'answered', status: 200, body: '{"status":"success","report_list":[]}' };
  };
  configure('/dev/a,/dev/b', '/dev/x,/dev/y');
  t.match(await update('remove /dev/b'), { code: 1, stderr: /more than one devices option/ });
  t.match(readFileSync(CIB, 'utf8'), '/dev/x,/dev/y');
  configure('/dev/a, /dev/b');
  t.match(await update('remove /dev/b'), { code: 0 });
  site.shell.node('gamma').down = true;
  t.match(await update('add /dev/c'), { code: 1, stderr: /connect to gamma/ });
  site.timeouts.clear();
  t.match(await update(`add /dev/c ${SKIP} ${TIMEOUT}`), { code: 0 });
  t.same([unfenced, ...site.timeouts], [['host', 'beta'], 7]);
  t.match(readFileSync(CIB, 'utf8'), 'value="/dev/a,/dev/c"');
});

t.test('a remote node that uses a template can be removed', async (t) => {
  const site = siteOf(PAIR);
  const resources =
    '<template id="t" class="ocf" provider="pacemaker" type="remote"/><primitive id="delta" template="t"/>';
  writeFileSync(CIB, cibWith({ resources }));
  t.match(await site.pcs(`-f ${CIB} cluster node delete-remote delta`), { code: 0 });
  t.notMatch(readFileSync(CIB, 'utf8'), 'delta');
});

t.test('the exported setup command quotes names and values', async (t) => {
  const site = siteOf({ ...STOPPED, edit: ['web', 'R&D lab'] });
  t.match(await site.pcs('cluster config show --output-format=cmd'), { stdout: "setup 'R&D lab' " });
  const odd = siteOf({ ...STOPPED, edit: ['web', 'web\nconsensus: 1;2'] });
  t.match(await odd.pcs('cluster config show --output-format=cmd'), { stdout: "'consensus=1;2'" });
});

t.test('cluster edit checks --wait before it opens the editor', async (t) => {
  const result = await siteOf(PAIR).pcs('cluster edit --wait=soon', { env: { ...env, EDITOR: 'true' } });
  t.match(result, { code: 1, stderr: /not a valid number of seconds/ });
});

t.test('--wait reports the nodes that have joined', async (t) => {
  for (const line of ['cluster start beta', 'cluster node add gamma addr=10.0.0.3 --start']) {
    const site = siteOf(PAIR);
    const body = JSON.stringify({ online: true, pending: false });
    site.intercept = (action) =>
      action === 'pacemaker_node_status' ? { kind: 'answered', status: 200, body } : undefined;
    t.match(await site.pcs(`${line} --wait=60`, { env }), { code: 0, stderr: /(beta|gamma): Started/ });
  }
});

t.test('adding remote and guest nodes', async (t) => {
  for (const command of ['add-remote NAME 10.0.0.3 --no-default-ops', 'add-guest NAME vm']) {
    let site = siteOf(PAIR);
    const add = (name: string, options: string) =>
      site.pcs(`cluster node ${command.replace('NAME', name)} ${options}`, { env });
    site.shell.node('gamma').services.set('pacemaker', { active: true, enabled: true });
    t.match(await add('gamma', '--dry-run'), { code: 1, stderr: /in a cluster already/ });
    t.match(await add('gamma', '--dry-run --force'), { code: 0, stdout: /Planned changes/ });
    t.match(await add('gamma', ''), { code: 1, stderr: /in a cluster already/ });
    t.notMatch(describe(site, 'gamma'), /authkey/, "another cluster's node keeps its key");
    site.timeouts.clear();
    t.match(await add('gamma', `--force ${TIMEOUT} --corosync_conf ${site.shell.conf}`), { code: 0 });
    t.match(describe(site, 'gamma'), /pacemaker_remote active.*authkey=remote key/s);
    t.same([...site.timeouts], [7]);
    for (const name of ['gamma', 'unauthenticated']) {
      site = siteOf(PAIR);
      site.shell.node('gamma').down = true;
      t.match(await add(name, '--dry-run'), { code: 1 });
      t.match(await add(name, ''), { code: 1 });
      t.match(await add(name, SKIP), { code: 0 });
      t.match(readFileSync(CIB, 'utf8'), butNot(new RegExp(name), /<op [^>]*"start"/));
    }
  }
});

t.test("Debian's sample cluster does not keep a host from becoming a remote or guest node", async (t) => {
  for (const command of ['add-remote gamma 10.0.0.3', 'add-guest gamma vm'])
    for (const [address, running, code] of [
      ['127.0.0.1', [], 0],
      ['127.0.0.1', ['corosync'], 0],
      ['127.0.0.1', ['corosync', 'pacemaker'], 1],
      ['127.0.0.1', ['pacemaker_remote'], 1],
      ['10.0.0.3', [], 1],
    ] as const) {
      const site = siteOf(PAIR);
      const { files, services } = site.shell.node('gamma');
      const text = `totem {\ncluster_name: debian\n}\nnodelist {\n node {\nname: node1\nring0_addr: ${address}\n}\n}\n`;
      files.set(site.shell.conf, Buffer.from(text));
      for (const unit of running) services.set(unit, { active: true, enabled: true });
      t.match(await site.pcs(`cluster node ${command}`, { env }), { code }, `${address} ${running}`);
      t.equal(files.has(PATHS.pacemakerKey), code === 0);
    }
});

t.test('removing remote and guest nodes', async (t) => {
  for (const [command, name] of [
    ['delete-remote --no-stop --future', 'delta'],
    ['delete-guest', 'epsilon'],
  ] as const) {
    const site = siteOf(PAIR);
    const { files, services } = site.shell.node(name);
    files.set(PATHS.pacemakerKey, Buffer.from('key'));
    services.clear();
    const line = `cluster node ${command} ${name} ${TIMEOUT} --corosync_conf ${site.shell.conf}`;
    t.match(await site.pcs(line, { env }), { code: 1, stderr: /service command failed/ });
    t.match(await site.pcs(`${line} --force`, { env }), { code: 0 });
    t.same([files.has(PATHS.pacemakerKey), ...site.timeouts], [false, 7]);
  }
  for (const [kind, name] of Object.entries({ remote: 'stranger', guest: 'epsilon' })) {
    const site = siteOf(PAIR);
    site.shell.node('epsilon').down = true;
    t.match(await site.pcs(`cluster node delete-${kind} ${name} --dry-run`, { env }), { code: 1 });
    t.match(await site.pcs(`cluster node delete-${kind} ${name}`, { env }), { code: 1 });
    t.match(await site.pcs(`cluster node delete-${kind} ${name} ${SKIP}`, { env }), { code: 0 });
    t.notMatch(readFileSync(CIB, 'utf8'), name);
  }
});

t.test('disaster recovery', async (t) => {
  const site = siteOf(PAIR);
  const { node, conf } = site.shell;
  const run = (line: string) =>
    site.pcs(`dr ${line} ${TIMEOUT}`, { env: { PCS_SETTINGS_pcsd_dr_config_location: `${HOME}/dr` } });
  node('gamma').files.set(conf, Buffer.from('nodelist {\nnode {\nname: gamma\n}\n}\n'));
  t.match(await run('set-recovery-site gamma'), { code: 0 });
  writeFileSync(`${HOME}/dr`, node('beta').files.get(PATHS.recovery) ?? '');
  const { runner } = site.shell;
  const others = runner.run;
  runner.run = async (host, argv, input) =>
    argv[0] === 'pcs' ? { status: 0, stdout: argv.join(' '), stderr: '' } : others(host, argv, input);
  t.match(await run('status --full --hide-inactive'), { code: 0, stdout: /(?=.*--full).*--hide-inactive/ });
  node('gamma').down = true;
  t.match(await run(`destroy ${SKIP}`), { code: 0, stderr: /Warning: .*gamma/ });
  t.same([node('beta').files.has(PATHS.recovery), ...site.timeouts], [false, 7]);
});

t.test("the certificate commands for upstream's pcsd", async (t) => {
  const site = siteOf(PAIR);
  const certificate = () => site.shell.node('host').files.get(CERTIFICATE)?.toString();
  const run = (line: string) => site.pcs(line, { env, stdin: btoa('input') });
  t.match(await run('qdevice sign-net-cert-request --name web'), { code: 0, stdout: btoa('sign@host(input)') });
  for (const verb of ['setup', 'destroy']) {
    t.match(await run('qdevice net-client import-certificate'), { code: 0 });
    t.equal(certificate(), 'input');
    t.match(await run(`qdevice net-client ${verb}`), { code: 0 });
    t.equal(certificate(), undefined);
  }
  t.match(await run('quorum device check_local_qnetd_certs arbiter web'), { code: 0, stdout: /certificate missing/ });
  t.match(await run('quorum device setup_local_qnetd_certs arbiter web'), { code: 0 });
  t.match(certificate(), /sign@arbiter/);
});
