/** What partitions that changed the configuration make of it when they merge. */

import t from 'tap';
import { noticesIn, resolveRequest, unresolvedChanges } from '../../../../cib/document/dropped.js';
import { failedRollbacksIn } from '../../../../cib/document/trial.js';
import type { Request } from '../../../../cib/operations/request.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { loadEngine } from '../../../../cib/xpath/select.js';
import type { Driver } from '../../../../daemon/cib/driver.js';
import { writingState } from '../../../../lib/clients/cib/guard.js';
import { Children } from '../../../daemon/cib/child.js';
import { Disk } from '../../../daemon/cib/disk.js';
import { freshDisk, START } from '../../../daemon/cib/simulation.js';
import { cibFileOf, editByHand, editWithTool, restoreFile, WINNING_EDITS } from '../../../simulator/cib-files.js';
import { Host } from '../../../simulator/host.js';
import { FakeMembership } from '../../../simulator/membership.js';
import { Random } from '../../../simulator/random.js';
import { type SimulatedCib, startCib } from '../../../simulator/replicated-cib.js';
import { FIRST_SEED } from '../../../simulator/seeds.js';
import { Timeline } from '../../../simulator/timeline.js';

const IDS = [1, 2, 3];
const FORCE = { options: { withoutQuorum: true } };
const SETTLE_MS = 15_000;
const TRIAL_MS = 600_000;
const SHORT_TRIAL_MS = 60_000;

class Replicas {
  private readonly timeline = new Timeline();
  private readonly children = new Children();
  private readonly random = new Random(FIRST_SEED);
  private readonly membership = new FakeMembership(
    this.timeline,
    this.random,
    IDS.map((id) => ({ id, name: `node${id}` })),
  );
  readonly disks = new Map<number, Disk>(IDS.map((id) => [id, freshDisk()]));
  private readonly running = new Map<number, { host: Host; cib: SimulatedCib }>();
  private pid = 0;
  /** What a node makes of a message. */
  tamper = (_id: number, data: Buffer): Buffer => data;

  async start(...ids: number[]): Promise<this> {
    for (const id of ids) {
      const host = new Host(this.timeline);
      const pid = ++this.pid;
      this.membership.start(id, host);
      const connection = this.membership.connect(id, pid);
      const joinGroup = connection.join.bind(connection);
      connection.join = (group, listener) =>
        joinGroup(group, {
          ...listener,
          received: (data, from) => listener.received(this.tamper(id, data), from),
        });
      const sleep = (ms: number) => new Promise<void>((resolve) => host.after(ms, resolve));
      const rollBack = (driver: Driver, revision: string) => this.children.run(driver, revision, host.clock.now, sleep);
      const disk = this.disks.get(id)!;
      const starting = startCib(host, this.random, disk, `boot-${pid}`, connection, pid, () => {}, undefined, rollBack);
      await this.play(SETTLE_MS);
      this.running.set(id, { host, cib: await starting });
    }
    return this;
  }

  /** Lets time pass, except while a rollback loads its modules. */
  async play(milliseconds: number): Promise<void> {
    const { timeline, children } = this;
    for (const end = timeline.now + milliseconds; timeline.now < end; await children.rest())
      await timeline.play(end - timeline.now, () => children.areBusy);
  }

  async setTicket(id: number, isGranted: boolean): Promise<void> {
    const input = parseXml(`<status><tickets><ticket_state id="site" granted="${isGranted}"/></tickets></status>`);
    await this.ask(id, { operation: 'modify', section: 'status', input });
  }

  async crash(...ids: number[]): Promise<void> {
    for (const id of ids) {
      this.running.get(id)?.host.crash();
      this.membership.stop(id);
      this.disks.set(
        id,
        this.disks.get(id)!.cut(() => 0),
      );
    }
    await this.play(SETTLE_MS);
  }

  /** The node will boot from its disk as it is now. */
  loseWritesFromNow(id: number): void {
    this.disks.set(
      id,
      this.disks.get(id)!.cut(() => 0),
    );
  }

