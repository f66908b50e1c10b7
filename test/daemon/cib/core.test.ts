import t from 'tap';
import { Core } from '../../../daemon/cib/core.js';
import type { Effect, Event, Performed } from '../../../daemon/cib/effects.js';
import type { Entry, Job } from '../../../daemon/cib/ordering.js';

const CLIENT = 1;
const SUBSCRIBER = 2;
const SETTINGS = { checkpointBytes: 1e6, checkpointDelay: 1e6 };

const entryOf = (sequence: number, job: Partial<Job> = {}, isProvisional = false): Event => {
  const whole = { client: CLIENT, id: sequence, request: { operation: 'modify' }, now: 0, ...job } as const;
  const entry: Entry = {
    kind: 'request',
    job: whole,
    sequence,
    quorate: true,
    established: !isProvisional,
    isProvisional,
  };
  return { kind: 'entry', entry };
};

const result: Performed = {
  kind: 'ok',
  version: { adminEpoch: 0, epoch: 1, numUpdates: 0 },
  output: undefined,
  change: { payload: '{}\n<diff/>', configuration: true, inverse: undefined },
};
const OVERDUE = { sequence: 0, version: result.version, deadline: 0, inverse: '<diff/>', user: 'root' };
const performed: Event = { kind: 'performed', result, now: 0 };
const unchanged: Event = { kind: 'performed', result: { ...result, change: undefined }, now: 0 };
const CONTROLLER = { user: 'hacluster', client: 'pacemaker-controld' };
const ticks = (count: number): Event[] => Array(count).fill({ kind: 'tick', now: 0 });
const committed = (sequence: number): Event => ({ kind: 'committed', sequence });
const doubtful = (sequence: number): Event => ({ kind: 'doubtful', sequence });

/** What clients are told. */
const told = (effects: readonly Effect[]): string[] =>
  effects.flatMap((effect) => {
    if (effect.kind === 'reply') return [`${effect.id} is done`];
    if (effect.kind === 'fail') return [`${effect.id}: ${effect.error.code}`];
    return effect.kind === 'notify' ? ['notified'] : [];
  });

/** A change of the configuration that this node makes while the cluster splits or disks fail, and what its clients hear. */
const STORIES: readonly {
  readonly name: string;
  readonly events: readonly Event[];
  readonly told: readonly string[];
}[] = [
  {
    name: 'it is committed',
    events: [entryOf(1), performed, committed(1)],
    told: ['notified', '1 is done'],
  },
  {
    name: 'it is in doubt when it has been performed',
    events: [entryOf(1), performed, doubtful(1), committed(2)],
    told: ['notified', '1: no_quorum'],
  },
  {
    name: 'it is in doubt while it is being performed, and the next one, too',
    events: [entryOf(1), entryOf(2), doubtful(2), committed(3), performed, performed],
    told: ['1: no_quorum', 'notified', '2: no_quorum', 'notified'],
  },
  {
    name: 'it is committed already when others are in doubt',
    events: [entryOf(1), entryOf(2), committed(1), doubtful(2), performed, performed],
    told: ['1 is done', 'notified', '2: no_quorum', 'notified'],
  },
  {
    name: 'a query does not wait for it',
    events: [entryOf(1), performed, entryOf(2, { request: { operation: 'query' } }), unchanged],
    told: ['notified', '2 is done'],
  },
  {
    name: 'a request that repeats it waits with it',
    events: [entryOf(1), performed, entryOf(2), unchanged, ...ticks(4), committed(1)],
    told: ['notified', '1 is done', '2 is done'],
  },
  {
    name: 'the disks time out, and later changes do not wait until they have caught up',
    events: [entryOf(1), performed, ...ticks(5), entryOf(2), performed, committed(2), entryOf(3), performed],
    told: ['notified', '1: cib_save', '2: cib_save', 'notified', 'notified'],
  },
  {
    name: "a daemon's change does not fail for want of disks",
    events: [entryOf(1, { request: { operation: 'modify', origin: CONTROLLER } }), performed, ...ticks(5)],
    told: ['notified', '1 is done'],
  },
  {
    name: 'a provisional change is never acknowledged',
    events: [entryOf(1, {}, true), performed, committed(1)],
    told: ['1: cib_save', 'notified'],
  },
];

t.test('the client learns whether its change is durable, and subscribers are notified', async (t) => {
  for (const story of STORIES) {
    const core = new Core(SETTINGS, 0, OVERDUE);
    const events: Event[] = [{ kind: 'subscribe', client: SUBSCRIBER }, ...story.events];
    t.same(
      events.flatMap((event) => told(core.step(event))),
      story.told,
      story.name,
    );
  }
});

t.test('setting the clock back does not delay a checkpoint', async (t) => {
  const core = new Core(SETTINGS, 0);
  core.step({ kind: 'checkpointed', ok: false, now: 1e12 });
  t.same(core.step({ kind: 'tick', now: 1e12 }), []);
  t.same(core.step({ kind: 'tick', now: 1e9 }), [{ kind: 'checkpoint', sequence: 0 }]);
});

t.test('a queued confirmation is performed after its client has disconnected, as on the other nodes', async (t) => {
  const core = new Core(SETTINGS, 0, OVERDUE);
  core.step(entryOf(1));
  core.step(entryOf(2, { request: { operation: 'confirm' } }));
  core.step({ kind: 'gone', client: CLIENT });
  core.step(performed);
  t.equal(core.trial, undefined);
});
