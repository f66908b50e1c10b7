import {
  fencingTimeoutFor,
  msgwaitFor,
  selfFencingTime,
  watchdogSeconds,
  withMargin,
} from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import type { SbdChange } from '../../../tools/setup/sbd/change.js';
import { checkDevices, dump, type Timeouts, timeoutsIn } from '../../../tools/setup/sbd/disk.js';
import { effectiveLines, settingOf } from '../../../tools/setup/sbd/sysconfig.js';
import { text } from '../../answer/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { assignments } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { wholeCib } from '../node/show.js';
import { scheduleNow } from '../schedule.js';
import { applyChange, hostOf, needsRunning, type SbdState, sbdState, withForce } from './state.js';

const VIEWS = ['disk_metadata', 'sysconfig', 'property'] as const;
type View = (typeof VIEWS)[number];
const SETTINGS = [
  'watchdog-timeout',
  'allocate-timeout',
  'loop-timeout',
  'msgwait-timeout',
  'crashdump-watchdog-timeout',
  'watchdog-device',
];

interface SbdRequest {
  readonly show?: readonly View[];
  readonly changes: ReadonlyMap<string, string>;
}

const GRAMMAR: Grammar<SbdRequest> = {
  usage: `show [${VIEWS.join('|')}] | <setting>=<value> ...`,
  read(reader) {
    if (reader.keyword('show') !== undefined) {
      const view = reader.keyword(...VIEWS) as View | undefined;
      return { show: view ? [view] : VIEWS, changes: new Map() };
    }
    const changes = new Map<string, string>();
    const expected = {
      ...assignments(Object.fromEntries(SETTINGS.map((name) => [name, []]))),
      title: '<setting>=<value>',
    };
    while (!reader.done) {
      const given = reader.any(expected);
      const [, name, value] = /^([\w-]+)=(.+)$/.exec(given) ?? [];
      if (name === undefined || value === undefined) return reader.fail(`Invalid argument: ${given}`, reader.at - 1);
      if (!SETTINGS.includes(name)) return reader.fail(`Unknown argument: ${given}`, reader.at - 1);
      if (name.endsWith('timeout') && !/^[1-9]\d*$/.test(value)) {
        return reader.fail(`Invalid timeout value: ${value}`, reader.at - 1);
      }
      changes.set(name, value);
    }
    reader.expect(expected);
    return changes.size === 0 ? reader.fail('No argument') : { changes };
  },
};

/** Properties of the cluster that have to do with SBD. */
const PROPERTIES = /^(have-watchdog|(fencing|stonith)-(enabled|timeout|watchdog-timeout))$/;

async function shown(state: SbdState, views: readonly View[]): Promise<string> {
  const { devices, runner, settings, session } = state;
  const parts: string[] = [];
  if (views.includes('disk_metadata')) for (const device of devices) parts.push((await dump(runner, device)).trimEnd());
  if (views.includes('sysconfig')) {
    // With disks, their own timeout of the watchdog counts.
    const lines = effectiveLines(settings).filter(
      (line) => devices.length === 0 || !line.startsWith('SBD_WATCHDOG_TIMEOUT'),
    );
    parts.push(lines.join('\n'));
  }
  if (views.includes('property')) {
    const pairs = [...(await wholeCib(session)).walk()].filter(({ name }) => name === 'nvpair');
    const found = pairs.filter((pair) => PROPERTIES.test(pair.get('name') ?? ''));
    parts.push(found.map((pair) => `${pair.get('name')}=${pair.get('value')}`).join('\n'));
  }
  return parts
    .filter((part) => part !== '')
    .map((part) => `${part}\n`)
    .join('\n');
}

const CRASHDUMP = /-C\s+\d+(\s+-Z)?/;

/** Options of the daemon that leave time for a dump after a crash. */
export function dumpOptions(
  settings: SbdState['settings'],
  seconds: number | undefined,
  diskless: boolean,
): string | undefined {
  const rest = (settingOf(settings, 'SBD_OPTS') ?? '').replace(CRASHDUMP, '').split(/\s+/).filter(Boolean);
  const own = seconds === undefined ? [] : ['-C', String(seconds), ...(diskless ? ['-Z'] : [])];
  return [...rest, ...own].join(' ') || undefined;
}

