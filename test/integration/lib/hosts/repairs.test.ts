/** Host commands on nodes that are damaged, full, or run another pcsd. */

import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import { ROUTES } from '../../../../lib/pcsd/routes/table.js';
import type { Program } from '../../../lib/hosts/fake.js';
import { filesIn, LOCK } from '../../../lib/hosts/fake.js';
import { type Layout, NAMES, SBD_FILE } from '../../../lib/hosts/site.js';
import { CIB } from '../../../shell/levels/cluster/nodes.js';
import { PcsdSite } from './pcsd-site.js';

const directory = t.testdir();
const PAIR = ['host', 'beta'];
const STATE = '/var/lib/pacemaker/cib';
const ADD = 'cluster node add gamma addr=10.0.0.3 --start';
const BOTH_SIDES = /\[host.*\] and \[.*\] could both have quorum.*\nCannot reach .*: restore access/s;
const EDITED: Layout = { members: NAMES, stopped: NAMES, edit: ['web', 'db'] };

t.test('--force changes corosync.conf although the CIB is damaged', async (t) => {
  for (const line of ['corosync push', 'corosync link update 0 options knet_link_priority=2'])
    for (const force of [false, true]) {
      const { step, node, votes } = new PcsdSite(directory, EDITED, { options: { force } }).shell;
      node('host').files.set(`${STATE}/cib.xml`, Buffer.from('<cib'));
      t.match(await step(line), { ok: force, said: /Cannot check the effect on fencing and quorum/ }, line);
      t.equal(votes.fileOf(node('beta')) === votes.fileOf(node('host')), force);
    }
});

t.test('a damaged corosync.conf is replaced from either side', async (t) => {
  for (const [line, damaged] of [
    ['corosync push', 'beta'],
    ['corosync pull beta', 'host'],
  ] as const) {
    const { step, node, votes, conf, runner } = new PcsdSite(directory, { members: NAMES, stopped: NAMES }).shell;
    await runner.write(damaged, conf, 'totem {\n');
    t.match(await step(line), { ok: true }, line);
    t.same(String(await runner.read(damaged, conf)).split(/\s+/), votes.fileOf(node('gamma'))?.split(/\s+/));
  }
});

t.test('a named node is reached without a CIB and with a damaged corosync.conf', async (t) => {
  const { step, conf, session } = new PcsdSite(directory, EDITED).shell;
  writeFileSync(conf, 'totem {\n');
  writeFileSync(session.env['CIB_file'] as string, '');
  t.match(await step('cluster run true beta'), { ok: true });
});

t.test('a copy that fills the disk is deleted, and the CIB stays', async (t) => {
  for (const line of ['cluster init -y', 'cluster join -y -c beta']) {
    const { step, node, runner } = new PcsdSite(directory, { members: ['beta'] }).shell;
    for (const name of ['cib.xml', 'journal-1']) node('host').files.set(`${STATE}/${name}`, Buffer.from('former'));
    const { write } = runner;
    runner.write = (host, path, ...rest) =>
      path.endsWith('journal-1') ? Promise.reject(new CibError('ENOSPC', 'No space')) : write(host, path, ...rest);
    t.match(await step(line), { ok: false, said: /No space/ }, line);
    t.same(filesIn(node('host'), STATE), ['cib.xml', 'journal-1']);
    t.same(filesIn(node('host'), '/var/lib/cluster-backups'), []);
  }
});

t.test("an operator's file beside the CIB outlasts the cluster", async (t) => {
  const site = new PcsdSite(directory, { members: PAIR });
  const gamma = site.shell.node('gamma');
  for (const line of [`${ADD} --force`, 'cluster destroy --all']) {
    for (const name of ['cib.xml', 'saved.xml']) gamma.files.set(`${STATE}/${name}`, Buffer.from('former'));
    t.match(await site.pcs(line), { code: 0 });
    t.same(filesIn(gamma, STATE), ['saved.xml'], line);
  }
});

t.test('the newest pcsd of pcs has another error for a missing corosync.conf', async (t) => {
  for (const [reason, code] of [
    ['No such file or directory', 0],
    ['Input/output error', 1],
  ] as const) {
    const site = new PcsdSite(directory, { members: PAIR });
    const body = `Error: Unable to read Corosync configuration '/etc/corosync/corosync.conf': ${reason}`;
    site.intercept = (action, node) =>
      action === 'get_corosync_conf' && node === 'gamma' ? { kind: 'answered', status: 400, body } : undefined;
    t.match(await site.pcs(ADD), { code }, reason);
  }
});

t.test('fence devices follow the new name of a node', async (t) => {
  const pairsOf = (name: string): string[] =>
    Object.entries({
      host_list: `host ${name} beta2`,
      host_map: `host:1,beta ${name}=2`,
      delay_base: `${name}:15s`,
    }).map(([id, value]) => `<nvpair id="${id}" name="pcmk_${id}" value="${value}"/>`);
  const set = `<instance_attributes id="set">${pairsOf('beta').join('')}</instance_attributes>`;
  const device = `<primitive id="f" class="stonith" type="fence_sbd">${set}</primitive>`;
  const cib = CIB.replace('<resources/>', `<resources>${device}</resources>`);
  const site = new PcsdSite(directory, { members: PAIR }, { cib });
  t.match(await site.pcs('cluster node rename-cib beta gamma --force'), { code: 0 });
  for (const pair of pairsOf('gamma')) t.match(site.shell.saved(), pair);
});

