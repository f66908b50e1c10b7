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
  'a slow agent still times out': {
    parameters: { takes_monitor: '9' },
    results: '8 start: timeout, 18 monitor: timeout',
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
