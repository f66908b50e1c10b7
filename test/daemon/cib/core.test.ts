import t from 'tap';
import { Core } from '../../../daemon/cib/core.js';
import type { Effect, Event, Performed } from '../../../daemon/cib/effects.js';
import type { Entry, Job } from '../../../daemon/cib/ordering.js';

const CLIENT = 1;
const SUBSCRIBER = 2;
const SETTINGS = { checkpointBytes: 1e6, checkpointDelay: 1e6, replicated: true };

const entryOf = (sequence: number, job: Partial<Job> = {}): Event => {
  const whole = { client: CLIENT, id: sequence, request: { operation: 'modify' }, now: 0, ...job } as const;
  const entry: Entry = { kind: 'request', job: whole, sequence, quorate: true, established: true };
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
const committed = (sequence: number): Event => ({ kind: 'committed', sequence });
const doubtful = (sequence: number): Event => ({ kind: 'doubtful', sequence });

/** What clients are told. */
const told = (effects: readonly Effect[]): string[] =>
  effects.flatMap((effect) => {
    if (effect.kind === 'reply') return [`${effect.id} is done`];
    if (effect.kind === 'fail') return [`${effect.id}: ${effect.error.code}`];
    return effect.kind === 'notify' ? ['notified'] : [];
  });

/** A change of the configuration that this node makes while the cluster comes apart, and what its clients hear. */
const STORIES: readonly {
  readonly name: string;
  readonly events: readonly Event[];
  readonly told: readonly string[];
}[] = [
  {
    name: 'it is committed',
    events: [entryOf(1), performed, committed(1)],
    told: ['1 is done', 'notified'],
  },
  {
    name: 'it is in doubt when it has been performed',
    events: [entryOf(1), performed, doubtful(1), committed(2)],
    told: ['1: no_quorum', 'notified'],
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
    name: 'it takes back one that was not confirmed',
    events: [entryOf(1, { rollback: true }), performed, committed(1)],
    told: ['notified'],
  },
  {
    name: 'a confirmation that is ordered before the rollback cancels it',
    events: [
      { kind: 'tick', now: 0, leads: true },
      entryOf(1, { request: { operation: 'confirm' } }),
      entryOf(2, { rollback: true }),
      entryOf(3),
      performed,
      committed(3),
    ],
    told: ['1 is done', '3 is done', 'notified'],
  },
  {
    name: 'the slot is free after a rollback, whenever this node learns of its commit',
    events: [
      entryOf(1, { rollback: true }),
      performed,
      entryOf(2, { request: { operation: 'modify', confirmWithin: 1 } }),
      performed,
      committed(2),
    ],
    told: ['notified', '2 is done', 'notified'],
  },
];

t.test('who asked for a change hears whether it lasts, subscribers that it was made', async (t) => {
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

t.test('a clock that is set back does not put the CIB file off', async (t) => {
  const core = new Core(SETTINGS, 0);
  core.step({ kind: 'checkpointed', ok: false, now: 1e12 });
  t.same(core.step({ kind: 'tick', now: 1e12, leads: true }), []);
  t.same(core.step({ kind: 'tick', now: 1e9, leads: true }), [{ kind: 'checkpoint', sequence: 0 }]);
});
