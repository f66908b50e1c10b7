import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { FenceDevices } from '../../../daemon/executor/fencing.js';
import type { FencerDriver } from '../../../daemon/fencer/driver.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { DeviceResult, Fencer } from '../../../lib/clients/fencer/fencer.js';
import { fencerOver } from '../../../lib/clients/fencer/live.js';
import { Random } from '../../simulator/random.js';
import { connect, Process } from '../../simulator/stack/process.js';
import { Fencers } from '../fencer/fencers.js';

interface Case {
  readonly parameters?: Readonly<Record<string, string>>;
  readonly listensAfterMs?: number;
  /** The device starts at once, and is monitored after 10 s. Both have a timeout of 8 s. */
  readonly act?: (fencers: Fencers, process: Process) => void;
  readonly results: string;
}

const CASES: Readonly<Record<string, Case>> = {
  'a monitor waits for a long fencing': {
    parameters: { takes_reboot: '200' },
    act: (fencers) => fencers.at(5, () => fencers.fence({ timeout: 300_000 })),
    results: '0 start: done, 205 monitor: done',
  },
  'a start does not fail because a long fencing has taken its device': {
    parameters: { takes_monitor: '7', takes_reboot: '200' },
    act: (fencers) => fencers.at(1, () => fencers.fence({ timeout: 300_000 })),
    results: '53 start: done, 221 monitor: done',
  },
  'a slow agent still times out': {
    parameters: { takes_monitor: '9' },
    results: '8 start: timeout, 18 monitor: timeout',
  },
  'so does one that the fencer started late': {
    parameters: { takes_monitor: '100' },
    listensAfterMs: 47_000,
    results: '10 monitor: error, 55 start: timeout',
  },
  'a hung fencer fails the monitor': {
    act: (fencers, process) => fencers.at(5, () => process.freeze()),
    results: '0 start: done, 26 monitor: timeout',
  },
  'a start waits for a fencer that is joining its peers': {
    listensAfterMs: 7000,
    results: '7 start: done, 10 monitor: done',
  },
};

for (const [name, { parameters = {}, listensAfterMs = 0, act, results }] of Object.entries(CASES))
  t.test(name, async (t) => {
    const fencers = new Fencers();
    const { timeline, clock } = fencers.host;
    const server = new Process(timeline);
    await fencers.start(1);
    fencers.configure({ devices: { a: parameters } });
    const open = async () => {
      if (timeline.now < listensAfterMs) throw new CibError('ENOTCONN');
      return fencerOver(connect(new Process(timeline), server, fencers.drivers.get(1) as FencerDriver, new Random(1)));
    };
    const devices = new FenceDevices(clock, open, () => {});
    const run = async (action: string, interval: number) => {
      const agent = { standard: 'stonith', type: 'fence_a' };
      const request = { resource: 'a', agent, action, interval, timeout: 8000, parameters } as ResourceAction;
      fencers.note(`${action}: ${(await devices.start(request).ended).status}`);
    };
    fencers.at(0, () => run('start', 0));
    fencers.at(10, () => run('monitor', 2000));
    act?.(fencers, server);
    await timeline.play(300_000);
    t.equal(fencers.events.filter((event) => event.includes(':')).join(', '), results);
  });

t.test('a monitor that completes after the stop does not make the device count as started', async (t) => {
  const { host } = new Fencers();
  const success: DeviceResult = { status: 'done', exitStatus: 0, reason: '', output: '' };
  const fencer: Partial<Fencer> = {
    run: () => new Promise((resolve) => host.after(3000, () => resolve(success))),
    deregister: async () => {},
    onClosed() {},
  };
  const devices = new FenceDevices(
    host.clock,
    async () => fencer as Fencer,
    () => {},
  );
  const start = (action: string, interval = 0) =>
    devices.start({ resource: 'a', action, interval, timeout: 8000 } as ResourceAction);
  const monitor = start('monitor', 2000);
  await host.timeline.play(1000);
  monitor.kill();
  await start('stop').ended;
  await host.timeline.play(5000);
  t.same(await start('monitor').ended, { status: 'done', exit: 7 });
});