  async isolate(id: number): Promise<void> {
    this.membership.partition(
      [id],
      IDS.filter((other) => other !== id),
    );
    await this.play(SETTLE_MS);
  }

  async heal(): Promise<void> {
    this.membership.heal();
    await this.play(SETTLE_MS);
  }

  /** @returns the output, or the error code */
  async ask(id: number, request: Request, waitMs = 2000): Promise<string> {
    const asking = this.running.get(id)!.cib.ask(request);
    await this.play(waitMs);
    const answer = await asking;
    return answer instanceof Error ? answer.code : answer.text;
  }

  /** Change the status every millisecond. */
  async keepBusy(id: number, durationMs: number): Promise<void> {
    for (let count = 0; count < durationMs; count++) {
      const input = parseXml(`<status><node_state id="9" count="${count}"/></status>`);
      void this.running
        .get(id)!
        .cib.ask({ operation: 'modify', section: 'status', input, options: { canCreate: true } });
      await this.play(1);
    }
  }

  add(id: number, name: string, more: Partial<Request> = {}): Promise<string> {
    const input = parseXml(`<cluster_property_set id="set-${name}"/>`);
    const origin = { user: 'root', client: 'test', node: `node${id}`, command: `add ${name} password=x` };
    return this.ask(id, { operation: 'create', section: 'crm_config', input, origin, ...more });
  }

  async notices(id: number) {
    return unresolvedChanges(noticesIn(parseXml(await this.ask(id, { operation: 'query' }))));
  }

  async state(id: number) {
    const kept = (await this.ask(id, { operation: 'query' })).match(/(?<= id="set-)\w+/g) ?? [];
    return { kept, dropped: (await this.notices(id)).map(({ command }) => command) };
  }
}

t.test('a dry run needs quorum exactly if the change does', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.isolate(3);
  const documents = async () => [
    await cluster.ask(1, { operation: 'query' }),
    await cluster.ask(3, { operation: 'query' }),
  ];
  const before = await documents();
  const options = { dryRun: true, canCreate: true };
  const input = parseXml(
    '<cluster_property_set id="s"><nvpair id="p" name="no-quorum-policy" value="ignore"/></cluster_property_set>',
  );
  t.equal(await cluster.add(1, 'a', { options }), '');
  t.equal(await cluster.add(3, 'a', { options }), 'no_quorum');
  t.equal(await cluster.add(3, 'a', { options: { ...options, withoutQuorum: true } }), '');
  t.equal(await cluster.add(3, 'a', { options, input }), '', 'the new policy counts');
  t.equal(await cluster.ask(3, { ...writingState('node1'), options }), '', "another daemon's ACL check");
  t.same(await documents(), before);
});

t.test('forced changes lose to the majority, and are reported until dismissed', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(3, 'before');
  await cluster.isolate(3);
  t.equal(await cluster.add(3, 'refused'), 'no_quorum');
  await cluster.add(1, 'majority');
  // Each restart raises the isolated node's term.
  for (const name of ['a', 'b']) {
    t.equal(await cluster.add(3, name, FORCE), '');
    await cluster.crash(3);
    await cluster.start(3);
  }
  await cluster.heal();
  const merged = { kept: ['before', 'majority'], dropped: ['add a', 'add b'] };
  for (const id of IDS) t.same(await cluster.state(id), merged);

  await cluster.crash(...IDS);
  await cluster.start(...IDS);
  t.same(await cluster.state(1), merged, 'also after a restart of the cluster');

  await cluster.ask(1, resolveRequest([(await cluster.notices(1))[0]!.id], 'dismissed'));
  await cluster.crash(...IDS);
  await cluster.start(...IDS);
  await cluster.isolate(3);
  await cluster.add(3, 'c', FORCE);
  await cluster.heal();
  t.same((await cluster.state(2)).dropped, ['add b', 'add c'], 'a dismissed change does not return');
});

