/** Sequences with an outage that are too rare for the random test. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';

import { Cluster } from './cluster.js';

const directory = t.testdir();
const THREE_DISKS = ['/dev/a', '/dev/b', '/dev/c'];
const SETUP = 'pcs stonith sbd device setup --yes';
const ENABLE = 'pcs stonith sbd enable --no-watchdog-validation';
const USUAL = { isLocalMember: true, watchdog: 35, hasPowerFencing: false, hasExpectedVotes: false, namesSlots: true };

const clusterWith = (disks: readonly string[], votes = [1, 1, 1]): Cluster =>
  new Cluster(directory, { ...USUAL, disks, votes });

/**
 * Each line leaves a safe cluster.
 * @returns the outcome of the last
 */
async function run(cluster: Cluster, ...lines: readonly string[]): Promise<string> {
  let start = 0;
  for (const line of lines) {
    start = cluster.transcript.length;
    await cluster.run(line);
    assert.equal(cluster.unannouncedFaults()[0], undefined);
  }
  return cluster.transcript.slice(start).join('\n');
}

t.test('a failed disk does not leave the others with different timeouts', async (t) => {
  const cluster = clusterWith(THREE_DISKS);
  cluster.fail('disk', '/dev/b');
  const line = `${SETUP} device=/dev/a device=/dev/b device=/dev/c watchdog-timeout=120 msgwait-timeout=240`;
  t.match(await run(cluster, line), /^refused/);
  await cluster.repair();
  t.match(await run(cluster, line), /^done/);
});

t.test('the timeouts do not change behind a failed disk', async (t) => {
  const cluster = clusterWith(THREE_DISKS);
  cluster.fail('disk', '/dev/a');
  const line = `${SETUP} device=/dev/b device=/dev/c`;
  t.match(await run(cluster, 'pcs cluster stop --all', line), /msgwait-short/);
});

for (const restarted of ['host', '--all'])
  t.test(`a removed disk that fencing still uses is initialized safely after restart ${restarted}`, async (t) => {
    const cluster = clusterWith(['/dev/a']);
    await run(cluster, 'crm sbd device add /dev/b', 'crm sbd device remove /dev/a', `crm cluster restart ${restarted}`);
    t.match(await run(cluster, `${SETUP} device=/dev/a`), /^done/);
  });

t.test('a removal must reach a remaining node', async (t) => {
  const cluster = clusterWith(['/dev/a'], [3, 1, 1]);
  cluster.fail('isolated', 'host');
  t.match(await run(cluster, 'pcs cluster node remove host --skip-offline'), /No remaining node/);
});

t.test('a stopped node does not give itself quorum while its peer may run', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'pcs cluster node remove gamma');
  cluster.fail('isolated', 'beta');
  await run(cluster, 'crm cluster stop host');
  for (const line of ['pcs quorum update wait_for_all=0', 'pcs quorum update auto_tie_breaker=1', ENABLE])
    t.match(await run(cluster, `${line} --skip-offline`), /could both have quorum/, line);
});

for (const [kind, line, reason] of [
  ['split', 'crm sbd configure watchdog-timeout=120', /another partition/],
  [
    'isolated',
    `${ENABLE} SBD_WATCHDOG_TIMEOUT=120 --skip-offline`,
    /\[host\] would get new fencing settings, but \[beta, gamma\]/,
  ],
] as const)
  t.test(`SBD does not change while the other side keeps its own CIB: ${kind}`, async (t) => {
    const cluster = clusterWith([]);
    cluster.fail(kind, 'host');
    t.match(await run(cluster, line), reason);
    await cluster.repair();
    t.match(await run(cluster, line), /^done/);
  });

for (const [name, removed, degrade] of [
  ['a stopped node', 'host', (cluster) => cluster.fail('stopped', 'host')],
  ['a stopped cluster', 'gamma', (cluster) => cluster.run('pcs cluster stop --all')],
  ['a node in another partition', 'host', (cluster) => cluster.fail('split', 'host')],
  [
    'a node that runs only Corosync',
    'gamma',
    ({ site }) => site.shell.runner.run('host', ['systemctl', 'stop', 'pacemaker.service']),
  ],
] satisfies [string, string, (cluster: Cluster) => unknown][])
  t.test(`${name} leaves a pair that needs no fencing delays`, async (t) => {
    const cluster = clusterWith(['/dev/a']);
    await degrade(cluster);
    await cluster.run(`pcs cluster node remove ${removed}`);
    t.notMatch(cluster.transcript.join('\n'), /fencing-race/);
    t.notMatch(cluster.site.shell.saved(), /delay/);
  });