const REQUEST = { resource: 'a', agent: { type: 'fence_a' }, interval: 0, timeout: 8000, parameters: {} };

/** Devices behind a fencer that a test replaces in parts. */
function devicesWith(overrides: Partial<Fencer>) {
  const { host } = new Fencers();
  const calls: string[] = [];
  const state = { isUp: true, lose() {} };
  const fencer: Partial<Fencer> = {
    run: async () => ({ status: 'done', exitStatus: 0, reason: '', output: '' }),
    register: async ({ parameters }) => void calls.push(`register ${Object.keys(parameters)}`),
    deregister: async (id) => void calls.push(`deregister ${id}`),
    onClosed: (lose) => void Object.assign(state, { lose }),
    close: () => void calls.push('close'),
    ...overrides,
  };
  const open = async () => (state.isUp ? (fencer as Fencer) : Promise.reject(new CibError('ENOTCONN')));
  const devices = new FenceDevices(host.clock, open, () => calls.push('recheck'));
  const run = async (action: string, more = {}) => {
    const began = host.timeline.now;
    const ended = devices.start({ ...REQUEST, action, ...more } as ResourceAction).ended.then((execution) => ({
      ...execution,
      seconds: Math.round((host.timeline.now - began) / 1000),
    }));
    await host.timeline.play(100_000);
    return ended;
  };
  return { devices, calls, state, run };
}

t.test("the fencer's result becomes an OCF result", async (t) => {
  const RESULTS: [DeviceResult['status'], exitStatus: number, action: string, status: string, exit: number][] = [
    ['done', 0, 'start', 'done', 0],
    ['done', 2, 'start', 'done', 1],
    ['invalid', 0, 'start', 'error', 1],
    ['noFenceDevice', 1, 'start', 'error', 5],
    ['noFenceDevice', 1, 'monitor', 'error', 7],
    ['notSupported', 1, 'start', 'notSupported', 3],
  ];
  for (const [given, exitStatus, action, status, exit] of RESULTS) {
    const { run } = devicesWith({ run: async () => ({ status: given, exitStatus, reason: 'why', output: 'text' }) });
    const interval = action === 'monitor' ? 1000 : 0;
    t.same(await run(action, { interval }), { status, exit, reason: 'why', stdout: 'text', seconds: 0 });
    t.has(await run('monitor'), { exit: exit === 0 ? 0 : 7 }, 'only a success counts as started');
  }
  t.has(await devicesWith({}).run('promote'), { status: 'error', exit: 3 });
  const refusing = devicesWith({ register: () => Promise.reject(new CibError('EINVAL', 'refused')) });
  t.has(await refusing.run('start'), { status: 'error', exit: 1, reason: 'refused' });
});

t.test('after the loss of the fencer a device is in doubt, but can be stopped', async (t) => {
  const { devices, calls, state, run } = devicesWith({});
  await run('start', { parameters: { ip: 'x', CRM_meta_timeout: '1', crm_feature_set: '3' } });
  state.isUp = false;
  state.lose();
  t.has(await run('monitor'), { exit: 1, reason: 'No connection to fencer', seconds: 5 });
  t.has(await run('start'), { exit: 1, reason: 'No connection to fencer', seconds: 50 });
  t.has(await run('stop'), { status: 'done', exit: 0 });
  t.has(await run('monitor'), { exit: 7 });
  state.isUp = true;
  await run('stop');
  devices.close();
  await run('monitor');
  t.same(calls, ['register ip', 'recheck', 'deregister a', 'close']);
});

t.test('a stop fails unless the fencer has deregistered the device or is gone', async (t) => {
  const stop = (deregister: Fencer['deregister']) => devicesWith({ deregister }).run('stop');
  const hangs = () => new Promise<never>(() => {});
  t.has(await stop(() => Promise.reject(new CibError('ENOTCONN'))), { exit: 0 });
  t.has(await stop(() => Promise.reject(new CibError('EACCES'))), { exit: 1 });
  t.has(await stop(hangs), { status: 'timeout', seconds: 8 });
  t.has(await devicesWith({ register: hangs }).run('start'), { status: 'timeout', seconds: 58 });
});
