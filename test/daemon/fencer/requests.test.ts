/** The requests other than fencing: the history, devices and levels. */
import t from 'tap';
import { Element } from '../../../cib/xml/element.js';
import { type Entry, FencingHistory } from '../../../daemon/fencer/history.js';
import { equivalentRequests } from '../../../daemon/fencer/permission.js';
import { type FencingAction, type FencingEvent, UNSEEN_BOOT } from '../../../lib/clients/fencer/fencer.js';
import type { Caller } from '../../../lib/ipc/service.js';
import { nonEmptyCollections } from '../../harness/retained.js';
import { Fencers, type Setup } from './fencers.js';

const N3 = { kind: 'name', name: 'n3' } as const;
const LEVEL = { target: N3, index: 1, devices: ['b'] };

async function started(setup: Setup, nodes = [1]) {
  const fencers = new Fencers();
  const pass = (seconds = 1) => fencers.host.timeline.play(seconds * 1000);
  for (const id of nodes) await fencers.start(id);
  fencers.configure(setup);
  await pass();
  const events: FencingEvent[] = [];
  fencers.drivers.get(1)?.onEvent((event) => events.push(event));
  const ask = async (...request: Parameters<Fencers['ask']>) => {
    let reply: unknown = 'no reply';
    void Promise.resolve(fencers.ask(...request)).then((value) => {
      reply = value;
    });
    await pass();
    return reply;
  };
  const history = async (node: number, target?: string) =>
    ((await ask({ kind: 'history', target }, node)) as FencingAction[]).map((each) => `${each.target} ${each.state}`);
  return { fencers, pass, events, ask, history };
}

t.test('the history lists pending actions first, then the latest', async (t) => {
  const { fencers, pass, ask, history } = await started({ devices: { a: {} } }, [1, 2]);
  fencers.fence({ target: 'x', delay: 5000 });
  fencers.fence({ target: 'waits', delay: 60_000 });
  fencers.fence({ target: 'y' });
  await pass(10);
  fencers.fence({ target: 'z' });
  await pass();
  t.same(await history(2), ['waits pending', 'z success', 'x success', 'y success']);
  t.same(await history(2, 'X'), ['x success']);
  t.match(await ask({ kind: 'pending' }, 2), { length: 1, 0: { target: 'waits' } });
});

t.test('clearing the history affects all nodes, and spares pending actions', async (t) => {
  const { fencers, pass, events, ask, history } = await started({ devices: { a: {} } }, [1, 2]);
  for (const target of ['x', 'y']) fencers.fence({ target });
  fencers.fence({ target: 'x', action: 'off', delay: 60_000 });
  await pass();
  events.length = 0;
  await ask({ kind: 'forget-history', target: 'X' }, 2);
  t.same(await history(1), ['x pending', 'y success']);
  t.same(events, [{ kind: 'history' }]);
  await ask({ kind: 'forget-history' });
  t.same(await history(2), ['x pending']);
});

t.test('a full history drops the older half of the finished actions', async (t) => {
  const history = new FencingHistory();
  const add = (id: string, end: Partial<FencingAction>) =>
    history.add({ operation: { id }, action: { id, state: 'pending', ...end } } as Entry);
  add('pending', {});
  for (let at = 1; at < 500; at++) add(String(at), { state: 'success', completedAt: at });
  t.equal(history.list().length, 500);
  add('500', { state: 'success', completedAt: 500 });
  const ids = history.list().map(({ id }) => id);
  t.same([ids.length, ids[0], ids[1], ids.at(-1)], [251, 'pending', '500', '251']);
});

t.test('listeners are notified as an action begins and ends, also by a peer that joins', async (t) => {
  const { fencers, pass, events } = await started({ devices: { a: { takes_reboot: '3' } } });
  fencers.fence();
  await pass();
  t.same(events.splice(0), [{ kind: 'history' }]);
  await fencers.start(2);
  const learned: FencingEvent[] = [];
  fencers.drivers.get(2)?.onEvent((event) => learned.push(event));
  await pass();
  t.same(learned, [{ kind: 'history' }]);
  await pass(2);
  t.match(events, { length: 1, 0: { kind: 'fenced', action: { state: 'success', delegate: 'n1' } } });
});

t.test(
  'a result names the boot that was requested, or else the last that was known before the first order',
  async (t) => {
    const bootOf = async (requested: string | undefined, joinsAfter: number) => {
      const slow = { pcmk_host_check: 'dynamic-list', lists: 'n3', takes_list: '3', takes_reboot: '5' };
      const { fencers, pass, ask } = await started({ devices: { a: slow } });
      fencers.fence(requested === undefined ? {} : { boot: requested });
      fencers.at(joinsAfter, () => fencers.start(3, 'new'));
      await pass(20);
      return ((await ask({ kind: 'history' })) as FencingAction[])[0]?.boot;
    };
    t.same(
      [await bootOf(undefined, 1), await bootOf(undefined, 5), await bootOf('old', 1)],
      ['new', UNSEEN_BOOT, 'old'],
    );
  },
);