t.test('repeating a failed SBD change keeps a change that was made since', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  cluster.fail('disk', '/dev/b');
  t.match(await run(cluster, 'crm sbd device add /dev/b'), /^refused/);
  await cluster.repair();
  await run(cluster, `${SETUP} device=/dev/c watchdog-timeout=35 msgwait-timeout=70`);
  await run(cluster, `${ENABLE} device=/dev/a device=/dev/c`, 'crm cluster restart --all', 'crm sbd device add /dev/b');
  t.same(cluster.disks, ['/dev/a', '/dev/c', '/dev/b']);
});

t.test('a node joins only once fencing no longer needs a failed disk', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  const remove = 'crm sbd device remove /dev/a';
  const add = 'pcs cluster node add delta addr=10.0.0.4 --start --no-watchdog-validation device=/dev/b';
  cluster.fail('disk', '/dev/a');
  t.match(await run(cluster, 'crm sbd device add /dev/b', remove, add), /would need a slot on .dev.a/);
  t.match(await run(cluster, 'crm cluster restart --all', remove, add), /^done/);
});

t.test('a quorum device is not added past a node with an unknown watchdog timeout', async (t) => {
  const cluster = new Cluster(directory, { ...USUAL, disks: [], votes: [1, 1, 1, 1, 1], watchdog: 10 });
  cluster.fail('down', 'gamma');
  await run(cluster, `${ENABLE} SBD_WATCHDOG_TIMEOUT=35 --skip-offline`, 'crm cluster restart --all');
  const add = 'pcs quorum device add model net host=arbiter algorithm=ffsplit --skip-offline';
  t.match(await run(cluster, add), /Cannot check that SBD_WATCHDOG_TIMEOUT on gamma/);
});

t.test('turning off the tie breaker of a pair needs no fencing delay', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  const update = 'pcs quorum update auto_tie_breaker';
  for (const line of ['pcs cluster stop --all', `${update}=1`, 'pcs cluster node remove gamma', `${update}=0`])
    t.ok(await cluster.run(line), line);
});

t.test('a fence device with a template gets the disks', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  const { file, saved } = cluster.site.shell;
  const templated = '<template id="base" $1/><primitive id="fence_sbd" template="base">';
  writeFileSync(file, saved().replace(/<primitive id="fence_sbd" (.*?)>/, templated));
  await run(cluster, 'crm sbd device add /dev/b', 'crm cluster remove -y gamma');
  t.same(cluster.members, ['host', 'beta']);
  t.match(saved(), '/dev/a,/dev/b');
  t.ok(await cluster.run('crm sbd purge'));
  t.notMatch(saved(), 'fence_sbd');
});

t.test('removing a skipped node that has quorum with an lms device needs --force', async (t) => {
  const cluster = clusterWith(['/dev/a'], [1, 1, 1, 1]);
  await run(cluster, 'pcs quorum device add model net host=arbiter algorithm=lms');
  cluster.fail('down', 'delta');
  const remove = 'pcs cluster node remove delta --skip-offline';
  t.match(await run(cluster, remove), /^refused.*could both have quorum/s);
  t.ok(await cluster.run(`${remove} --force`));
});

t.test('a side without quorum does not take the quorum device from skipped nodes', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'pcs quorum device add model net host=arbiter algorithm=lms');
  cluster.fail('isolated', 'beta', 'gamma');
  const add = 'pcs cluster node add delta addr=10.0.0.4 --start --no-watchdog-validation device=/dev/a --skip-offline';
  t.match(await run(cluster, add), /\[host, delta\] would get new votes, but \[beta, gamma\] may have quorum/);
});