t.test('sbd follows the new name of its node', async (t) => {
  for (const options of ['-n beta -v', '-v']) {
    const site = new PcsdSite(directory, { members: PAIR, stopped: PAIR, hasSbd: true });
    const { node, conf, votes } = site.shell;
    node('beta').files.set(SBD_FILE, Buffer.from(`SBD_OPTS="${options}"\n`));
    // Both names reach one host.
    Object.assign(node('gamma'), { files: node('beta').files, services: node('beta').services });
    t.match(await site.pcs('cluster node rename-corosync beta gamma'), { code: 0 });
    t.equal(String(node('gamma').files.get(SBD_FILE)), 'SBD_OPTS="-v -n gamma"\n');
    t.equal(String(node('gamma').files.get(conf)), votes.fileOf(node('host')));
  }
});

t.test('--wait for a new cluster ignores the cluster of this host', async (t) => {
  const site = new PcsdSite(directory, { members: PAIR });
  const body = JSON.stringify({ online: true, pending: false, is_dc: true });
  site.intercept = (action) =>
    action === 'pacemaker_node_status' ? { kind: 'answered', status: 200, body } : undefined;
  t.match(await site.pcs('cluster setup db gamma addr=10.0.0.3 --start --wait=0'), { code: 0 });
});

t.test('a tie breaker must not give a minority of weighted votes quorum', async (t) => {
  for (const [id, votes, code] of [
    [3, 3, 1],
    [1, 3, 0],
    [3, 2, 0],
    [3, 1, 0],
  ] as const) {
    const site = new PcsdSite(directory, {
      members: NAMES,
      stopped: NAMES,
      edit: [`nodeid: ${id}`, `nodeid: ${id}\n quorum_votes: ${votes}`],
    });
    const { conf } = site.shell;
    writeFileSync(conf, readFileSync(conf, 'utf8').replace(' expected_votes: 3\n', ''));
    const result = await site.pcs('quorum update auto_tie_breaker=1 wait_for_all=1');
    t.same([result.code, result.stderr.includes('quorum-on-both-sides')], [code, code === 1], `${id}: ${votes} votes`);
  }
});

t.test("--force takes a lost host's lock although Corosync hangs", async (t) => {
  const site = new PcsdSite(directory, { members: PAIR });
  site.shell.node('gamma').down = true;
  site.shell.node('beta').files.set(LOCK, Buffer.from('gamma 7 join 1'));
  site.intercept = (action) => (action === 'get_quorum_info' ? { kind: 'answered', status: 200, body: '' } : undefined);
  t.match(await site.pcs('cluster sync'), { code: 1, stderr: /does not report its votes/ });
  t.match(await site.pcs('cluster sync --force'), { code: 0 });
});

t.test('a command that advises --force accepts it', async (t) => {
  for (const line of [
    'cluster config update totem token=9000',
    'cluster link remove 1',
    'cluster link delete 1',
    'cluster node rename-corosync beta gamma',
    'quorum device heuristics remove',
    'quorum device heuristics delete',
  ]) {
    const site = new PcsdSite(directory, { members: PAIR, stopped: PAIR, hasDevice: true, hasSecondLink: true });
    site.cibError = new CibError('EIO');
    t.match(await site.pcs(line), { code: 1, stderr: /--force/ }, line);
    t.match(await site.pcs(`--force ${line}`), { code: 0 }, line);
  }
});

t.test('only full permission lets a pcsd user name disks for root to open', async (t) => {
  t.equal(ROUTES['get_sbd_state']?.needs, 'full');
});

t.test('a node without quorum removes unreachable nodes only with --force', async (t) => {
  const site = new PcsdSite(directory, { members: NAMES, down: ['beta', 'gamma'] });
  const line = 'cluster node remove beta gamma --skip-offline';
  t.match(await site.pcs(line), { code: 1, stderr: BOTH_SIDES });
  t.same(site.withQuorum(), []);
  t.match(await site.pcs(`${line} --force`), { code: 0 });
  t.same(site.withQuorum(), ['host']);
  const majority = new PcsdSite(directory, { members: NAMES, down: ['gamma'] });
  t.match(await majority.pcs('cluster node remove gamma --skip-offline'), { code: 0 });
});

const ADD_DEVICE = 'quorum device add model net host=arbiter algorithm=lms';

for (const [line, layout] of [
  [ADD_DEVICE, { members: NAMES, down: ['beta', 'gamma'] }],
  ['quorum device remove', { members: PAIR, down: ['beta'], hasDevice: true }],
  ['cluster node remove beta', { members: PAIR, down: ['beta'] }],
] as const)
  t.test(`${line} needs --force if the skipped nodes may have quorum`, async (t) => {
    const site = new PcsdSite(directory, layout);
    site.shell.votes.serverAnswers = line === ADD_DEVICE;
    const before = site.withQuorum();
    t.match(await site.pcs(`${line} --skip-offline`), { code: 1, stderr: BOTH_SIDES });
    t.same(site.withQuorum(), before);
    t.match(await site.pcs(`${line} --skip-offline --force`), { code: 0 });
    t.same(site.withQuorum(), ['host']);
  });