t.test('forced changes do not make up for a missed change of the same term', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'before');
  cluster.loseWritesFromNow(3);
  await cluster.add(1, 'majority');
  await cluster.crash(...IDS);
  await cluster.start(3);
  for (const name of ['a', 'b']) await cluster.add(3, name, FORCE);
  await cluster.start(1);
  t.same(await cluster.state(1), { kept: ['before', 'majority'], dropped: ['add a', 'add b'] });
});

t.test('a change forced on the first node to start is kept, and then is final', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'before');
  await cluster.crash(...IDS);
  await cluster.start(3);
  await cluster.add(3, 'forced', FORCE);
  await cluster.start(2);
  t.same(await cluster.state(2), { kept: ['before', 'forced'], dropped: [] });

  await cluster.ask(2, { operation: 'create', section: 'status', input: parseXml('<node_state id="9"/>') });
  await cluster.crash(2, 3);
  await cluster.start(1);
  for (const name of ['a', 'b']) await cluster.add(1, name, FORCE);
  await cluster.start(2);
  t.same(await cluster.state(2), { kept: ['before', 'forced'], dropped: ['add a', 'add b'] });
});

t.test('a node that joins learns of the unconfirmed change', async (t) => {
  const cluster = await new Replicas().start(2, 3);
  await cluster.add(2, 'trial', { confirmWithin: TRIAL_MS });
  await cluster.start(1);
  t.equal(await cluster.add(1, 'second', { confirmWithin: TRIAL_MS }), 'EBUSY');
  await cluster.play(TRIAL_MS);
  for (const id of IDS) t.same((await cluster.state(id)).kept, [], 'as the new leader it rolls the change back');
});

t.test('a node that joins can roll back around a later change', async (t) => {
  const cluster = await new Replicas().start(2, 3);
  const resource = parseXml('<primitive id="new" class="ocf" provider="metronome" type="Dummy"/>');
  const reference = parseXml('<rsc_location id="later" rsc="new" node="node1" score="1"/>');
  await cluster.ask(2, { operation: 'create', section: 'resources', input: resource, confirmWithin: SHORT_TRIAL_MS });
  await cluster.ask(2, { operation: 'create', section: 'constraints', input: reference });
  await cluster.add(2, 'unrelated');
  await cluster.start(1);
  await cluster.crash(2);
  await cluster.play(SHORT_TRIAL_MS);
  for (const id of [1, 3]) {
    t.notMatch(await cluster.ask(id, { operation: 'query' }), /"new"|"later"|failed_rollback/);
    t.same((await cluster.state(id)).kept, ['unrelated']);
  }
});

t.test('a busy status section does not hold up a rollback', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'trial', { confirmWithin: 2050 });
  await cluster.keepBusy(2, 1200);
  t.notMatch(await cluster.ask(3, { operation: 'query', section: 'crm_config' }, 100), 'set-trial');
});

t.test('a failed rollback is announced when the leader that tried it is gone', async (t) => {
  const cluster = await new Replicas().start(2, 3);
  await cluster.add(2, 'trial', { confirmWithin: SHORT_TRIAL_MS });
  // The next leader gets an inverse patch that cannot be applied.
  cluster.tamper = (_id, data) => Buffer.from(data.toString().replace('operation=\\"delete', 'operation=\\"spoil'));
  await cluster.start(1);
  await cluster.play(2 * SHORT_TRIAL_MS);
  await cluster.crash(...IDS);
  await cluster.start(2, 3);
  t.equal(failedRollbacksIn(parseXml(await cluster.ask(3, { operation: 'query' }))).length, 1);
  t.same((await cluster.state(3)).kept, ['trial']);
});

t.test('a rollback waits for quorum', async (t) => {
  const cluster = await new Replicas().start(1, 2);
  await cluster.add(1, 'trial', { confirmWithin: TRIAL_MS });
  await cluster.crash(2);
  await cluster.play(TRIAL_MS);
  await cluster.start(3);
  t.same((await cluster.state(3)).kept, []);
});

