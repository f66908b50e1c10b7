import { msgwaitFor, watchdogForQdevice } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { type SbdReport, setupIn, startDelayIn, type Timeouts } from '../../../lib/clients/sbd/node.js';
import {
  crashdumpSeconds,
  crashdumpSettings,
  devicesOf,
  effectiveLines,
  effectiveSetting,
} from '../../../lib/clients/sbd/sysconfig.js';
import { parseLeniently } from '../../../lib/corosync/document.js';
import { deviceSyncSeconds } from '../../../lib/hosts/corosync/timing.js';
import { nodesWhere } from '../../../lib/hosts/fanout.js';
import { sameTimeouts } from '../../../lib/hosts/sbd/disks.js';
import { runOrThrow, type Setup } from '../../../lib/hosts/setup.js';
import { isActive } from '../../../lib/os/processes/services.js';
import { DEBUG_FRACTION } from '../../../lib/protection/rules/timeouts.js';
import { startDelay } from '../../../lib/setup/bootstrap/sbd.js';
import type { SbdRecord } from '../../../lib/setup/sbd/change.js';
import { text } from '../../../lib/shape/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { assignments } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { wholeCib } from '../schedule.js';
import { actsUnlessDry } from '../shared-options.js';
import { applyChange, requireSbd, SBD_OPTIONS, type SbdState, sbdState } from './state.js';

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

type Changes = ReadonlyMap<string, string>;

