import t from 'tap';
import { RemoteNodes } from '../../../daemon/executor/remote-nodes.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { RemoteExecutor } from '../../../lib/clients/executor/remote.js';
import { systemClock } from '../../../lib/os/time/clock.js';

const actionOn = (resource: string, action: string, parameters = {}) =>
  ({ resource, action, parameters, timeout: 60_000 }) as ResourceAction;

const CASES = [
  ['container', 'stop', 'running', 'disconnected'],
  ['container', 'stop', 'ended', 'drained'],
  ['container', 'monitor', 'running', 'drained'],
  ['other', 'stop', 'running', 'drained'],
] as const;

for (const [resource, action, state, expected] of CASES) {
  t.test(`a guest that shuts down with the ${action} of ${resource} ${state} is ${expected}`, async (t) => {
    const outcomes: string[] = [];
    let requestShutdown = () => {};
    const guest: Partial<RemoteExecutor> = {
      onResult() {},
      onQueued() {},
      onClosed() {},
      onShutdown: (listener) => (requestShutdown = listener),
      close: () => outcomes.push('disconnected'),
    };
    const nodes = new RemoteNodes({
      clock: systemClock,
      connect: async () => guest as RemoteExecutor,
      lost() {},
      ended() {},
      leaving: () => outcomes.push('drained'),
    });
    nodes.watchContainer(actionOn(resource, action), {
      ended: state === 'ended' ? Promise.resolve({ status: 'done', exit: 0 }) : new Promise(() => {}),
      kill() {},
    });
    await nodes.start(actionOn('guest', 'start', { CRM_meta_container: 'container' })).ended;
    requestShutdown();
    t.same(outcomes, [expected]);
  });
}