t.test('a reload does not give quorum to one half while the other is unknown', async (t) => {
  const cluster = clusterWith(['/dev/a'], [1, 1, 1, 1]);
  cluster.fail('isolated', 'gamma', 'delta');
  for (const line of ['del-node delta', 'push beta']) await cluster.run(`crm corosync ${line}`);
  t.notOk(await cluster.run('crm corosync reload'));
  t.match(cluster.transcript.join('\n'), /\[host, beta\] and \[gamma, deleted nodes\] could both have quorum/);
});

t.test('a reload does not give quorum to a minority that has deleted a node of the majority', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  cluster.fail('split', 'beta', 'gamma');
  await cluster.run('crm corosync del-node gamma');
  t.notOk(await cluster.run('crm corosync reload'));
  t.match(cluster.transcript.join('\n'), /could both have quorum/);
});

t.test('an lms device is not removed past a node that it could vote for', async (t) => {
  const cluster = clusterWith(['/dev/a'], [1, 1, 1, 1]);
  await run(cluster, 'pcs quorum device add model net host=arbiter algorithm=lms');
  cluster.fail('isolated', 'delta');
  await run(cluster, 'crm cluster stop --all');
  t.match(await run(cluster, 'pcs quorum device remove --skip-offline'), /and \[delta\] could both have quorum/);
});

t.test('a second change is judged by the file that a skipped node still has', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'pcs cluster node remove gamma', 'pcs quorum device add model net host=arbiter algorithm=ffsplit');
  cluster.fail('down', 'beta');
  const add = 'pcs cluster node add gamma addr=10.0.0.3 --no-watchdog-validation device=/dev/a --skip-offline --force';
  t.match(await run(cluster, 'crm cluster stop --all', add), /^done/);
  const remove = 'pcs quorum device remove --skip-offline';
  t.match(await run(cluster, remove), /^refused.*and \[beta\] could both have quorum/s);
  await cluster.repair();
  await run(cluster, 'pcs cluster sync');
  cluster.fail('down', 'beta');
  t.match(await run(cluster, 'crm cluster stop --all', remove), /^done/, 'the node has been updated');
});

t.test('two sides do not get a qnetd host each', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'pcs quorum device add model net host=arbiter algorithm=lms');
  cluster.fail('isolated', 'gamma');
  await run(cluster, 'crm cluster stop --all');
  t.match(await run(cluster, 'pcs quorum device update model host=other --skip-offline'), /could both have quorum/);
  t.match(await run(cluster, 'pcs quorum device update timeout=9000 --skip-offline'), /^done/);
});

t.test('a reload does not separate a running node that keeps quorum', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'pcs cluster node remove gamma');
  await cluster.run('crm corosync del-node beta');
  t.notOk(await cluster.run('crm corosync reload'));
  t.match(cluster.transcript.join('\n'), /\[host\] and \[beta\] could both have quorum/);
  cluster.fail('stopped', 'beta');
  t.ok(await cluster.run('crm corosync reload'));
});

t.test('crm removes the peer of a pair once the operator confirms that it is off', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'pcs cluster node remove gamma');
  cluster.fail('down', 'beta');
  t.notOk(await cluster.run('crm cluster remove -y beta'));
  t.ok(await cluster.run('crm cluster remove -y --force beta'));
});

t.test('a quorum device is not added behind a diskless sbd that is disabled, but still runs', async (t) => {
  const cluster = new Cluster(directory, { ...USUAL, disks: [], votes: [1, 1, 1, 2], hasPowerFencing: true });
  cluster.fail('isolated', 'gamma');
  t.match(await run(cluster, 'pcs stonith sbd disable --skip-offline'), /^done/);
  const line = 'pcs quorum device add model net host=arbiter algorithm=ffsplit --skip-offline';
  t.match(await run(cluster, line), /Cannot check that SBD_WATCHDOG_TIMEOUT on gamma/);
});

t.test('a change of settings behind a failed disk does not hide the running watchdog timeout', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, `${ENABLE} device=/dev/a SBD_WATCHDOG_TIMEOUT=5`, 'crm cluster restart --all');
  cluster.fail('disk', '/dev/a');
  for (const seconds of [6, 5])
    t.match(await run(cluster, `${ENABLE} device=/dev/a SBD_WATCHDOG_TIMEOUT=${seconds}`), /^done/);
  await cluster.repair();
  await run(cluster, `${SETUP} device=/dev/a watchdog-timeout=5 msgwait-timeout=10`);
  t.equal(cluster.storage.disks.get('/dev/a')?.timeouts[3], 70);
});

