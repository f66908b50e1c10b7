/** Joins and removals by both clients: the files that they copy and keep, and the states that they refuse. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { repository } from '../../../harness/repository.js';
import { CERTIFICATE, type FakeNode } from '../../../lib/hosts/fake.js';
import { type Layout, NAMES } from '../../../lib/hosts/site.js';
import { CIB } from '../../../shell/levels/cluster/nodes.js';
import { PcsdSite } from './pcsd-site.js';

const directory = t.testdir();
const PAIR = ['host', 'beta'];
const JOIN = 'crm cluster join -y -c beta';
const ADD = 'pcs cluster node add gamma addr=10.0.0.3 --start --no-watchdog-validation';
const SETUP = 'pcs cluster setup db host addr=10.0.0.1 beta addr=10.0.0.2 --start';
const KEY = '/etc/corosync/authkey';
const STORED = '/var/lib/pacemaker/cib/cib.xml';
const SECRETS = '/var/lib/pacemaker/lrm/secrets';
const WATCHDOG_CIB = CIB.replace(
  '<crm_config/>',
  `<crm_config><cluster_property_set id="o"><nvpair id="h" name="have-watchdog" value="true"/>
  <nvpair id="w" name="stonith-watchdog-timeout" value="70s"/><nvpair id="t" name="stonith-timeout" value="200s"/>
  </cluster_property_set></crm_config>`,
);

function siteOf(layout: Layout, force = false) {
  const site = new PcsdSite(directory, layout, { cib: layout.hasSbd ? WATCHDOG_CIB : CIB, options: { force } });
  const { node, votes, conf } = site.shell;
  votes.update();
  const run = async (line: string): Promise<{ ok: boolean; said: string }> => {
    if (line.startsWith('crm')) return site.shell.step(line.slice(4));
    const { code, stderr } = await site.pcs(`${line.slice(4)}${force ? ' --force' : ''}`);
    return { ok: code === 0, said: stderr };
  };
  return { site, node, conf, run, fileOn: (name: string) => votes.fileOf(node(name)) };
}

const textOn = ({ files }: FakeNode, path: string): string => String(files.get(path));

t.test("a new node gets a member's keys, secrets and certificate, without the qnetd host", async (t) => {
  for (const [line, member, newcomer] of [
    [JOIN, 'beta', 'host'],
    [ADD, 'host', 'gamma'],
  ] as const) {
    const { node, run } = siteOf({ members: [member], hasDevice: true });
    const secret = `${SECRETS}/db/pass word`;
    const paths = [KEY, '/etc/pacemaker/authkey', secret, '/etc/booth/geo.key', '/etc/crm/crm.conf', CERTIFICATE];
    for (const path of paths) node(member).files.set(path, Buffer.from(`of ${path}`));
    node(member).modes.set(secret, 0o400);
    node('arbiter').down = true;
    t.match(await run(line), { ok: true, said: /^(?!.*a copy is kept)/s }, line);
    for (const path of paths) t.equal(textOn(node(newcomer), path), `of ${path}`);
    t.same(
      [secret, dirname(secret), SECRETS].map((path) => node(newcomer).modes.get(path)),
      [0o400, 0o700, 0o700],
    );
  }
});

t.test("a join by crm adds the member's pcsd tokens to the node's own", async (t) => {
  const { node, run } = siteOf({ members: ['beta'] });
  const path = '/var/lib/pcsd/known-hosts';
  for (const addr of PAIR) {
    const known_hosts = { [addr]: { token: addr, dest_list: [{ addr, port: 2224 }] } };
    node(addr).files.set(path, Buffer.from(JSON.stringify({ format_version: 1, data_version: 1, known_hosts })));
  }
  await run(JOIN);
  t.same(Object.keys(JSON.parse(textOn(node('host'), path)).known_hosts).sort(), PAIR.toSorted());
});

t.test('an older pcsd cannot store secrets, and pcs says so', async (t) => {
  const { site, node, run } = siteOf({ members: PAIR });
  node('host').files.set(`${SECRETS}/db/password`, Buffer.from('x'));
  site.intercept = (action) => (action === 'put_shared_file' ? { kind: 'answered', status: 404, body: '' } : undefined);
  t.match(await run(ADD), { ok: true, said: /gamma: .*db\/password: run 'cibsecret sync'/ });
});

t.test('an erased configuration is kept in a private copy', async (t) => {
  for (const [line, members, name] of [
    ['crm cluster init -y', [], 'host'],
    [JOIN, ['beta'], 'host'],
    [`${SETUP} --force`, [], 'beta'],
    [`${ADD} --force`, PAIR, 'gamma'],
  ] as const) {
    const { node, run } = siteOf({ members });
    const { files, modes } = node(name);
    const paths = [STORED, `${dirname(STORED)}/journal-1`, KEY];
    for (const path of paths) files.set(path, Buffer.from('former'));
    const { ok, said } = await run(line);
    const [, copy = ''] = /a copy is kept there in (\S+)/.exec(said) ?? [];
    t.same([ok, modes.get(copy), textOn(node(name), STORED) === 'former'], [true, 0o700, false], line);
    for (const path of paths) t.same([textOn(node(name), copy + path), modes.get(copy + path)], ['former', 0o600]);
  }
});

t.test('a rebuilt node is added again, or removed although it has the sample cluster', async (t) => {
  const layout = { members: NAMES, stopped: ['gamma'] };
  const { site, node, run } = siteOf(layout);
  node('gamma').files.clear();
  t.match(await run(ADD), { ok: true });
  t.same([textOn(node('gamma'), KEY), site.withQuorum()], ['key', NAMES.toSorted()]);
  for (const [name, ok] of [
    ['debian', true],
    ['other', false],
  ] as const) {
    const { node, conf, run } = siteOf(layout);
    const text = `totem {\ncluster_name: ${name}\n}\nnodelist {\n node {\nname: gamma\nring0_addr: 127.0.0.1\n}\n}\n`;
    node('gamma').files.set(conf, Buffer.from(text));
    t.match(await run(ADD), { ok: false, said: /in a cluster already/ });
    t.match(await run('crm cluster remove -y gamma'), { ok }, name);
  }
});

const THREE: Layout = { members: NAMES, hasSbd: true };
const WITH_DEVICE: Layout = { members: PAIR, hasSbd: true, hasDevice: true };

t.test('two nodes with diskless SBD are refused unless forced', async (t) => {
  for (const [line, layout, isEdited] of [
    ['crm cluster remove -y gamma', THREE],
    ['pcs cluster node remove gamma', THREE],
    ['crm cluster remove -y --qdevice', WITH_DEVICE],
    ['pcs quorum device remove', WITH_DEVICE],
    ['crm corosync push', THREE, true],
    ['crm corosync reload', { ...THREE, stopped: ['gamma'] }, true],
    ['pcs cluster sync', { ...THREE, stopped: NAMES }, true],
    ['pcs cluster reload corosync', THREE, true],
  ] as const)
    for (const force of [false, true]) {
      const { site, run } = siteOf(layout, force);
      if (isEdited) t.match(await run('crm corosync del-node gamma'), { ok: true, said: /WARNING.*sbd-two-node/ });
      const before = site.fingerprint();
      t.match(await run(line), { ok: force, said: /sbd-two-node/ }, line);
      if (!force) t.equal(site.fingerprint(), before);
    }
});

t.test('pcs turns on the tie breaker in a stopped cluster, and keeps it on', async (t) => {
  for (const [line, layout] of [
    ['pcs cluster node remove gamma', THREE],
    ['pcs quorum device remove', WITH_DEVICE],
    [ADD.replace(' --start', ''), { members: ['host'], hasSbd: true }],
  ] as const) {
    const { run, fileOn } = siteOf({ ...layout, stopped: NAMES });
    t.match(await run(line), { ok: true, said: /will be enabled/ }, line);
    t.match(await run('pcs quorum update auto_tie_breaker=0'), { ok: false, said: /sbd-two-node/ });
    t.match(fileOn('host'), /^(?!.*two_node).*auto_tie_breaker: 1/s);
  }
});

t.test('a diskless cluster has two nodes only on its way to three', async (t) => {
  const { run } = siteOf({ members: ['beta'], hasSbd: true });
  t.match(await run(JOIN), { ok: false, said: /sbd-two-node.*--more-nodes/s });
  t.match(await run(`${JOIN} --more-nodes`), { ok: true, said: /WARNING.*sbd-two-node/ });
  t.match(await run('crm corosync reload'), { ok: true }, 'an error that is not new blocks nothing');
  t.match(await run('crm cluster remove -y beta'), { ok: false, said: /would make diskless SBD reset host/ });
  t.match(await run(ADD), { ok: true, said: /^(?!.*Warning)/s });
  t.match(await siteOf({ members: PAIR }).run(ADD), { ok: true, said: /Warning: gamma: cannot be fenced/ });
});

t.test('too few expected votes are not copied to the nodes', async (t) => {
  const { run } = siteOf({ members: NAMES });
  t.match(await run('crm corosync set quorum.expected_votes 1'), { ok: true, said: /quorum-on-both-sides/ });
  t.match(await run('crm corosync push'), { ok: false, said: /quorum-on-both-sides/ });
});

const fixture = (name: string): Buffer =>
  readFileSync(join(repository(dirname(fileURLToPath(import.meta.url))), 'test/golden/unfinished-d352b256', name));

t.test('an init or join that d352b256 left unfinished is resumed', async (t) => {
  for (const [verb, line, members] of [
    ['init', 'crm cluster init -y -n web', ['host']],
    ['join', JOIN, PAIR],
  ] as const) {
    const { site, node, run } = siteOf({ members });
    const { files, services } = node('host');
    services.set('pacemaker', { active: false, enabled: false });
    t.match(await run(line), { ok: false, said: /currently active/ });
    const record = `/var/lib/cluster-setup/before-${verb}.tar`;
    files.set(record, fixture('snapshot.tar'));
    t.match(await run(line), { ok: true, said: `Resuming an interrupted ${verb}` });
    t.same([site.withQuorum(), textOn(node('host'), KEY), files.has(record)], [members.toSorted(), 'key', false]);
  }
});

t.test('a pcs setup that d352b256 left unfinished is resumed', async (t) => {
  const { site, node, conf, run, fileOn } = siteOf({ members: [] });
  const logs = existsSync('/var/log/corosync') ? 'log/corosync' : 'log/cluster';
  const text = String(fixture('unfinished-setup')).replace('log/cluster', logs);
  node('beta').files.set(conf, Buffer.from(text));
  t.match(await run(SETUP), { ok: false, said: /in a cluster already/ });
  const record = join(dirname(conf), 'unfinished-setup');
  writeFileSync(record, text);
  t.match(await run(SETUP), { ok: true });
  t.same([PAIR.map(fileOn), site.withQuorum(), existsSync(record)], [[text, text], PAIR.toSorted(), false]);
});