t.test('the fencer keeps nothing of the requests that have ended', async (t) => {
  const { fencers, ask } = await started({ devices: { a: {} } });
  fencers.fence();
  await ask({ kind: 'pending' });
  t.same(nonEmptyCollections(fencers.drivers.get(1) as object), ['listeners', 'names']);
});

t.test('devices are listed, or searched by target', async (t) => {
  const { ask } = await started({ devices: { a: { pcmk_host_list: 'n2' }, b: { pcmk_host_list: 'n3' } } });
  t.same(await ask({ kind: 'devices' }), ['a', 'b']);
  t.same(await ask({ kind: 'devices', target: 'n3' }), ['b']);
  t.same(await ask({ kind: 'devices', target: 'n1' }), []);
});

t.test('a device is monitored only while its resource is started', async (t) => {
  const { ask, events } = await started({ devices: { a: {} } });
  const run = (device: string, action: string) => ask({ kind: 'run', device, action, timeout: 20_000 });
  const ok = { status: 'done', exitStatus: 0 };
  const inactive = { status: 'noFenceDevice', reason: "'a' not active" };
  t.match(await run('b', 'list'), { status: 'noFenceDevice', reason: "'b' not found" });
  t.match(await run('a', 'monitor'), inactive);
  t.equal(await ask({ kind: 'register', device: { id: 'a', agent: 'fence_a', parameters: {} } }), undefined);
  t.match(await run('a', 'monitor'), ok);
  await ask({ kind: 'deregister', device: 'a' });
  t.match(await run('a', 'monitor'), inactive);
  t.match(await run('a', 'list'), ok, 'the CIB still has it');
  t.same(
    events,
    ['added', 'removed'].map((change) => ({ kind: 'device', change, id: 'a' })),
  );
});

t.test('a level is used until it is deregistered', async (t) => {
  const { fencers, pass, ask, events } = await started({ devices: { a: {}, b: {} } });
  await ask({ kind: 'register-level', level: LEVEL });
  fencers.fence();
  await pass();
  await ask({ kind: 'deregister-level', target: N3, index: 1 });
  fencers.fence();
  await pass();
  t.same(fencers.events, ['2 n1 b reboot n3', '2 success', '4 n1 a reboot n3', '4 success']);
  t.same(
    events.filter(({ kind }) => kind === 'level'),
    ['added', 'removed'].map((change) => ({ kind: 'level', change, id: 'n3' })),
  );
});

t.test('only a privileged client configures devices, and a listener is dropped with its connection', async (t) => {
  const { fencers, pass } = await started({});
  const driver = fencers.drivers.get(1);
  const events: object[] = [];
  const user = { pid: 7, program: 'tool', privileged: false, send: (event) => void events.push(event) } as Caller;
  t.throws(() => driver?.request({ kind: 'register-level', level: LEVEL }, user), { code: 'EACCES' });
  driver?.request({ kind: 'listen' }, user);
  driver?.request({ kind: 'confirm', target: 'x' }, user);
  await pass();
  driver?.gone(user);
  driver?.request({ kind: 'confirm', target: 'y' }, user);
  await pass();
  t.match(events, { length: 1, 0: { action: { target: 'x', client: 'tool.7', delegate: 'a human' } } });
});

t.test('a request needs access to the states of the nodes that it affects', async (t) => {
  const nodes = [new Element('node', { id: '1', uname: 'n1' })];
  const needs = (body: object) =>
    equivalentRequests(body, nodes).map(({ input }) => input?.child('node_state')?.get('uname') ?? 'read');
  const fence = (delay: number) => ({ kind: 'fence', request: { target: 'n2', action: 'off', timeout: 1, delay } });
  const level = (change: object) => ({ kind: 'register-level', level: { ...LEVEL, ...change } });
  const CASES: [object, string[]][] = [
    [fence(-1), ['n2']],
    [fence(5), ['n2']],
    [{ kind: 'confirm', target: 'n2' }, ['n2']],
    [{ kind: 'run', device: 'a', action: 'off', timeout: 1, target: 'n2' }, ['any', 'n2']],
    [{ kind: 'forget-history' }, ['any', 'n1']],
    [{ kind: 'forget-history', target: 'n2' }, ['any', 'n2']],
    [{ kind: 'history' }, ['read']],
    [level({ index: 1 }), ['any']],
    [level({ index: 9, target: { kind: 'pattern', pattern: 'n.' } }), ['any']],
  ];
  for (const [body, expected] of CASES) t.same(needs(body), expected, JSON.stringify(body));
  const targets = [{ kind: 'name' }, { kind: 'other', name: 'n3' }, null];
  const malformed = [...[0, 10, 1.5].map((index) => level({ index })), ...targets.map((target) => level({ target }))];
  for (const body of [fence(-2), ...malformed]) t.throws(() => needs(body), { code: 'EPROTO' }, JSON.stringify(body));
});