t.test('the new header of a replaced disk does not hide the running watchdog timeout', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  cluster.storage.disks.delete('/dev/a');
  const line = `${SETUP} device=/dev/a watchdog-timeout=5 msgwait-timeout=10`;
  await run(cluster, `${line} --force`, line);
  t.equal(cluster.storage.disks.get('/dev/a')?.timeouts[3], 70);
});

/** sbd runs with 35 s from a header that is lost, and its file says 5 s. */
async function clusterWithBlankDisk(hasWatchdogSysfs: boolean): Promise<Cluster> {
  const cluster = clusterWith(['/dev/a']);
  cluster.hasWatchdogSysfs = hasWatchdogSysfs;
  await run(cluster, `${ENABLE} device=/dev/a SBD_WATCHDOG_TIMEOUT=5`, 'crm cluster restart --all');
  cluster.storage.disks.delete('/dev/a');
  return cluster;
}

t.test('without the first header, msgwait follows the timeout that the kernel reports', async (t) => {
  for (const isRewritten of [false, true]) {
    const cluster = await clusterWithBlankDisk(true);
    if (isRewritten) cluster.storage.create('/dev/a', [5, 2, 1, 70]);
    t.ok(await cluster.run(`${SETUP} device=/dev/a`));
    t.equal(cluster.storage.disks.get('/dev/a')?.timeouts[3], 70);
  }
});

t.test('a running sbd whose timeout is unknown gets no new header', async (t) => {
  const cluster = await clusterWithBlankDisk(false);
  t.notOk(await cluster.run(`${SETUP} device=/dev/a`));
  t.match(cluster.transcript.at(-1), 'Cannot check msgwait');
  t.notOk(cluster.storage.disks.has('/dev/a'));
  for (const line of ['crm sbd device add /dev/b', 'crm cluster stop --all', `${SETUP} device=/dev/a`])
    t.ok(await cluster.run(line), line);
});

t.test('a node that was skipped gets its slot when a later change gives it the disk', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'crm sbd device add /dev/b', `${SETUP} device=/dev/c watchdog-timeout=35 msgwait-timeout=70`);
  cluster.fail('down', 'gamma');
  t.match(await run(cluster, `${ENABLE} device=/dev/a device=/dev/b device=/dev/c --skip-offline`), /^done/);
  await cluster.repair();
  t.match(await run(cluster, 'crm sbd device remove /dev/b'), /^done/);
});

t.test("a node's own path of a disk is not used on another node", async (t) => {
  const cluster = clusterWith(['/dev/a']);
  cluster.storage.link('/dev/a', '/dev/x');
  cluster.storage.unshared.add('host:/dev/x');
  t.ok(await cluster.run(`${ENABLE} device=/dev/a device=/dev/x@beta`), cluster.transcript.join('\n'));
});

t.test('pcs finds its own node if the host has another name', async (t) => {
  const { site, storage } = clusterWith(['/dev/a']);
  const text = readFileSync(site.shell.conf, 'utf8');
  const [own = '', beta = ''] = text.match(/ *node \{[^}]*\}\n/g) ?? [];
  const local = own.replace(/ring0_addr: .*/, 'ring0_addr: 127.0.0.1');
  writeFileSync(site.shell.conf, text.replace(own + beta, beta + local));
  storage.link('/dev/a', '/dev/x');
  storage.unshared.add('host:/dev/x');
  const line = `${ENABLE.replace('pcs ', '')} device=/dev/a device=/dev/x@beta`;
  const { code, stderr } = await site.pcs(line, { env: { METRONOME_NODE: undefined } });
  t.equal(code, 0, stderr);
});

t.test('a join during a split does not move the vote of the quorum device', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  await run(cluster, 'pcs quorum device add model net host=arbiter algorithm=lms');
  cluster.fail('split', 'beta', 'gamma');
  const add = 'pcs cluster node add delta addr=10.0.0.4 --start --no-watchdog-validation device=/dev/a';
  t.match(await run(cluster, add), /^refused.*could move the quorum device's vote from beta, gamma to host/s);
});