interface SbdRequest {
  readonly show?: readonly View[];
  readonly changes: Changes;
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

/** The cluster properties that concern SBD. */
const PROPERTIES = /^(have-watchdog|(fencing|stonith)-(enabled|timeout|watchdog-timeout))$/;

async function renderViews(state: SbdState, views: readonly View[]): Promise<string> {
  const { devices, runner, settings, session } = state;
  const parts: string[] = [];
  if (views.includes('disk_metadata'))
    for (const device of devices)
      parts.push((await runOrThrow({ runner }, undefined, ['sbd', '-d', device, 'dump'])).trimEnd());
  if (views.includes('sysconfig')) {
    // With disks, the watchdog timeout comes from their header.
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

/** If only one of the watchdog timeout and msgwait is given, the other is derived from it. */
function newTimeouts(current: Timeouts, changes: Changes, dumpSeconds: number): Timeouts {
  const given = (name: string) => {
    const value = changes.get(`${name}-timeout`);
    return value === undefined ? undefined : Number(value);
  };
  const watchdog = given('watchdog');
  const msgwait = given('msgwait');
  const derivedWatchdog = msgwait === undefined ? current.watchdog : Math.floor((msgwait - dumpSeconds) / 2);
  if (watchdog === undefined && derivedWatchdog < 1)
    throw new CibError(
      'EINVAL',
      `Invalid msgwait-timeout ${msgwait}: expected at least ${msgwaitFor(1) + dumpSeconds}`,
    );
  return {
    watchdog: watchdog ?? derivedWatchdog,
    msgwait:
      msgwait ?? (changesResetTime(changes) ? msgwaitFor(watchdog ?? derivedWatchdog) + dumpSeconds : current.msgwait),
    allocate: given('allocate') ?? current.allocate,
    loop: given('loop') ?? current.loop,
  };
}

const changesResetTime = (changes: Changes): boolean =>
  changes.has('watchdog-timeout') || changes.has('crashdump-watchdog-timeout');

/** @returns undefined if the disk headers already have the requested timeouts */
function newHeaders(local: SbdReport, changes: Changes, dumpSeconds: number): SbdRecord['disks'] {
  const devices = devicesOf(local);
  const headers = devices.map((device) => {
    const header = local.headers.find(({ path }) => path === device);
    if (header) return header;
    throw new CibError('EIO', `Cannot get metadata from SBD device ${device}: replace it first`);
  });
  const timeouts = newTimeouts(headers[0] as Timeouts, changes, dumpSeconds);
  return headers.every((header) => sameTimeouts(header, timeouts)) ? undefined : { devices, timeouts };
}

/** @returns whether fence_sbd supports crash dumps on every node; support varies by distribution */
async function checkCrashdump(
  { runner, services, warn }: Setup,
  nodes: readonly string[],
  isDiskless: boolean,
): Promise<boolean> {
  const withoutKdump = await nodesWhere(
    nodes,
    async (node) => !(await isActive(services, node, 'kdump')) && !(await isActive(services, node, 'kdump-tools')),
  );
  if (withoutKdump.length > 0) warn(`kdump is not active on ${withoutKdump.join(', ')}: a crash dump needs it`);
  if (isDiskless) return false;
  const unsupportedNodes = await nodesWhere(
    nodes,
    async (node) => !(await runner.run(node, ['fence_sbd', '-o', 'metadata'])).stdout.includes('name="crashdump"'),
  );
  if (unsupportedNodes.length > 0)
    warn(
      `fence_sbd has no crashdump parameter on ${unsupportedNodes.join(', ')}: only a node that self-fences takes a dump`,
    );
  return unsupportedNodes.length === 0;
}

async function plan(
  setup: Setup,
  nodes: readonly string[],
  local: SbdReport,
  changes: Changes,
): Promise<SbdRecord | undefined> {
  requireSbd(local);
  const isDiskless = devicesOf(local).length === 0;
  const refused = isDiskless && ['allocate', 'loop', 'msgwait'].find((name) => changes.has(`${name}-timeout`));
  if (refused) throw new CibError('EINVAL', `${refused}-timeout applies only to disk-based SBD`);
  const crashdumpTimeout = changes.get('crashdump-watchdog-timeout');
  const device = changes.get('watchdog-device');
  const dumpSeconds = Number(crashdumpTimeout ?? crashdumpSeconds(local));
  const disks = isDiskless ? undefined : newHeaders(local, changes, dumpSeconds);
  const setsWait = isDiskless && changesResetTime(changes);
  if (!disks && !setsWait && !crashdumpTimeout && (!device || device === effectiveSetting(local, 'SBD_WATCHDOG_DEV')))
    return undefined;
  if (disks && disks.timeouts.msgwait < msgwaitFor(disks.timeouts.watchdog) + dumpSeconds)
    setup.warn(
      `It's recommended to set msgwait timeout >= 2*watchdog timeout${dumpSeconds ? ' + crashdump watchdog timeout' : ''}`,
    );
  const root = parseLeniently(await setup.hosts.readConfiguration(setup.context.host));
  const sync = deviceSyncSeconds(root);
  const minWatchdog = Math.max(
    setupIn(local.text).watchdog,
    crashdumpTimeout && sync ? watchdogForQdevice(sync) / DEBUG_FRACTION : 0,
  );
  const watchdog = disks?.timeouts.watchdog ?? Math.ceil(Number(changes.get('watchdog-timeout') ?? minWatchdog));
  const delay = startDelayIn(local.text, local.headers);
  const timeouts = {
    SBD_WATCHDOG_TIMEOUT: String(watchdog),
    ...(delay > 1 && { SBD_DELAY_START: String(Math.max(delay, startDelay(root, watchdog, disks?.timeouts.msgwait))) }),
  };
  const settings = {
    ...(device && { SBD_WATCHDOG_DEV: device }),
    ...((disks || setsWait) && timeouts),
    ...(crashdumpTimeout && crashdumpSettings(local, dumpSeconds)),
  };
  const dumps = crashdumpTimeout && (await checkCrashdump(setup, nodes, isDiskless));
  return {
    settings,
    disks,
    setsWait,
    ...(dumps && { fencesWithCrashdump: true }),
    summary: 'SBD configuration updated',
  };
}

export const CONFIGURE = command({
  name: 'configure',
  summary: 'Show or change the SBD configuration',
  help:
    'Shows the disk metadata, the sysconfig file and the related cluster properties, or sets the watchdog device ' +
    'and timeouts (in seconds). Timeouts are written to the disk metadata. If only one of two related timeouts is ' +
    'given, the other is derived from it. With `crashdump-watchdog-timeout`, sbd takes a kernel crash dump instead of ' +
    'rebooting, and fencing waits that much longer. If you lower a timeout, the cluster keeps its longer wait ' +
    'until sbd has restarted: use --force, or run the command again after the restart.',
  examples: [
    'configure show',
    'configure show sysconfig',
    'configure watchdog-timeout=30',
    'configure watchdog-device=/dev/watchdog1',
  ],
  effect: (given) => (given.input.show ? 'inspects' : actsUnlessDry(given)),
  grammar: optionsAnd(SBD_OPTIONS, GRAMMAR),
  output: text('SBD settings, by source'),
  async run(given, session): Promise<CommandResult<string>> {
    const { show, changes } = given.input;
    const state = await sbdState(session);
    if (show) return { value: await renderViews(state, show) };
    return applyChange(state, given, {
      command: JSON.stringify([...changes]),
      plan: (local, setup) => plan(setup, state.nodes, local, changes),
    });
  },
});
