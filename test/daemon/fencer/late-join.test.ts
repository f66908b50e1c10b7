/** The owner of an operation waits for its whole timeout if a fencer that has just started never answers. */
import t from 'tap';
import { FencerCore } from '../../../daemon/fencer/core.js';
import type { FencerEvent } from '../../../daemon/fencer/events.js';
import { pendingAction } from '../../../daemon/fencer/history.js';
import type { Message, Operation } from '../../../daemon/fencer/messages.js';
import type { Tick } from '../../../daemon/host/machine.js';

const OPERATION: Operation = {
  id: 'x',
  target: 'n3',
  action: 'reboot',
  origin: 'n1',
  client: 'c',
  timeout: 60,
  delay: 0,
};
const ANSWER = [{ kind: 'send', message: { kind: 'capable', id: 'x', devices: [] } }];

/** @returns a function that delivers a message to a new fencer, and returns what that sends */
function newFencer() {
  const core = new FencerCore({ node: 'n2', now: () => 0, random: () => 0 });
  core.step({ kind: 'group', nodes: ['n1', 'n2'], joined: ['n2'], left: [] }, 0);
  return (message: Message) =>
    core.step({ kind: 'message', from: 'n1', message }, 0).filter(({ kind }) => kind === 'send');
}

t.test('an operation that is known only from the history is answered once', async (t) => {
  const deliver = newFencer();
  const entries = [{ operation: OPERATION, owner: 'n1', mergedInto: undefined, action: pendingAction(OPERATION) }];
  t.same(deliver({ kind: 'history', entries }), ANSWER);
  t.same(deliver({ kind: 'history', entries }), []);
});

t.test('an operation that its owner may have merged with an orphan is answered again', async (t) => {
  const deliver = newFencer();
  t.same(deliver({ kind: 'operate', operation: OPERATION, owner: 'n1' }), ANSWER);
  const action = { ...pendingAction({ ...OPERATION, id: 'earlier' }), state: 'failed' } as const;
  t.same(deliver({ kind: 'finished', action, orphaned: true }), ANSWER);
});

t.test('a new fencer lists the pending actions only once it has the histories of its peers', async (t) => {
  const history = (from: string, boot?: string): FencerEvent => {
    return { kind: 'message', from, message: { kind: 'history', entries: [], boot } };
  };
  const isAnsweredAfter = (events: readonly (FencerEvent | Tick)[], now = 0, messageAt = now): boolean => {
    const core = new FencerCore({ node: 'n2', boot: 'own', now: () => 0, random: () => 0 });
    const early = [
      ...core.step({ kind: 'list-pending', ticket: 1 }, 0),
      ...core.step({ kind: 'group', nodes: ['n1', 'n2', 'n3'], joined: ['n2'], left: [] }, 0),
    ];
    return [...early, ...events.flatMap((event) => core.step(event, event.kind === 'tick' ? now : messageAt))].some(
      ({ kind }) => kind === 'reply',
    );
  };
  t.notOk(isAnsweredAfter([history('n2', 'own'), history('n1', 'one')]));
  t.ok(isAnsweredAfter([history('n1', 'one'), history('n3', 'three')]));
  t.ok(isAnsweredAfter([history('n1', 'one'), { kind: 'group', nodes: ['n1', 'n2'], joined: [], left: ['n3'] }]));
  t.notOk(isAnsweredAfter([history('n1')]), 'an older build may have just booted, and know nothing');
  t.ok(isAnsweredAfter([history('n1'), { kind: 'tick' }], 5000, 0), 'the other older builds may have nothing to send');
  t.notOk(isAnsweredAfter([{ kind: 'tick' }], 29_999));
  t.ok(isAnsweredAfter([{ kind: 'tick' }], 30_000));
});