/** Of two that belong together, one is made to fit the other. */
function timeoutsWanted(now: Timeouts, changes: ReadonlyMap<string, string>): Timeouts {
  const given = (name: string) => {
    const value = changes.get(`${name}-timeout`);
    return value === undefined ? undefined : Number(value);
  };
  const [watchdog, msgwait] = [given('watchdog'), given('msgwait')];
  const dumping = given('crashdump-watchdog');
  const wanted = {
    watchdog: watchdog ?? (msgwait === undefined ? now.watchdog : Math.max(1, Math.floor(msgwait / 2))),
    msgwait: msgwait ?? (watchdog === undefined ? now.msgwait : msgwaitFor(watchdog)),
    allocate: given('allocate') ?? now.allocate,
    loop: given('loop') ?? now.loop,
  };
  return dumping === undefined ? wanted : { ...wanted, msgwait: msgwaitFor(wanted.watchdog) + dumping };
}

const same = (a: Timeouts, b: Timeouts): boolean =>
  (Object.keys(a) as (keyof Timeouts)[]).every((name) => a[name] === b[name]);

/** The cluster has to wait for longer than the disks and watchdogs do. */
const fencingTimeout = (seconds: number): number => fencingTimeoutFor(30 + seconds);

async function plan(state: SbdState, changes: ReadonlyMap<string, string>): Promise<SbdChange | undefined> {
  await needsRunning(state, 'pacemaker', 'sbd');
  const { devices, runner, settings, session } = state;
  const diskless = devices.length === 0;
  const refused = diskless
    ? ['allocate-timeout', 'loop-timeout', 'msgwait-timeout'].find((name) => changes.has(name))
    : undefined;
  if (refused !== undefined) throw new CibError('EINVAL', `${refused} applies only to disk-based SBD`);
  const dumping = changes.get('crashdump-watchdog-timeout');
  const device = changes.get('watchdog-device');
  const updates: Record<string, string> = {
    ...(device === undefined ? {} : { SBD_WATCHDOG_DEV: device }),
    ...(dumping === undefined ? {} : { SBD_OPTS: dumpOptions(settings, Number(dumping), diskless) ?? '' }),
  };
  const watchdog = changes.get('watchdog-timeout');
  const options: Record<string, string> = {};
  let disks: SbdChange['disks'];
  if (diskless) {
    if (watchdog !== undefined) updates['SBD_WATCHDOG_TIMEOUT'] = watchdog;
    const seconds =
      selfFencingTime(watchdogSeconds(watchdog ?? settingOf(settings, 'SBD_WATCHDOG_TIMEOUT')) ?? 5) +
      Number(dumping ?? 0);
    if (watchdog !== undefined || dumping !== undefined) {
      options['stonith-watchdog-timeout'] = `${seconds}s`;
      const { fencingTimeoutMs } = (await scheduleNow(session, { validateOnly: true })).options;
      if (fencingTimeoutMs < 1000 * withMargin(seconds)) options['stonith-timeout'] = `${fencingTimeoutFor(seconds)}s`;
    }
  } else {
    await checkDevices(
      runner,
      devices,
      state.nodes.map((node) => hostOf(state, node)),
    );
    const now = timeoutsIn(await dump(runner, devices[0] as string), devices[0] as string);
    const wanted = timeoutsWanted(now, changes);
    if (wanted.msgwait < msgwaitFor(wanted.watchdog)) {
      session.say('warning', "It's recommended to set msgwait timeout >= 2*watchdog timeout");
    }
    if (!same(now, wanted)) {
      disks = { devices, timeouts: wanted };
      options['stonith-timeout'] = `${fencingTimeout(wanted.msgwait)}s`;
    }
  }
  const unchanged = Object.entries(updates).every(([name, value]) => settingOf(settings, name) === value);
  if (unchanged && Object.keys(options).length === 0) return undefined;
  return { settings: updates, disks, properties: options, summary: 'SBD configuration updated' };
}

export const CONFIGURE = command({
  name: 'configure',
  summary: 'Show or change the SBD configuration',
  help:
    'Shows the disk metadata, the sysconfig file and the related cluster properties, or sets the watchdog device ' +
    'and timeouts (in seconds). Timeouts are written to the disk metadata. If only one of two related timeouts is ' +
    'given, the other is derived from it.',
  examples: [
    'configure show',
    'configure show sysconfig',
    'configure watchdog-timeout=30',
    'configure watchdog-device=/dev/watchdog1',
  ],
  grammar: withForce(GRAMMAR),
  output: text('SBD settings, by source'),
  async run(given, session): Promise<CommandResult<string>> {
    const { show, changes } = given.input;
    const state = await sbdState(session);
    if (show) return { value: await shown(state, show) };
    return applyChange(state, given, { command: JSON.stringify([...changes]), plan: () => plan(state, changes) });
  },
});
