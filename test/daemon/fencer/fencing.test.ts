import t from 'tap';
import { FencerDriver } from '../../../daemon/fencer/driver.js';
import type { FencingLevel, FencingRequest } from '../../../lib/clients/fencer/fencer.js';
import { aloneMembership } from '../../../lib/clients/membership/alone.js';
import { Host } from '../../simulator/host.js';
import { Timeline } from '../../simulator/timeline.js';

const TRAITS = {
  actions: ['on', 'off', 'reboot', 'monitor'],
  unfences: false,
  onTarget: [],
  targetParameter: undefined,
};

interface Case {
  readonly name: string;
  /** Devices by name; those that begin with `bad` fail, those with `slow` take too long. */
  readonly devices: Readonly<Record<string, Record<string, string>>>;
  readonly levels?: readonly (readonly string[])[];
  readonly request?: Partial<FencingRequest>;
  /** What agents are run, and when they begin, in seconds. */
  readonly runs: readonly string[];
  readonly ends: string;
}

const CASES: readonly Case[] = [
  { name: 'any device will do', devices: { a: {} }, runs: ['0 a reboot'], ends: 'success' },
  {
    name: 'after two failures of a device, another is used',
    devices: { bad: {}, b: {} },
    runs: ['0 bad reboot', '1 bad reboot', '1 b reboot'],
    ends: 'success',
  },
  {
    name: 'the number of attempts is configurable',
    devices: { bad: { pcmk_reboot_retries: '3' } },
    runs: ['0 bad reboot', '1 bad reboot', '2 bad reboot'],
    ends: 'failed error',
  },
  {
    name: 'all devices of a level run off, then on',
    devices: { a: {}, b: {}, c: {} },
    levels: [['a', 'b'], ['c']],
    runs: ['0 a off', '0 b off', '0 a on', '0 b on'],
    ends: 'success',
  },
  {
    name: 'the next level is tried if one fails',
    devices: { a: {}, bad: {}, c: {} },
    levels: [['a', 'bad'], ['c']],
    runs: ['0 a off', '0 bad off', '1 bad off', '1 c reboot'],
    ends: 'success',
  },
  {
    name: 'a failed on after a successful off still counts as fenced',
    devices: { a: {}, b: { pcmk_reboot_action: 'off' } },
    levels: [['a', 'b']],
    runs: ['0 a off', '0 b off', '0 a on'],
    ends: 'success',
  },
  {
    name: 'requested and configured delays add up',
    devices: { a: { pcmk_delay_base: '3' } },
    request: { delay: 2000 },
    runs: ['5 a reboot'],
    ends: 'success',
  },
  {
    name: 'a request can disable all delays',
    devices: { a: { pcmk_delay_base: '3' } },
    request: { delay: -1 },
    runs: ['0 a reboot'],
    ends: 'success',
  },
  { name: 'an agent that hangs', devices: { slow: {} }, runs: ['0 slow reboot'], ends: 'failed timeout' },
  { name: 'no capable device', devices: { a: { pcmk_host_list: 'other' } }, runs: [], ends: 'failed noFenceDevice' },
];

for (const { name, devices, levels = [], request = {}, runs, ends } of CASES) {
  t.test(name, async (t) => {
    const host = new Host(new Timeline());
    const ran: string[] = [];
    const driver = await FencerDriver.start({
      boot: 'boot',
      membership: aloneMembership({ id: 1, name: 'me' }, 1),
      clock: host.clock,
      log: () => {},
      panic: () => {},
      random: () => 0,
      uuid: () => 'id',
      describe: async () => TRAITS,
      run: ({ device, parameters, timeout }) => {
        ran.push(`${Math.floor(host.timeline.now / 1000)} ${device} ${parameters['action']}`);
        const isSlow = device.startsWith('slow');
        const answer = {
          status: isSlow ? 'timeout' : 'done',
          exitStatus: device.startsWith('bad') || isSlow ? 1 : 0,
        } as const;
        return new Promise((resolve) => {
          host.after(isSlow ? timeout : 10, () => resolve({ ...answer, reason: '', output: '' }));
        });
      },
    });
    for (const [id, parameters] of Object.entries(devices))
      await driver.ask(
        { kind: 'register', device: { id, agent: 'fence_x', parameters: { pcmk_host_list: 'node2', ...parameters } } },
        'test',
      );
    const target = { kind: 'name', name: 'node2' } as const;
    for (const [at, level] of levels.entries())
      driver.ask(
        { kind: 'register-level', level: { target, index: at + 1, devices: level } satisfies FencingLevel },
        'test',
      );
    const asked = { target: 'node2', action: 'reboot', timeout: 20_000, ...request } as const;
    let end: { state: string; status?: string } | undefined;
    void (driver.ask({ kind: 'fence', request: asked }, 'test') as Promise<typeof end>).then((action) => {
      end = action;
    });
    await host.timeline.play(300_000);
    t.same(ran, runs);
    t.equal(end?.state === 'success' ? 'success' : `${end?.state} ${end?.status}`, ends);
  });
}

t.test(
  'unfencing waits for a changed configuration, however slow, and is by all devices that provide it',
  async (t) => {
    const { clock, timeline } = new Host(new Timeline());
    const ran: string[] = [];
    let operations = 0;
    const driver = await FencerDriver.start({
      boot: 'boot',
      membership: aloneMembership({ id: 1, name: 'me' }, 1),
      clock,
      log: () => {},
      panic: () => {},
      random: () => 0,
      uuid: () => `id${operations++}`,
      describe: async () => TRAITS,
      run: async ({ device }) => {
        ran.push(device);
        return { status: 'done', exitStatus: 0, reason: '', output: '' };
      },
    });
    const unfenceDuring = async (reading: Promise<unknown>) => {
      await timeline.play(1);
      driver.awaitConfiguration(reading);
      driver.ask({ kind: 'fence', request: { target: 'me', action: 'on', timeout: 60_000 } }, 'test');
      await timeline.play(5000);
      return ran.splice(0).sort();
    };
    const started = ['a', 'b'].map((id) => ({ id, agent: 'fence_x', parameters: { pcmk_host_list: 'me' } }));
    const devices = started.map((one) => ({ ...one, parameters: { ...one.parameters, provides: 'unfencing' } }));
    const configure = () => driver.configure({ devices, levels: [], watchdog: undefined, hasAttribute: () => false });
    t.same(await unfenceDuring(new Promise<void>((read) => clock.after(4000, read)).then(configure)), ['a', 'b']);
    for (const device of started) await driver.ask({ kind: 'register', device }, 'test');
    t.same(await unfenceDuring(Promise.resolve()), ['a', 'b'], 'a failed reading keeps the old devices');
  },
);