t.test('with lms, one skipped node of three may have quorum', async (t) => {
  const site = new PcsdSite(directory, { members: NAMES });
  t.match(await site.pcs(ADD_DEVICE), { code: 0 });
  site.shell.node('gamma').down = true;
  site.shell.votes.serverAnswers = false;
  t.match(await site.pcs('quorum device remove --skip-offline'), { code: 1, stderr: BOTH_SIDES });
  t.same(site.withQuorum(), []);
});

t.test('a change of the votes skips a node that is down, but not a Corosync member', async (t) => {
  for (const line of [ADD, ADD_DEVICE]) {
    const site = new PcsdSite(directory, { members: PAIR });
    site.intercept = (_, node) => (node === 'beta' ? { kind: 'unreachable', reason: 'refused' } : undefined);
    t.match(await site.pcs(`${line} --skip-offline`), { code: 1, stderr: /still a Corosync member/ }, line);
  }
  const site = new PcsdSite(directory, { members: NAMES, hosts: [...NAMES, 'delta'] });
  t.match(await site.pcs('cluster node add delta addr=10.0.0.4 --start'), { code: 0 });
  site.shell.node('gamma').down = true;
  t.match(await site.pcs(`${ADD_DEVICE.replace('lms', 'ffsplit')} --skip-offline`), { code: 0 });
});

t.test('a reload gives quorum to a minority only with --force', async (t) => {
  for (const force of [false, true]) {
    const site = new PcsdSite(directory, { members: NAMES, down: ['beta', 'gamma'] }, { options: { force } });
    t.same(site.withQuorum(), []);
    t.match(await site.shell.step('corosync del-node gamma'), { ok: true });
    t.match(await site.shell.step('corosync reload'), { ok: force, said: /\[host\] and \[beta, deleted nodes\]/ });
    t.same(site.withQuorum(), force ? ['host'] : []);
  }
});

t.test('a new key does not lock out a member whose pcsd is down', async (t) => {
  const site = new PcsdSite(directory, { members: PAIR });
  const line = 'cluster authkey corosync --skip-offline';
  site.intercept = (_, node) => (node === 'beta' ? { kind: 'unreachable', reason: 'refused' } : undefined);
  t.match(await site.pcs(line), { code: 1, stderr: /still a Corosync member/ });
  site.shell.node('beta').down = true;
  t.match(await site.pcs(line), { code: 0 });
});

t.test("pcs removes this node's last connected link only with --force", async (t) => {
  const links = 'LINK ID 0 udp\n nodeid: 2: disconnected\nLINK ID 1 udp\n nodeid: 2: connected';
  const program = `${directory}/cfgtool`;
  writeFileSync(program, `#!/bin/sh\necho '${links}'\nexit 1\n`, { mode: 0o700 });
  const remove = (words: string) =>
    new PcsdSite(directory, { members: PAIR, hasSecondLink: true }).pcs(`cluster link remove ${words}`, {
      env: { 'PCS_SETTINGS_corosync-cfgtool_exec': program },
    });
  t.match(await remove('1'), { code: 1, stderr: /no connected link to node 2.*--force/ });
  t.match(await remove('1 --force'), { code: 0, stderr: /Warning: .*no connected link/ });
  t.match(await remove('0'), { code: 0 });
});

t.test('pcs removes the last connected link between two other nodes only with --force', async (t) => {
  const links = (state: string) => `LINK ID 0 udp\n nodeid: 3: ${state}\nLINK ID 1 udp\n nodeid: 3: connected\n`;
  const local = `${directory}/cfgtool`;
  writeFileSync(local, `#!/bin/sh\necho '${links('connected')}'\n`, { mode: 0o700 });
  const program: Program = (argv, { name }) =>
    argv.join(' ') === 'corosync-cfgtool -s' && name === 'beta'
      ? { status: 1, stdout: links('disconnected') }
      : undefined;
  const remove = (words: string, isOlder = false) => {
    const site = new PcsdSite(directory, { members: NAMES, hasSecondLink: true }, { program });
    site.intercept = (action) =>
      isOlder && action === 'get_link_status' ? { kind: 'answered', status: 404, body: '' } : undefined;
    return site.pcs(`cluster link remove ${words}`, { env: { 'PCS_SETTINGS_corosync-cfgtool_exec': local } });
  };
  t.match(await remove('1'), { code: 1, stderr: /Node 'beta' would have no connected link to node 3.*--force/ });
  t.match(await remove('1 --force'), { code: 0, stderr: /Warning: .*no connected link/ });
  t.match(await remove('0'), { code: 0 });
  t.match(await remove('1', true), { code: 0, stderr: /Unable to check the links between 'beta', 'gamma'/ });
});
