/** Sequences with an outage that are too rare for the random test. */
import assert from 'node:assert/strict';
import t from 'tap';
import { Cluster } from './cluster.js';

const directory = t.testdir();
const THREE_DISKS = ['/dev/a', '/dev/b', '/dev/c'];
const SETUP = 'pcs stonith sbd device setup --yes';
const ENABLE = 'pcs stonith sbd enable --no-watchdog-validation';
const USUAL = { isLocalMember: true, watchdog: 35, hasPowerFencing: false, hasExpectedVotes: false, namesSlots: true };

const clusterWith = (disks: readonly string[], votes = [1, 1, 1]): Cluster =>
  new Cluster(directory, { ...USUAL, disks, votes });

/** Each line leaves a safe cluster. @returns the outcome of the last */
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
    t.match(await run(cluster, `${line} --skip-offline`), /may have quorum/, line);
});

for (const [kind, line, reason] of [
  ['split', 'crm sbd configure watchdog-timeout=120', /another partition/],
  ['isolated', `${ENABLE} SBD_WATCHDOG_TIMEOUT=120 --skip-offline`, /no quorum/],
] as const)
  t.test(`SBD does not change while the other side keeps its own CIB: ${kind}`, async (t) => {
    const cluster = clusterWith([]);
    cluster.fail(kind, 'host');
    t.match(await run(cluster, line), reason);
    await cluster.repair();
    t.match(await run(cluster, line), /^done/);
  });

t.test('a stopped node warns that it leaves a pair without fencing delays', async (t) => {
  const cluster = clusterWith(['/dev/a']);
  cluster.fail('stopped', 'host');
  t.match(await run(cluster, 'pcs cluster node remove host'), /^done.*fencing-race/s);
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
  t.match(await run(cluster, add), /Cannot check that SBD_WATCHDOG_TIMEOUT on 'gamma'/);
});
