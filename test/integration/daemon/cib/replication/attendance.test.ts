import t from 'tap';
import type { ReplicationEffect, ReplicationEvent } from '../../../../../daemon/cib/replication/events.js';
import type { ReplicaMessage } from '../../../../../daemon/cib/replication/message.js';
import { Replication } from '../../../../../daemon/cib/replication/replication.js';
import { PLAIN_REPORT } from '../../../../daemon/cib/replication/report.js';

const SELF = { node: 2, pid: 7 };
const STATE = {
  ...PLAIN_REPORT,
  quorateEpoch: 1,
  hadQuorum: false,
  version: { adminEpoch: 0, epoch: 1, numUpdates: 5 },
  digest: '',
  sequence: 10,
  configurationTerm: 1,
};

/** The only CIB daemon of a cluster of three: what it sends comes back at once, and its disk is quick. */
class OnlyReplica {
  private readonly core = new Replication<string>(SELF, STATE.sequence, 1);
  private sequence = STATE.sequence;

  constructor() {
    // With fencing, absent custodians would object too. `simulator/custody` tests that.
    this.step({ kind: 'fencing', state: { isEnabled: false, isAutomatic: true, down: [] } });
    this.step({ kind: 'configured', nodes: [1, 2, 3] });
    this.step({ kind: 'presence', quorate: false, nodes: [2] });
    this.step({ kind: 'changed', members: [SELF], joined: [SELF] });
  }

  step(event: ReplicationEvent<string>): ReplicationEffect<string>[] {
    const effects = [...this.core.step(event)];
    const led = effects.flatMap((effect) => {
      if (effect.kind === 'send') return this.step({ kind: 'received', message: effect.message, from: SELF });
      if (effect.kind === 'describe') {
        const state = { ...STATE, sequence: this.sequence };
        return this.step({ kind: 'described', state });
      }
      if (effect.kind !== 'begin' && effect.kind !== 'perform') return [];
      this.sequence = effect.sequence;
      return this.step({ kind: 'stored', sequence: effect.sequence });
    });
    return [...effects, ...led];
  }

  /** Whether the configuration may be changed now. */
  get mayChange(): boolean {
    const performed = this.step({ kind: 'submit', update: '' }).find(({ kind }) => kind === 'perform');
    return performed?.kind === 'perform' && performed.quorate && performed.established;
  }
}

t.test('the daemon of a joining node is awaited until a timeout', async (t) => {
  const replica = new OnlyReplica();
  t.notOk(replica.mayChange, 'alone');
  replica.step({ kind: 'presence', quorate: true, nodes: [1, 2] });
  t.notOk(replica.mayChange, 'the engine of another node is there, its CIB daemon is not');
  for (let second = 1; second < 20; second++) replica.step({ kind: 'tick' });
  t.notOk(replica.mayChange);
  replica.step({ kind: 'tick' });
  t.ok(replica.mayChange, 'that node runs no CIB daemon');
});

t.test('a node that has left again is not awaited', async (t) => {
  const replica = new OnlyReplica();
  replica.step({ kind: 'presence', quorate: true, nodes: [1, 2] });
  replica.step({ kind: 'presence', quorate: true, nodes: [2] });
  t.ok(replica.mayChange, 'all that are there have it');
});

/** Two that agree: their third term begins with number 14. The other one leads. */
function pair(): OnlyReplica {
  const replica = new OnlyReplica();
  replica.step({ kind: 'presence', ...BOTH });
  replica.step({ kind: 'changed', members: [SELF, OTHER], joined: [OTHER] });
  hear(replica, { kind: 'state', state: { ...STATE, companions: 1, term: 1, establishedTerm: 0 } });
  hear(replica, { kind: 'presence', term: 3, ...BOTH });
  return replica;
}

const OTHER = { node: 1, pid: 9 };
const BOTH = { quorate: true, nodes: [1, 2] };

/**
 * What the other one says.
 * @returns whether it shows that changes are safe, or that they are not
 */
