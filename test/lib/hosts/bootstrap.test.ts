/** The less common ways to build a cluster: by stages, with an SSH agent, through sudo, and across sites. */

import t from 'tap';
import { withCall } from '../../../lib/clients/cib/forced.js';
import { deleteNode } from '../../../lib/editing/workspace/change.js';
import { HostError } from '../../../lib/os/processes/host-error.js';
import { LOCK, type Program } from './fake.js';
import { NAMES, Site } from './site.js';

const directory = t.testdir();
const PAIR = ['beta', 'host'];
const JOIN = 'cluster join -y -c beta';
const SITES = '--clusters web=10.9.0.1,db=10.9.0.2';
const BOOTH_FILES = ['/etc/booth/authkey', '/etc/booth/booth.conf'];

t.test('init and join by stages start the node only in the last one', async (t) => {
  for (const [line, members, stages] of [
    ['cluster init -y', [], ['ssh', 'firewalld', 'corosync', 'remote_auth']],
    [JOIN, ['beta'], ['ssh', 'firewalld', 'csync2', 'ssh_merge']],
  ] as const) {
    const site = new Site(directory, { members });
    for (const stage of stages) t.match(await site.shell.step(`${line} ${stage}`), { ok: true }, `${line} ${stage}`);
    t.same(site.withQuorum(), members);
    t.match(await site.shell.step(`${line} cluster`), { ok: true });
    t.same([site.withQuorum(), site.losses], [[...members, 'host'], []]);
  }
});

t.test('only the second node removes no-quorum-policy=ignore', async (t) => {
  for (const [members, policy, stays] of [
    [['beta'], 'ignore', false],
    [['beta'], 'freeze', true],
    [['beta', 'gamma'], 'ignore', true],
  ] as const) {
    const { shell } = new Site(directory, { members });
    await shell.session.runTool('crm_attribute', ['--name=no-quorum-policy', `--update=${policy}`]);
    t.match(await shell.step(JOIN), { ok: true });
    t.equal(shell.saved().includes(`value="${policy}"`), stays, `${policy} with ${members}`);
  }
});

t.test("an SSH agent's key is used instead of a new one", async (t) => {
  for (const [flag, listing, key] of [
    ['', { stdout: 'ssh-ed25519 AGENT laptop\n' }, 'AGENT'],
    ['--no-use-ssh-agent', { stdout: 'ssh-ed25519 AGENT laptop\n' }, 'KEY'],
    ['', { status: 1, stdout: 'The agent has no identities.\n' }, 'KEY'],
  ] as const) {
    const program: Program = ([name]) => (name === 'ssh-add' ? listing : undefined);
    const site = new Site(directory, { members: ['beta'] }, { program, env: { SSH_AUTH_SOCK: '/agent' } });
    const log = (await site.shell.step(`${JOIN} ${flag}`)).log.join('\n');
    t.same(site.withQuorum(), PAIR);
    t.match(log, `authorize ssh-ed25519 ${key}`);
    t.equal(log.includes('host: ssh-keygen'), key === 'KEY');
  }
});

t.test('a refused login names the key to install, and changes no file of the cluster', async (t) => {
  const program: Program = ([name], node) => {
    if (name === 'id' && node.name === 'arbiter') throw new HostError('ENOTCONN', node.name, 'Permission denied');
    return undefined;
  };
  for (const line of [`geo_join ${SITES} -c`, 'geo_init_arbitrator -c', 'init qdevice --qnetd-hostname']) {
    const { shell } = new Site(directory, { members: PAIR }, { program });
    const done = await shell.step(`cluster ${line} alice@arbiter -y`);
    t.match(done, { ok: false, said: /~alice\/.ssh\/authorized_keys on arbiter.*ssh-ed25519 KEY/s }, line);
    t.notMatch(done.log.join('\n'), ': write ');
  }
});

t.test("a failed geo_init keeps booth's files on every node", async (t) => {
  for (const [failing, said] of [
    ['booth', /gamma: Booth not installed/],
    ['/etc/booth', /gamma: mkdir failed.*rolled back/s],
  ] as const) {
    const program: Program = (argv, { name }) =>
      name === 'gamma' && argv.at(-1) === failing ? { status: 1 } : undefined;
    const site = new Site(directory, { members: NAMES }, { program });
    for (const { files } of site.all) for (const path of BOOTH_FILES) files.set(path, Buffer.from('former'));
    t.match(await site.shell.step(`cluster geo_init -y ${SITES}`), { ok: false, said });
    t.ok(site.all.every(({ files }) => BOOTH_FILES.every((path) => String(files.get(path)) === 'former')));
  }
});

t.test('a running patch keeps other operations out', async (t) => {
  for (const line of [`cluster geo_init -y ${SITES}`, 'cluster remove -y gamma', 'sbd purge']) {
    const site = new Site(directory, { members: NAMES, hasSbd: true });
    for (const { files } of site.all) files.set(LOCK, Buffer.from('gamma 7 patch'));
    site.onChange = () => t.fail(`${line} changed a host`);
    t.match(await site.shell.step(line), { ok: false, said: /Another patch is running on gamma/ }, line);
  }
});

t.test('a cluster of the same name that connects to qnetd meanwhile is noticed', async (t) => {
  for (const ids of [
    [1, 2],
    [1, 2, 7],
  ]) {
    const listings = ['', ids.map((id) => `    Node ID ${id}:\n`).join('')];
    const program: Program = ([name]) =>
      name === 'corosync-qnetd-tool'
        ? { stdout: String(listings.length > 1 ? listings.shift() : listings[0]) }
        : undefined;
    const { shell, losses } = new Site(directory, { members: PAIR }, { program });
    const done = await shell.step('cluster init qdevice -y --qnetd-hostname arbiter');
    t.match(done, ids.length > PAIR.length ? { ok: false, said: /already exists.*rolled back/s } : { ok: true });
    t.same(losses, []);
  }
});

t.test("a join as root replaces a member's outdated login for this node", async (t) => {
  const program: Program = (argv) => (argv[2] === 'show' ? { stdout: 'bob@host, bob@other\n' } : undefined);
  const { log } = await new Site(directory, { members: ['beta'] }, { program }).shell.step(JOIN);
  t.match(log.join('\n'), /^beta: .*options set core.hosts bob@other,root@host$/m);
});

t.test('a node is deleted although its entry changes meanwhile', async (t) => {
  const { session, saved } = new Site(directory, { members: NAMES }).shell;
  const client = await session.cib();
  let hasChanged = false;
  const racing = withCall(client, async (request) => {
    if (request.operation !== 'query' && !hasChanged) {
      hasChanged = true;
      await session.runTool('crm_attribute', ['--node=gamma', '--name=site', '--update=b']);
      t.match(saved(), 'name="site"');
    }
    return client.call(request);
  });
  await deleteNode(racing, 'gamma');
  t.notMatch(saved(), 'gamma');
});
