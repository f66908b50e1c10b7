import { watchdogOption } from '../../../cib/options/self-fencing.js';
import {
  fencingTimeoutFor,
  fencingWatchdogSeconds,
  msgwaitFor,
  selfFencingTime,
  watchdogSeconds,
  withMargin,
} from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { effectiveLines, settingOf } from '../../../daemon/clients/sbd/sysconfig.js';
import type { SbdChange } from '../../../tools/setup/sbd/change.js';
import {
  crashdumpSeconds,
  crashdumpSettings,
  nodesWithoutDumpFencing,
  nodesWithoutKdump,
} from '../../../tools/setup/sbd/crashdump.js';
import { checkDevices, DEFAULTS, dump, type Timeouts, timeoutsIn } from '../../../tools/setup/sbd/disk.js';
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

/** Of two that belong together, one is made to fit the other. */
function timeoutsWanted(now: Timeouts, changes: ReadonlyMap<string, string>, dumpSeconds: number): Timeouts {
  const given = (name: string) => {
    const value = changes.get(`${name}-timeout`);
    return value === undefined ? undefined : Number(value);
  };
  const [watchdog, msgwait] = [given('watchdog'), given('msgwait')];
  const fitted = msgwait === undefined ? now.watchdog : Math.floor((msgwait - dumpSeconds) / 2);
  if (watchdog === undefined && fitted < 1)
    throw new CibError(
      'EINVAL',
      `Invalid msgwait-timeout ${msgwait}: expected at least ${msgwaitFor(1) + dumpSeconds}`,
    );
  return {
    watchdog: watchdog ?? fitted,
    msgwait: msgwait ?? (changesResetTime(changes) ? msgwaitFor(watchdog ?? fitted) + dumpSeconds : now.msgwait),
    allocate: given('allocate') ?? now.allocate,
    loop: given('loop') ?? now.loop,
  };
}

const changesResetTime = (changes: ReadonlyMap<string, string>): boolean =>
  changes.has('watchdog-timeout') || changes.has('crashdump-watchdog-timeout');

const same = (a: Timeouts, b: Timeouts): boolean =>
  (Object.keys(a) as (keyof Timeouts)[]).every((name) => a[name] === b[name]);

/** The cluster has to wait for longer than the disks and watchdogs do. */
const fencingTimeout = (seconds: number): number => fencingTimeoutFor(30 + seconds);

type PartialChange = Omit<SbdChange, 'summary'>;

async function planDiskless(
  { session, settings }: SbdState,
  changes: ReadonlyMap<string, string>,
  dumpSeconds: number,
): Promise<PartialChange> {
  const refused = ['allocate-timeout', 'loop-timeout', 'msgwait-timeout'].find((name) => changes.has(name));
  if (refused !== undefined) throw new CibError('EINVAL', `${refused} applies only to disk-based SBD`);
  if (!changesResetTime(changes)) return {};
  const given = changes.get('watchdog-timeout');
  const former = watchdogSeconds(settingOf(settings, 'SBD_WATCHDOG_TIMEOUT')) ?? DEFAULTS.watchdog;
  const seconds = selfFencingTime(Number(given ?? former)) + dumpSeconds;
  const current = fencingWatchdogSeconds(watchdogOption(await wholeCib(session), session.now().getTime()), former);
  const { fencingTimeoutMs } = (await scheduleNow(session, { validateOnly: true })).options;
  const properties = {
    'stonith-watchdog-timeout': `${seconds}s`,
    ...(fencingTimeoutMs < 1000 * withMargin(seconds) && { 'stonith-timeout': `${fencingTimeoutFor(seconds)}s` }),
  };
  return {
    settings: given === undefined ? {} : { SBD_WATCHDOG_TIMEOUT: given },
    ...(seconds < (current ?? selfFencingTime(former)) ? { propertiesAfterRestart: properties } : { properties }),
  };
}

async function planDisks(
  state: SbdState,
  changes: ReadonlyMap<string, string>,
  dumpSeconds: number,
): Promise<PartialChange> {
  const { devices, runner, session } = state;
  await checkDevices(
    runner,
    devices,
    state.nodes.map((node) => hostOf(state, node)),
  );
  const now = timeoutsIn(await dump(runner, devices[0] as string), devices[0] as string);
  const timeouts = timeoutsWanted(now, changes, dumpSeconds);
  if (timeouts.msgwait < msgwaitFor(timeouts.watchdog) + dumpSeconds) {
    const extra = dumpSeconds > 0 ? ' + crashdump watchdog timeout' : '';
    session.say('warning', `It's recommended to set msgwait timeout >= 2*watchdog timeout${extra}`);
  }
  if (same(now, timeouts)) return {};
  return { disks: { devices, timeouts }, properties: { 'stonith-timeout': `${fencingTimeout(timeouts.msgwait)}s` } };
}

async function planCrashdump(
  { session, runner, nodes, devices, settings: former }: SbdState,
  seconds: number,
): Promise<PartialChange> {
  const lacking = await nodesWithoutKdump(runner, nodes);
  if (lacking.length > 0) session.say('warning', `kdump is not active on ${lacking.join(', ')}: a crash dump needs it`);
  const settings = crashdumpSettings(former, seconds, devices.length === 0);
  if (devices.length === 0) return { settings };
  const unable = await nodesWithoutDumpFencing(runner, nodes);
  if (unable.length === 0) return { settings, fencesWithCrashdump: true };
  session.say(
    'warning',
    `fence_sbd has no crashdump parameter on ${unable.join(', ')}: only a node that self-fences takes a dump`,
  );
  return { settings };
}

async function plan(state: SbdState, changes: ReadonlyMap<string, string>): Promise<SbdChange | undefined> {
  await needsRunning(state, 'pacemaker', 'sbd');
  const dumping = changes.get('crashdump-watchdog-timeout');
  const dumpSeconds = Number(dumping ?? crashdumpSeconds(state.settings));
  const timeouts = await (state.devices.length === 0 ? planDiskless : planDisks)(state, changes, dumpSeconds);
  const crashdump = dumping === undefined ? {} : await planCrashdump(state, dumpSeconds);
  const device = changes.get('watchdog-device');
  const settings = { ...(device && { SBD_WATCHDOG_DEV: device }), ...timeouts.settings, ...crashdump.settings };
  const change = { ...timeouts, ...crashdump, settings, summary: 'SBD configuration updated' };
  const changesFile = Object.entries(settings).some(([name, value]) => settingOf(state.settings, name) !== value);
  const changesCib = change.properties ?? change.propertiesAfterRestart ?? change.fencesWithCrashdump;
  return changesFile || changesCib ? change : undefined;
}

export const CONFIGURE = command({
  name: 'configure',
  summary: 'Show or change the SBD configuration',
  help:
    'Shows the disk metadata, the sysconfig file and the related cluster properties, or sets the watchdog device ' +
    'and timeouts (in seconds). Timeouts are written to the disk metadata. If only one of two related timeouts is ' +
    'given, the other is derived from it. With `crashdump-watchdog-timeout`, sbd takes a kernel crash dump instead of ' +
    'rebooting, and fencing waits that much longer.',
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