t.test('a replica that executes a request differently is outvoted and resynchronised', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  let divergences = 0;
  cluster.tamper = (id, data) => {
    if (id !== 1 || !data.includes('set-right') || divergences++ > 0) return data;
    return Buffer.from(data.toString().replace('set-right', 'set-wrong'));
  };
  await cluster.add(2, 'right');
  await cluster.play(SETTLE_MS);
  t.ok(divergences > 0);
  for (const id of IDS) t.same((await cluster.state(id)).kept, ['right']);
});

t.test('a node that missed a confirmation does not roll the change back after a cluster restart', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'trial', { confirmWithin: TRIAL_MS });
  await cluster.crash(1);
  t.equal(await cluster.ask(2, { operation: 'confirm' }), '');
  await cluster.crash(2, 3);
  await cluster.play(TRIAL_MS);
  await cluster.start(1, 2, 3);
  t.same((await cluster.state(1)).kept, ['trial']);
});

t.test('nor does it if it was cut off, and keeps running while the others restart', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'trial', { confirmWithin: TRIAL_MS });
  await cluster.isolate(1);
  t.equal(await cluster.ask(2, { operation: 'confirm' }), '');
  await cluster.crash(2, 3);
  await cluster.heal();
  await cluster.start(2, 3);
  await cluster.play(TRIAL_MS);
  for (const id of IDS) t.same((await cluster.state(id)).kept, ['trial']);
});

t.test('a node that crashes at any step of rejoining does not confirm the trial', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'trial', { confirmWithin: TRIAL_MS });
  await cluster.crash(3);
  await cluster.ask(1, { operation: 'create', section: 'status', input: parseXml('<node_state id="9"/>') });
  // Keep what the disk has when the trial has been written again, but the cluster's CIB has not.
  const disk = cluster.disks.get(3)!;
  const images: Disk[] = [];
  const files: Disk['files'] = disk.files.bind(disk);
  disk.files = (fate) => files({ ...fate, turn: () => fate.turn().then(() => void images.push(disk.cut(() => 0))) });
  await cluster.start(3);
  await cluster.crash(3);
  const trialOn = (image: Disk) => String(image.get('/var/lib/pacemaker/cib/unconfirmed'));
  for (const image of images.filter((each, at) => at === 0 || trialOn(each) !== trialOn(images[at - 1]!))) {
    cluster.disks.set(3, image);
    await cluster.start(3);
    await cluster.crash(3);
  }
  await cluster.play(TRIAL_MS);
  t.same((await cluster.state(1)).kept, []);
});

t.test('a confirmation without quorum is not reported as a success', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'trial', { confirmWithin: TRIAL_MS });
  await cluster.isolate(3);
  t.equal(await cluster.ask(3, { operation: 'confirm' }), 'no_quorum');
  await cluster.heal();
  await cluster.isolate(3);
  t.equal(await cluster.ask(3, { operation: 'confirm', ...FORCE }), '');
});

t.test('no-quorum-policy=ignore allows changes and confirmations', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  const pair = '<nvpair id="policy" name="no-quorum-policy" value="Ignore"/>';
  await cluster.add(1, 'options', { input: parseXml(`<cluster_property_set id="o">${pair}</cluster_property_set>`) });
  await cluster.isolate(3);
  t.equal(await cluster.add(3, 'trial', { confirmWithin: TRIAL_MS }), '');
  t.equal(await cluster.ask(3, { operation: 'confirm' }), '');
});

t.test('an epoch with a leading zero does not prevent a rollback', async (t) => {
  const cluster = await new Replicas().start(1, 2);
  await cluster.ask(1, { operation: 'modify', input: parseXml('<cib admin_epoch="010"/>') });
  await cluster.add(1, 'trial', { confirmWithin: SHORT_TRIAL_MS });
  await cluster.play(2 * SHORT_TRIAL_MS);
  t.same((await cluster.state(1)).kept, []);
});

