/** The operations of pcs are interrupted after each request that changes a host, in three ways, and run again. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import { type FakeNode, LOCK } from '../../../lib/hosts/fake.js';
import { type Layout, NAMES } from '../../../lib/hosts/site.js';
import { PcsdSite } from './pcsd-site.js';

const PAIR = ['host', 'beta'];
const RUNNING: Layout = { members: NAMES };
const STOPPED: Layout = { members: PAIR, stopped: PAIR };
const KEY = '/etc/corosync/authkey';
const SETUP = 'cluster setup db host addr=10.0.0.1 beta addr=10.0.0.2 --enable --start';

/** The command, the cluster before it, the running nodes after it, and patterns for `describe` of each member. */
type Case = readonly [line: string, before: Layout, running: readonly string[], ...state: RegExp[]];

const CASES: readonly Case[] = [
  [SETUP, { members: [] }, PAIR, /cluster_name: db/, /pacemaker enabled/, /pacemaker.authkey=/, /corosync.authkey=/],
  ['cluster destroy --all', RUNNING, [], /^$/],
  [
    'cluster node add gamma addr=10.0.0.3 --enable --start',
    { members: PAIR },
    NAMES,
    /expected_votes: 3/,
    /pacemaker enabled/,
  ],
  ['cluster node remove gamma', RUNNING, PAIR, /expected_votes: 2/],
  ['cluster sync', { ...STOPPED, edit: ['web', 'db'] }, [], /cluster_name: db/],
  ['cluster reload corosync', RUNNING, NAMES],
  ['cluster authkey corosync', RUNNING, NAMES, /authkey=(?!key\n)/],
  ['cluster link add host=10.1.0.1 beta=10.1.0.2', { members: PAIR }, PAIR, /^(?!.*ring2).*ring1/s],
  ['cluster link remove 1', { members: PAIR, hasSecondLink: true }, PAIR, /^(?!.*ring1)/s],
  ['cluster link update 0 beta=10.0.0.9', STOPPED, [], /10.0.0.9/],
  ['cluster config update totem token=5000', RUNNING, NAMES, /token: 5000/],
  ['cluster config uuid generate', STOPPED, [], /cluster_uuid/],
  ['cluster start --all', { ...RUNNING, hasDevice: true, stopped: NAMES }, NAMES, /qdevice active/],
  ['cluster stop --all', { ...RUNNING, hasDevice: true }, [], /^(?!.*active)/s],
  ['quorum update wait_for_all=1', STOPPED, [], /wait_for_all: 1/],
  [
    'quorum device add model net host=gamma algorithm=ffsplit',
    { members: PAIR },
    PAIR,
    /^(?!.*two_node: 1).*qdevice active/s,
    /nssdb.imported=/,
  ],
  ['quorum device remove', { members: PAIR, hasDevice: true }, PAIR, /^(?!.*device).*two_node: 1/s],
  ['stonith sbd enable --no-watchdog-validation', STOPPED, [], /auto_tie_breaker: 1/, /sbd enabled/, /SBD_OPTS/],
  ['stonith sbd disable', { ...RUNNING, hasSbd: true }, NAMES, /^(?!.*sbd enabled)/s],
];

const FAULTS = ['Ctrl-C', 'death', 'peer loss'] as const;

/** The answers to repeating a command that had made all its changes. */
const FINISHED =
  /in a cluster already|Unable to read Corosync|already used|non-existent|already been set|already defined|no quorum device/;

/** @returns whether the command got as far as the fault */
async function interrupt(site: PcsdSite, line: string, fault: (typeof FAULTS)[number], at: number): Promise<boolean> {
  const peer = site.shell.node('beta');
  // With another listener, the command does not end this process after its cleanup.
  const survive = (): void => {};
  const others = process.on('SIGINT', survive).listeners('SIGINT');
  let changes = 0;
  site.afterRequest = () => {
    if (++changes !== at) return;
    const handler = process.listeners('SIGINT').find((each) => !others.includes(each));
    if (fault === 'peer loss') peer.down = true;
    else if (fault === 'Ctrl-C' && handler) handler('SIGINT');
    else site.isDead = true;
  };
  const result = await site.pcs(line).catch((error) => assert.match(String(error), /killed/));
  if (changes < at) assert.equal(result?.code, 0, result?.stderr);
  // Parallel requests of a dead command must end before the next command begins.
  await new Promise(setImmediate);
  process.off('SIGINT', survive);
  site.afterRequest = () => {};
  site.isDead = false;
  if (peer.down) site.boot(peer);
  if (fault !== 'death') assert(!site.all.some(({ files }) => files.has(LOCK)), 'the lock is released');
  site.orphanLocks();
  return changes >= at;
}

function describe({ files, services }: FakeNode): string {
  const units = [...services].flatMap(([unit, state]) =>
    Object.entries(state).flatMap(([name, isSet]) => (isSet ? `${unit} ${name}\n` : [])),
  );
  return [...units, ...[...files].flatMap(([path, text]) => (path === LOCK ? [] : `${path}=${text}\n`))].join('');
}

