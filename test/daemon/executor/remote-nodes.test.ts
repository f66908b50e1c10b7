/** A connection to a remote node, as a resource. */
import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { RemoteNodes } from '../../../daemon/executor/remote-nodes.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { RemoteExecutor } from '../../../lib/clients/executor/remote.js';
import { Host } from '../../simulator/host.js';
import { Timeline } from '../../simulator/timeline.js';

function connections() {
  const host = new Host(new Timeline());
  const calls: string[] = [];
  const far = { listensAt: 0, connectMs: 0, hangs: false, greeting: {}, shutDown() {}, closed() {} };
  const executor = (): Partial<RemoteExecutor> => ({
    ...far.greeting,
    onResult() {},
    onQueued() {},
    ping: () => new Promise((resolve) => far.hangs || resolve()),
    onShutdown: (shutDown) => void Object.assign(far, { shutDown }),
    onClosed: (closed) => void Object.assign(far, { closed }),
    close() {
      calls.push('close');
      host.after(0, far.closed);
    },
  });
  const nodes = new RemoteNodes({
    clock: host.clock,
    async connect(address, port) {
      calls.push(`${address}:${port}`);
      if (host.timeline.now < far.listensAt) throw new CibError('ENOTCONN', 'refused');
      await new Promise<void>((resolve) => host.after(far.connectMs, resolve));
      return executor() as RemoteExecutor;
    },
    lost: (node) => calls.push(`lost ${node}`),
    leaving: (node) => calls.push(`leaving ${node}`),
    ended() {},
  });
  /** @returns the calls since the last action, and the result */
  const run = async (action: string, more: Partial<ResourceAction> = {}) => {
    const { ended } = nodes.start({
      resource: 'far',
      action,
      interval: 0,
      timeout: 2500,
      parameters: {},
      ...more,
    } as never);
    await host.timeline.play(10_000);
    return [...calls.splice(0), Object.values(await ended).join(' ')];
  };
  return { nodes, far, calls, run };
}

const RECURRING = { interval: 1000 };
const LOST = /^error 1 /;

t.test('a start retries each second until its timeout, and closes a connection that comes too late', async (t) => {
  const { far, run } = connections();
  far.listensAt = 11_000;
  t.same(await run('start'), ['far:3121', 'far:3121', 'far:3121', 'timeout 1 refused']);
  t.same(await run('start', { parameters: { server: 's', port: '9' } }), ['s:9', 's:9', 'done 0']);
  t.same(await run('start'), ['done 0']);
  t.same(await run('stop'), ['close', 'done 0']);
  far.connectMs = 3000;
  t.same(await run('start'), ['far:3121', 'close', 'timeout 1 Timed out waiting for remote node far']);
});

t.test('a recurring monitor fails after a loss, until the connection is stopped', async (t) => {
  const { nodes, far, run } = connections();
  t.same(await run('monitor', RECURRING), ['done 7']);
  await run('start');
  nodes.disconnect((node) => node === 'other');
  t.same(await run('monitor', RECURRING), ['done 0']);
  nodes.disconnect(() => true);
  t.same(await run('reload'), ['close', 'lost far', 'done 0']);
  t.match(await run('monitor', RECURRING), [LOST]);
  t.same(await run('monitor'), ['done 7']);
  await run('stop');
  t.same(await run('monitor', RECURRING), ['done 7']);

  await run('start');
  far.hangs = true;
  t.match(await run('monitor', RECURRING), ['close', /^timeout 1/]);
  t.match(await run('monitor', RECURRING), [LOST]);
  t.same(await run('promote'), ['error 3']);
});

t.test('only a migration can be a handover', async (t) => {
  for (const [action, greeting, result] of [
    ['migrate_from', { isResumed: true }, /^done 0 hand/],
    ['migrate_from', { isResumed: true, isHandover: false }, /^done 0 resumed$/],
    ['start', { isResumed: true, isHandover: true }, /^done 0 resumed$/],
    ['migrate_from', {}, /^done 0$/],
  ] as const) {
    const { far, run } = connections();
    far.greeting = greeting;
    t.match((await run(action)).at(-1), result);
  }
});