function hear(replica: OnlyReplica, message: ReplicaMessage<string>): string[] {
  const effects = replica.step({ kind: 'received', message, from: OTHER });
  return effects.flatMap(({ kind }) => (kind === 'doubtful' || kind === 'committed' ? [kind] : []));
}

t.test('a daemon that shut down cleanly is not awaited', async (t) => {
  const replica = pair();
  hear(replica, { kind: 'leaving' });
  replica.step({ kind: 'changed', members: [SELF], joined: [] });
  t.ok(replica.mayChange, 'it knew no more than this one');
});

t.test('a crashed daemon is awaited, because one disk is not a majority', async (t) => {
  const replica = pair();
  replica.step({ kind: 'changed', members: [SELF], joined: [] });
  t.notOk(replica.mayChange);
});

t.test('uncommitted changes become doubtful when quorum is lost', async (t) => {
  const replica = pair();
  hear(replica, { kind: 'established', term: 3, word: 1 });
  t.ok(replica.mayChange, 'the change is made');
  t.same(hear(replica, { kind: 'presence', term: 3, quorate: false, nodes: [2] }), ['doubtful']);
});

t.test('storage reports from before a merge are ignored', async (t) => {
  const replica = pair();
  t.same(hear(replica, { kind: 'stored', sequence: 13 }), [], 'of its own document, as many as this one has');
  t.same(hear(replica, { kind: 'stored', sequence: 14 }), ['committed'], 'the beginning of the term');
});

t.test('a late quorum announcement does not apply to the new membership', async (t) => {
  const replica = new OnlyReplica();
  // Its engine had found the others. Before this node's word on that came back, they met, and were lost again.
  const late = { kind: 'presence', term: 2, quorate: true, nodes: [2] } as const;
  replica.step({ kind: 'changed', members: [SELF, OTHER], joined: [OTHER] });
  replica.step({ kind: 'changed', members: [SELF], joined: [] });
  replica.step({ kind: 'received', message: late, from: SELF });
  t.notOk(replica.mayChange, 'the others may have gone on without it');
});

/** What the other one holds after a time apart: a status of its own, with fewer changes. */
const MEETINGS = [
  { name: 'it has had quorum since', establishedTerm: 4, companions: 1, wins: true },
  { name: 'its partition was larger', establishedTerm: 3, companions: 2, wins: true },
  { name: 'it had lost quorum before', establishedTerm: 2, companions: 2, wins: false },
];

t.test('a paused node does not bring back stale status', async (t) => {
  for (const { name, wins, ...told } of MEETINGS) {
    const replica = pair();
    hear(replica, { kind: 'established', term: 3, word: 1 });
    replica.step({ kind: 'changed', members: [SELF, OTHER], joined: [OTHER] });
    const state = { ...STATE, ...told, term: 4, digest: 'other', version: { ...STATE.version, numUpdates: 0 } };
    const effects = replica.step({ kind: 'received', message: { kind: 'state', state }, from: OTHER });
    t.equal(
      effects.some(({ kind }) => kind === 'capture'),
      !wins,
      name,
    );
  }
});

t.test("a node's changes keep their order while one member after another joins", async (t) => {
  const replica = pair();
  const third = { node: 3, pid: 11 };
  const comesBack = (update: string) =>
    replica.step({ kind: 'received', message: { kind: 'update', update }, from: SELF });
  replica.step({ kind: 'changed', members: [SELF, OTHER], joined: [OTHER] });
  comesBack('first');
  replica.step({ kind: 'submit', update: 'third' });
  replica.step({ kind: 'changed', members: [SELF, OTHER, third], joined: [third] });
  comesBack('second');
  const message = { kind: 'state', state: { ...STATE, companions: 0, term: 1, establishedTerm: 0 } } as const;
  const effects = [OTHER, third].flatMap((from) => replica.step({ kind: 'received', message, from }));
  t.same(
    effects.flatMap((effect) => (effect.kind === 'perform' ? effect.update : [])),
    ['first', 'second', 'third'],
  );
});