t.test('an epoch that would count as 0 is refused', async (t) => {
  const cluster = await new Replicas().start(1, 2);
  const set = (attribute: string) => cluster.ask(1, { operation: 'modify', input: parseXml(`<cib ${attribute}/>`) });
  t.equal(await set('admin_epoch="2147483648"'), 'ERANGE');
  t.equal(await set('admin_epoch="1" epoch="20261231040000"'), 'ERANGE');
  t.equal(await set('admin_epoch="2147483647"'), '');
});

t.test('a node that has missed more terms than a lineage remembers reports no loss, unless it has one', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(3, 'before');
  await cluster.crash(3);
  for (let term = 0; term < 33; term++) {
    await cluster.isolate(2);
    await cluster.heal();
    await cluster.add(1, `later${term}`);
  }
  const stale = cluster.disks.get(3)!.cut(() => 0);
  await cluster.start(3);
  t.same(await cluster.notices(3), []);
  await cluster.crash(3);
  cluster.disks.set(3, await editWithTool(stale, 'edited'));
  await cluster.start(3);
  t.match(await cluster.notices(1), [{ scope: 'configuration', node: 'node3' }]);
});

t.test('a saved CIB that is installed as cib.xml loses its status, and gets missing version fields', async (t) => {
  const cluster = new Replicas();
  const status = '<status><tickets><ticket_state id="site" granted="true"/></tickets></status>';
  const saved = START.replace('<status/>', status).replace(' admin_epoch="0"', '');
  cluster.disks.get(1)!.put('/var/lib/pacemaker/cib/cib.xml', saved);
  await cluster.start(1);
  const text = await cluster.ask(1, { operation: 'query' });
  t.match(text, 'validate-with="none"');
  t.match(text, 'admin_epoch="0"');
  t.notMatch(text, 'granted');
});

t.test('an older file does not displace a cluster whose resources were all deleted', async (t) => {
  const cluster = new Replicas();
  for (const id of IDS) cluster.disks.set(id, new Disk());
  await cluster.start(1, 2, 3);
  const origin = { user: 'root', client: 'test', node: 'node1' };
  const input = parseXml('<primitive id="db" class="ocf" provider="test" type="Dummy"/>');
  await cluster.ask(1, { operation: 'create', section: 'resources', input, origin });
  const older = await cluster.ask(1, { operation: 'query' });
  await cluster.ask(1, { operation: 'delete', section: 'resources', input, origin });
  await cluster.add(1, 'later');
  await cluster.crash(3);
  cluster.disks.set(3, restoreFile(new Disk(), older, false));
  await cluster.start(3);
  t.notMatch(await cluster.ask(1, { operation: 'query' }), 'id="db"');
  t.same((await cluster.state(1)).kept, ['later']);
});

t.test('an edit of a stopped node is applied to the running cluster once', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.ask(1, { operation: 'modify', input: parseXml('<cib have-quorum="0" dc-uuid="3"/>') });
  await cluster.add(1, 'before');
  await cluster.crash(3);
  cluster.disks.set(3, await editWithTool(cluster.disks.get(3)!, 'edited'));
  await cluster.ask(1, { operation: 'modify', input: parseXml('<cib have-quorum="1" dc-uuid="1"/>') });
  await cluster.start(3);
  t.match(await cluster.ask(1, { operation: 'query' }), 'id="edited"');
  t.match(await cluster.ask(1, { operation: 'query' }), 'have-quorum="1" dc-uuid="1"');
  t.same(await cluster.state(1), { kept: ['before'], dropped: [] });
  await cluster.ask(1, { operation: 'delete', xpath: '//primitive[@id="edited"]' });
  await cluster.crash(3);
  await cluster.start(3);
  t.notMatch(await cluster.ask(1, { operation: 'query' }), 'id="edited"');
});

