import t from 'tap';
import { FencerCore } from '../../../daemon/fencer/core.js';
import type { FencerEvent } from '../../../daemon/fencer/events.js';
import type { Tick } from '../../../lib/os/machine.js';

const group = (nodes: string[], joined: string[], left: string[]): FencerEvent => ({
  kind: 'group',
  nodes,
  joined,
  left,
});
const launchers = (...nodes: string[]): FencerEvent => ({ kind: 'launchers', nodes });
const hello = (boot: string): FencerEvent => ({
  kind: 'message',
  from: 'bob',
  message: { kind: 'history', entries: [], boot, serial: 0, switching: [] },
});
const watchdog = (nodes: string[]): FencerEvent => ({
  kind: 'configured',
  configuration: { devices: [], levels: [], watchdog: { timeout: 10_000, nodes }, hasAttribute: () => false },
});
const RETURN = [launchers('alice', 'bob'), group(['alice', 'bob'], ['bob'], [])];

/** What happens 4 s after the request, and the result with its time in seconds. Bob's fencer has left before. */
const CASES: Readonly<
  Record<string, { hasLauncher?: boolean; isUnseen?: boolean; events: FencerEvent[]; result: string }>
> = {
  'its daemons stay away, with or without Corosync': { events: [], result: '10 success' },
  'it is back with the same boot': { events: [...RETURN, hello('first')], result: '10 failed' },
  'it is back with another boot': { events: [...RETURN, hello('second')], result: '10 success' },
  'it appears for the first time': { isUnseen: true, events: [...RETURN, hello('first')], result: '10 failed' },
  'it is back without its fencer': { events: [launchers('alice', 'bob')], result: '10 failed' },
  'it has withdrawn its promise': { events: [watchdog([])], result: '10 failed' },
  'only its fencer is down': { hasLauncher: true, events: [], result: '10 failed' },
  'it leaves later than its fencer': { hasLauncher: true, events: [launchers('alice')], result: '14 success' },
  'it returns and leaves again': { events: [launchers('alice', 'bob'), launchers('alice')], result: '14 success' },
};

for (const [name, { hasLauncher, isUnseen, events, result }] of Object.entries(CASES))
  t.test(`watchdog fencing of a node: ${name}`, async (t) => {
    const core = new FencerCore({ node: 'alice', boot: 'own', now: () => 0, random: () => 0 });
    const results: string[] = [];
    const step = (event: FencerEvent | Tick, seconds: number): void => {
      for (const effect of core.step(event, 1000 * seconds)) {
        if (effect.kind === 'send') step({ kind: 'message', from: 'alice', message: effect.message }, seconds);
        if (effect.kind === 'notify' && effect.event.kind === 'fenced')
          results.push(`${seconds} ${effect.event.action.state}`);
      }
    };
    for (const event of [
      watchdog(['bob']),
      ...RETURN,
      ...(isUnseen ? [] : [hello('first')]),
      group(['alice'], [], ['bob']),
    ])
      step(event, 0);
    if (!hasLauncher) step(launchers('alice'), 0);
    const request = { target: 'bob', action: 'reboot', timeout: 60_000 } as const;
    step({ kind: 'fence', ticket: 1, client: 'test', id: 'one', request }, 0);
    for (const event of events) step(event, 4);
    for (let seconds = 4; seconds <= 20; seconds++) step({ kind: 'tick' }, seconds);
    t.same(results, [result]);
  });