function checkResult(site: PcsdSite, [, before, running, ...state]: Case): void {
  const { votes, node } = site.shell;
  assert.deepEqual([site.losses, site.withQuorum(), site.withQuorum(false)], [[], running.toSorted(), []]);
  const members = (running.length > 0 ? running : before.members).map(node);
  const files = members.map((each) => `${votes.fileOf(each)}${each.files.get(KEY)?.toString('hex')}`);
  assert.equal(new Set(files).size, 1, 'equal files');
  for (const member of members) for (const pattern of state) assert.match(describe(member), pattern);
  for (const member of running.map(node)) {
    assert.equal(votes.loaded.get(member), votes.fileOf(member));
    assert.equal(votes.count(member).total, votes.count(member).expected);
  }
}

const directory = t.testdir();

function siteOf(layout: Layout): PcsdSite {
  const site = new PcsdSite(directory, layout);
  // A stopped cluster stays stopped when a node reboots.
  for (const name of layout.stopped ?? [])
    for (const unit of site.shell.node(name).services.values()) unit.enabled = false;
  site.shell.votes.update();
  return site;
}

for (const each of CASES) {
  const [line, before] = each;
  t.test(line, async (t) => {
    for (const fault of FAULTS) {
      let at = 1;
      for (let isReached = true; isReached; at++) {
        const site = siteOf(before);
        isReached = await interrupt(site, line, fault, at);
        const { code, stderr } = isReached ? await site.pcs(line) : { code: 0, stderr: '' };
        try {
          assert(code === 0 || FINISHED.test(stderr), 'the second run succeeds');
          checkResult(site, each);
          if (code === 0) assert(!site.all.some(({ files }) => files.has(LOCK)), 'no lock is left');
        } catch (error) {
          t.fail(`${fault} after change ${at}: ${(error as Error).message}\n${stderr}`);
          return;
        }
      }
      t.ok(at > 3, `${fault} at ${at - 2} points`);
    }
  });
}

async function changesNothing(t: Test, site: PcsdSite, line: string, expected: object): Promise<void> {
  const before = site.fingerprint();
  t.match(await site.pcs(line), expected, line);
  t.equal(site.fingerprint(), before);
}

const OTHERS: readonly Case[] = [
  ['cluster node add gamma addr=10.0.0.3 --start --wait', { members: PAIR }, []],
  ['cluster rename db', STOPPED, []],
];

t.test('--dry-run, and the lock of another operation', async (t) => {
  for (const [line, layout] of [...CASES, ...OTHERS]) {
    const site = siteOf(layout);
    await changesNothing(t, site, `${line} --dry-run`, { code: 0, stdout: /^Planned: /m });
    site.shell.node('host').files.set(LOCK, Buffer.from('beta 7 patch 1'));
    if (/^cluster (start|stop)/.test(line)) t.match(await site.pcs(line), { code: 0 });
    else await changesNothing(t, site, line, { code: 1, stderr: /Another patch is running on beta/ });
  }
  await changesNothing(t, siteOf(RUNNING), 'quorum update wait_for_all=1 --dry-run --corosync_conf x', {
    stderr: /Cannot specify/,
  });
});

t.test('a reload keeps quorum', async (t) => {
  const site = siteOf({ ...RUNNING, edit: ['expected_votes: 3', 'expected_votes: 7'] });
  for (const line of ['cluster reload corosync', 'cluster authkey corosync'])
    await changesNothing(t, site, line, { code: 1, stderr: /without quorum/ });
  t.match(await site.pcs('cluster reload corosync --force'), { code: 0, stderr: /Warning: .*without quorum/ });
});

t.test('setup resumes only its own unfinished work', async (t) => {
  const refused = { code: 1, stderr: /in a cluster already/ };
  const finished = siteOf({ members: [] });
  for (const line of [SETUP, 'cluster stop --all', 'cluster destroy']) t.match(await finished.pcs(line), { code: 0 });
  await changesNothing(t, finished, SETUP, refused);

  const site = siteOf({ members: [] });
  const { node, votes } = site.shell;
  site.afterRequest = () => {
    node('beta').down = votes.fileOf(node('host')) !== undefined;
  };
  t.match(await site.pcs(SETUP), { code: 1, stderr: /Run the command again/ });
  site.afterRequest = () => {};
  site.boot(node('beta'));
  await changesNothing(t, site, `${SETUP} totem token=5000`, refused);
  t.match(await site.pcs('cluster start'), { code: 0 });
  await changesNothing(t, site, SETUP, refused);
});

t.test('a change that another command makes just before the lock is kept', async (t) => {
  for (const [line, layout] of [...CASES, ...OTHERS].filter(([line]) => !/^cluster (start|stop|setup)/.test(line))) {
    const site = siteOf(layout);
    const { conf } = site.shell;
    const text = readFileSync(conf, 'utf8').replace('totem {', 'totem {\n merge: 250');
    site.intercept = (action) => (action === 'cluster_lock' ? void writeFileSync(conf, text) : undefined);
    t.match(await site.pcs(line), { code: 1, stderr: /Another command changed corosync.conf/ }, line);
  }
});

t.test('only a pcsd that does not know the lock goes without it', async (t) => {
  for (const refused of ['cluster_lock', 'get_corosync_conf'])
    for (const status of [400, 401, 403, 404]) {
      const site = siteOf(RUNNING);
      site.intercept = (action) => (action === refused ? { kind: 'answered', status, body: 'no' } : undefined);
      const line = 'cluster config update totem token=5000';
      if (status === 404 && refused === 'cluster_lock') t.match(await site.pcs(line), { code: 0 });
      else await changesNothing(t, site, line, { code: 1 });
    }
});