t.test('an edit is only listed if it is not plainly an edit of the running configuration', async (t) => {
  const cases: Record<string, (cluster: Replicas, backup: string) => Promise<void>> = {
    async 'an older backup was edited'(cluster, backup) {
      await cluster.crash(3);
      cluster.disks.set(
        3,
        await editWithTool(restoreFile(new Disk(), backup, false), 'edited').then(withJournal(cluster)),
      );
    },
    async 'the node had forced changes'(cluster) {
      await cluster.isolate(3);
      await cluster.add(3, 'forced', FORCE);
      await cluster.crash(3);
      await cluster.heal();
      cluster.disks.set(3, await editWithTool(cluster.disks.get(3)!, 'edited'));
    },
  };
  const withJournal = (cluster: Replicas) => (edited: Disk) =>
    restoreFile(cluster.disks.get(3)!, cibFileOf(edited), true);
  for (const [name, edit] of Object.entries(cases)) {
    const cluster = await new Replicas().start(1, 2, 3);
    await cluster.add(1, 'first');
    const backup = await cluster.ask(1, { operation: 'query' });
    await cluster.add(1, 'second');
    await edit(cluster, backup);
    await cluster.start(3);
    t.notMatch(await cluster.ask(1, { operation: 'query' }), 'id="edited"', name);
    t.same((await cluster.state(1)).kept, ['first', 'second'], name);
    t.ok(
      (await cluster.notices(1)).some(({ scope }) => scope === 'configuration'),
      name,
    );
  }
});

t.test('an edit that does not match the signature is listed as dropped', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'before');
  await cluster.crash(3);
  const disk = cluster.disks.get(3)!;
  disk.put('/var/lib/pacemaker/cib/cib.xml', cibFileOf(editByHand(disk, 'edited')));
  await cluster.start(3);
  t.notMatch(await cluster.ask(1, { operation: 'query' }), 'id="edited"');
  t.match(await cluster.notices(1), [{ scope: 'configuration', node: 'node3', revision: /\.1$/ }]);
});

for (const [name, edit] of Object.entries(WINNING_EDITS)) {
  const startEdited = async (cluster: Replicas): Promise<string> => {
    await cluster.setTicket(1, true);
    cluster.disks.set(3, await edit(cluster.disks.get(3)!, await cluster.ask(1, { operation: 'query' }), 'set-file'));
    await cluster.start(3);
    return cluster.ask(3, { operation: 'query' });
  };

  t.test(`${name} keeps the running status`, async (t) => {
    const cluster = new Replicas();
    await loadEngine();
    await cluster.start(1, 2, 3);
    await cluster.add(1, 'before');
    await cluster.crash(3);
    const text = await startEdited(cluster);
    t.match(text, /set-file.*granted="true"/s);
    for (const id of [1, 2]) t.equal(await cluster.ask(id, { operation: 'query' }), text);
  });

  t.test(`${name} keeps the tickets of a node that has never had quorum`, async (t) => {
    const cluster = await new Replicas().start(1, 2, 3);
    await cluster.add(1, 'before');
    await cluster.crash(...IDS);
    t.match(await startEdited(await cluster.start(1)), /set-file.*granted="true"/s);
  });
}

t.test('an admin_epoch forced in isolation brings back no revoked ticket', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.setTicket(1, true);
  await cluster.isolate(3);
  await cluster.setTicket(1, false);
  await cluster.ask(3, { operation: 'modify', input: parseXml('<cib admin_epoch="1"/>'), ...FORCE });
  await cluster.heal();
  t.match(await cluster.ask(3, { operation: 'query' }), /admin_epoch="1".*granted="false"/s);
});

t.test('nor does a node that has missed a change, although only it has kept running', async (t) => {
  const cluster = await new Replicas().start(1, 2, 3);
  await cluster.add(1, 'before');
  await cluster.setTicket(1, true);
  await cluster.isolate(3);
  await cluster.setTicket(1, false);
  await cluster.add(1, 'missed');
  await cluster.crash(1, 2);
  await cluster.heal();
  await cluster.start(1);
  t.notMatch(await cluster.ask(3, { operation: 'query' }), 'granted="true"');
});
