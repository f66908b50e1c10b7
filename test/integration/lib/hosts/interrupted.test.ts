/** Every operation is interrupted after each of its changes to a host, in each of three ways, and then run again. */
import assert from 'node:assert/strict';
import t from 'tap';
import { interruptible } from '../../../../shell/interruption.js';
import { LOCK } from '../../../lib/hosts/fake.js';
import { type Layout, NAMES, SBD_FILE, Site } from '../../../lib/hosts/site.js';

const PAIR = ['host', 'beta'];
const OTHERS = ['beta', 'gamma'];
const DEVICE = 'cluster init qdevice -y --qnetd-hostname arbiter';
const JOIN = 'cluster join -y -c beta';

/** The command, the cluster before it, and then the running nodes with their votes and what they have loaded. */
type Case = readonly [line: string, before: Layout, running: readonly string[], expected: number, loaded?: RegExp];

const CASES: readonly Case[] = [
  ['cluster init -y', { members: [] }, ['host'], 1],
  ['cluster init -y --qnetd-hostname arbiter', { members: [] }, ['host'], 2],
  [JOIN, { members: ['beta'] }, PAIR, 2],
  [JOIN, { members: OTHERS }, NAMES, 3],
  [JOIN, { members: ['beta'], hasDevice: true }, PAIR, 3],
  ['cluster remove -y gamma', { members: NAMES }, PAIR, 2],
  ['cluster remove -y -F gamma', { members: NAMES, down: ['gamma'] }, PAIR, 2],
  ['cluster remove -y -F host', { members: NAMES }, OTHERS, 2],
  ['cluster remove -y beta', { members: PAIR, hasDevice: true }, ['host'], 2],
  [DEVICE, { members: PAIR }, PAIR, 3],
  [`${DEVICE} --qdevice-algo lms`, { members: NAMES, hasDevice: true }, NAMES, 5],
  ['cluster remove -y --qdevice', { members: PAIR, hasDevice: true }, PAIR, 2],
  ['cluster remove -y --qdevice', { members: ['host'], hasDevice: true }, ['host'], 1],
  ['cluster rename db', { members: NAMES }, NAMES, 3],
  ['corosync link add host=10.1.0.1 beta=10.1.0.2', { members: PAIR }, PAIR, 2, /^(?!.*ring2).*ring1/s],
  ['corosync link update 0 options knet_link_priority=2', { members: NAMES }, NAMES, 3, /priority: 2/],
  ['corosync link remove 1', { members: NAMES, hasSecondLink: true }, NAMES, 3, /^(?!.*ring1)/s],
  ['corosync push', { members: NAMES, edit: ['web', 'db'] }, NAMES, 3],
  ['corosync reload', { members: ['host'], edit: ['web', 'db'] }, ['host'], 1, /name: db/],
  ['cluster stop --all', { members: NAMES, hasDevice: true }, [], 0],
  ['cluster start --all', { members: NAMES, hasDevice: true, stopped: NAMES }, NAMES, 4],
  ['cluster restart --all', { members: NAMES, hasDevice: true }, NAMES, 4],
  ['sbd configure watchdog-timeout=40 --force', { members: NAMES, hasDevice: true, hasSbd: true }, NAMES, 4],
  ['sbd purge --force', { members: NAMES, hasDevice: true, hasSbd: true }, NAMES, 4],
];

const FAULTS = ['Ctrl-C', 'death', 'peer loss'] as const;

/** The answers to repeating a command that had made all its changes. */
const FINISHED =
  /currently active|is not configured|not active|No QDevice configuration|Expected a different name|Duplicated ip|Link 1 does not/;

/** @returns whether the command got as far as the fault */
async function interrupt(site: Site, line: string, fault: (typeof FAULTS)[number], at: number): Promise<boolean> {
  const peer = site.shell.node('beta');
  let changes = 0;
  const { result, cancel } = interruptible(() => site.shell.step(line));
  site.onChange = () => {
    if (++changes !== at) return;
    if (fault === 'Ctrl-C') void cancel();
    site.isDead = fault === 'death';
    if (fault === 'peer loss') site.crash(peer);
  };
  await result.catch((error) => assert.match(String(error), /killed|Interrupted/));
  // Parallel requests of a dead command must end before the next command begins.
  await new Promise(setImmediate);
  // As the prompt does after Ctrl-C.
  site.shell.session.stack.splice(1);
  site.onChange = () => {};
  site.isDead = false;
  if (peer.down) site.boot(peer);
  if (fault !== 'death') assert(!site.all.some(({ files }) => files.has(LOCK)), 'the lock is released');
  site.orphanLocks();
  return changes >= at;
}

function checkResult(site: Site, [line, , running, expected, loaded]: Case): void {
  const { votes, node } = site.shell;
  // Corosync cannot change the device of a single node without a gap. guards.test.ts shows that it must be idle.
  if (running.length !== 1 || !/--qnetd|--qdevice/.test(line)) assert.deepEqual(site.losses, []);
  assert.deepEqual([site.withQuorum(), site.withQuorum(false)], [running.toSorted(), []]);
  const members = running.map(node);
  assert(new Set(members.map((each) => `${votes.fileOf(each)}${each.files.get(SBD_FILE)}`)).size < 2, 'equal files');
  for (const member of members) {
    const count = votes.count(member);
    assert.deepEqual(
      [count.expected, count.total, count.twoNode],
      [expected, expected, expected === 2 && running.length === 2],
    );
    assert(member.services.get('pacemaker')?.enabled);
    assert.equal(member.services.get('corosync-qdevice')?.enabled, expected > running.length);
    assert.equal(member.services.get('sbd')?.active, line.startsWith('sbd configure'));
    if (loaded) assert.match(votes.loaded.get(member) ?? '', loaded);
    if (line.includes('=40')) assert.match(String(member.files.get(SBD_FILE)), /=40/);
    if (line.includes('rename')) assert.match(String(votes.fileOf(member)), /cluster_name: db/);
  }
}

const directory = t.testdir();

for (const each of CASES) {
  const [line, before] = each;
  t.test(`${line} on ${JSON.stringify(before)}`, async (t) => {
    for (const fault of FAULTS.filter((name) => name !== 'peer loss' || before.members.includes('beta'))) {
      let at = 1;
      for (let isReached = true; isReached; at++) {
        const site = new Site(directory, before);
        isReached = await interrupt(site, line, fault, at);
        const { ok, said } = isReached ? await site.shell.step(line) : { ...site.shell.result(), said: '' };
        try {
          assert(ok || FINISHED.test(said));
          checkResult(site, each);
          // A refused command takes no lock, so a dead owner's may remain, which blocks nothing.
          if (ok) assert(!site.all.some(({ files }) => files.has(LOCK)), 'no lock is left');
        } catch (error) {
          t.fail(`${fault} after change ${at}: ${(error as Error).message}\n${said}`);
          return;
        }
      }
      // A reload makes only three changes: the lock, the reload and the release.
      t.ok(at > (line === 'corosync reload' ? 4 : 5), `${fault} at ${at - 2} points`);
    }
  });
}
