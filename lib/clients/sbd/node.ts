/** SBD on one node. crm runs this over SSH, and pcsd on its own host. */
import { isTrue } from '../../../cib/options/boolean.js';
import { watchdogSeconds, withMargin } from '../../../cib/options/watchdog.js';
import type { NodeAccess, NodeUnit } from '../node/access.js';
import type { NodeSbd, SbdDisk, SbdSetup } from './description.js';
import { singlePathsOf } from './multipath.js';
import { sbdOption } from './settings.js';
import {
  devicesOf,
  effectiveSetting,
  type Reader,
  readSettings,
  type Settings,
  SYSCONFIG_FILE,
  settingOf,
} from './sysconfig.js';

/** The timeouts that `sbd create` writes by default, in seconds, and in the order of its options `-1` to `-4`. */
export const DEFAULTS = { watchdog: 5, allocate: 2, loop: 1, msgwait: 10 };
export type Timeouts = Readonly<typeof DEFAULTS>;
export const TIMEOUT_NAMES = Object.keys(DEFAULTS) as (keyof Timeouts)[];
export type Header = SbdDisk & Timeouts;

export interface SbdReport extends NodeSbd {
  /** The content of the settings file. */
  readonly text: string;
  readonly headers: readonly Header[];
  /** The node's pcsd reports no headers, and `running` is taken from the file. */
  readonly isPartial?: boolean;
  /** Neither the kernel nor a header gave the watchdog timeout of `running`. */
  readonly isWatchdogAssumed?: boolean;
}

const HOST_NAME_FILE = '/proc/sys/kernel/hostname';
const PID_FILE = '/run/sbd.pid';
/** sbd erases its arguments and environment, so they are saved before the settings change. */
const STARTED_FILE = '/run/sbd-started.json';
/**
 * Prints the running settings if another tool has edited the file since sbd started. They come from pacemakerd's
 * environment, because its unit reads the same file.
 */
const FORMER_SETTINGS = `[ "$1" -nt ${PID_FILE} ] && tr '\\0' '\\n' < /proc/$(pidof -s pacemakerd)/environ | grep ^SBD_`;
/** Prints the timeout of the watchdog that sbd has open, if the kernel has `CONFIG_WATCHDOG_SYSFS`. `$1` is the root. */
export const KERNEL_TIMEOUT = `read pid < "$1${PID_FILE}"
name=$(readlink "$1/proc/$pid/fd/"* | sed -n 's|^/dev/watchdog$|watchdog0|p; s|^/dev/watchdog|watchdog|p')
cat "$1/sys/class/watchdog/$name/timeout"`;
const SYSTEMD_START_SECONDS = 90;

const firstHeader = (disks: readonly string[], headers: readonly SbdDisk[]): SbdDisk | undefined =>
  disks.flatMap((disk) => headers.filter(({ path }) => path === disk))[0];

export function setupIn(text: string, headers: readonly SbdDisk[] = []): SbdSetup {
  const env = { SBD_OPTS: settingOf({ text }, 'SBD_OPTS') ?? '' };
  const disks = devicesOf({ text });
  const own = watchdogSeconds(effectiveSetting({ text }, 'SBD_WATCHDOG_TIMEOUT'));
  const header = firstHeader(disks, headers);
  const debugLevel = env.SBD_OPTS.match(/(?<=(?:^|\s)-[czDPRTWZv]*)Z/g)?.length ?? 0;
  return { name: sbdOption(env, 'n'), disks, watchdog: header?.watchdog ?? own ?? DEFAULTS.watchdog, debugLevel };
}

async function readHeader(host: NodeAccess, path: string): Promise<Header[]> {
  // sbd opens any path for writing, which would arm a watchdog.
  const text = ((await host.isPresent(path, 'disk')) && (await host.run('sbd', '-d', path, 'dump'))) || '';
  const field = (name: string): string | undefined => new RegExp(`${name}\\)?\\s*:\\s*(\\S+)`).exec(text)?.[1];
  const timeouts = Object.fromEntries(TIMEOUT_NAMES.map((name) => [name, Number(field(name))])) as Timeouts;
  return Object.values(timeouts).some(Number.isNaN) ? [] : [{ path, uuid: field('UUID'), ...timeouts }];
}

const readerOf = (host: NodeAccess): Reader => ({
  read: (_, path) => host.read(path),
  run: async (_, argv) => ({ stdout: (await host.run(...argv)) ?? '' }),
});

export const settingsOn = (host: NodeAccess): Promise<Settings> => readSettings(readerOf(host), undefined);

interface SavedSetup {
  readonly setup: SbdSetup;
  /** No disk could be read, so the watchdog timeout is the file's, which sbd ignores if it has a disk. */
  readonly lacksHeader?: boolean;
}

async function savedSetup(host: NodeAccess): Promise<SavedSetup | undefined> {
  const saved = JSON.parse(String((await host.read(STARTED_FILE)) ?? 'null'));
  return saved && saved.pid === Number(await host.read(PID_FILE)) ? saved : undefined;
}

/** The header may be newer than the daemon, so it can only raise the timeout. */
function completed({ setup, lacksHeader }: SavedSetup, headers: readonly SbdDisk[]): SbdSetup {
  const header = lacksHeader && firstHeader(setup.disks, headers);
  return header ? { ...setup, watchdog: Math.max(setup.watchdog, header.watchdog) } : setup;
}

/** @param extraDisks further disks whose headers to read */
export async function readSbd(
  host: NodeAccess,
  extraDisks: readonly string[] = [],
  unit: NodeUnit = 'sbd',
): Promise<SbdReport> {
  return (await inspect(host, extraDisks, unit)).report;
}

async function inspect(
  host: NodeAccess,
  extraDisks: readonly string[],
  unit: NodeUnit,
): Promise<{ report: SbdReport; saved: SavedSetup | undefined }> {
  const { running, enabled } = await host.state(unit);
  const { text, path } = await settingsOn(host);
  const saved = running ? await savedSetup(host) : undefined;
  const former = (running && !saved && (await host.run('sh', '-c', FORMER_SETTINGS, 'sbd-settings', path))) || text;
  const used = running || enabled ? [setupIn(text), saved?.setup ?? setupIn(former)].flatMap(({ disks }) => disks) : [];
  const disks = [...new Set([...used, ...extraDisks])];
  const headers = (await Promise.all(disks.map((disk) => readHeader(host, disk)))).flat();
  const singlePaths = await singlePathsOf(host, disks);
  const configured = enabled ? setupIn(text, headers) : undefined;
  const started = running ? (saved ? completed(saved, headers) : setupIn(former, headers)) : undefined;
  const hostName = (await host.read(HOST_NAME_FILE))?.toString('utf8').trim().toLowerCase();
  const report = {
    text,
    headers,
    configured,
    running: started,
    ...(hostName && { hostName }),
    ...(singlePaths.length > 0 && { singlePaths }),
  };
  return { report: await withKernelTimeout(host, report, saved), saved };
}

/** The header that sbd took its timeout from may have been lost or rewritten since. */
async function withKernelTimeout(
  host: NodeAccess,
  report: SbdReport,
  saved: SavedSetup | undefined,
): Promise<SbdReport> {
  const { running, headers } = report;
  if (!running?.disks.length) return report;
  const seconds = Number(await host.run('sh', '-c', KERNEL_TIMEOUT, 'sbd-watchdog', '/'));
  if (seconds > 0) return { ...report, running: { ...running, watchdog: Math.max(seconds, running.watchdog) } };
  const isKnown = (saved && !saved.lacksHeader) || firstHeader(running.disks, headers);
  return isKnown ? report : { ...report, isWatchdogAssumed: true };
}

/** In seconds. With `SBD_DELAY_START=yes`, sbd waits for msgwait, or without disks for twice the watchdog timeout. */
export function startDelayIn(text: string, headers: readonly SbdDisk[] = []): number {
  const value = settingOf({ text }, 'SBD_DELAY_START');
  if (!isTrue(value)) return watchdogSeconds(value) ?? 0;
  return Math.max(2 * setupIn(text, headers).watchdog, ...headers.map(({ msgwait }) => msgwait));
}

export async function writeSbd(host: NodeAccess, text: string): Promise<void> {
  const { report, saved } = await inspect(host, devicesOf({ text }), 'sbd');
  const { running: setup, headers } = report;
  if (setup && (!saved || saved.lacksHeader)) {
    const lacksHeader = !firstHeader(setup.disks, headers);
    await host.write(STARTED_FILE, JSON.stringify({ pid: Number(await host.read(PID_FILE)), setup, lacksHeader }));
  }
  const seconds = withMargin(startDelayIn(text, headers));
  if (seconds > SYSTEMD_START_SECONDS) await writeDropIn(host, '/etc', 'sbd_delay_start', `TimeoutSec=${seconds}`);
  await writeSettings(host, text);
}

async function writeSettings(host: NodeAccess, text: string): Promise<void> {
  const { exists, path, named, text: former } = await settingsOn(host);
  await host.write(exists || (await host.isPresent('/etc/sysconfig', 'directory')) ? path : '/etc/default/sbd', text);
  // The cluster's units read the sysconfig file in any case. No file may give them, or sbd, other values.
  for (const other of new Set([...named, SYSCONFIG_FILE])) {
    const content = other === path ? undefined : await host.read(other);
    if (!content || String(content) === text) continue;
    if (String(content) !== former) await saveCopy(host, other, content);
    await host.write(other, text);
  }
}

async function saveCopy(host: NodeAccess, path: string, content: Buffer): Promise<void> {
  let number = 1;
  while (await host.read(`${path}.saved-${number}`)) number++;
  await host.write(`${path}.saved-${number}`, content, 0o600);
}

/** The start delay is meant for a node that boots after fencing, so a manual start disables it until reboot. */
export async function skipStartDelay(host: NodeAccess): Promise<void> {
  if (startDelayIn((await settingsOn(host)).text) > 1)
    await writeDropIn(host, '/run', 'sbd_delay_start_disabled', 'UnsetEnvironment=SBD_DELAY_START');
}

/** Writes a systemd drop-in for sbd.service. The file names match crmsh's. */
async function writeDropIn(host: NodeAccess, root: string, name: string, line: string): Promise<void> {
  await host.write(`${root}/systemd/system/sbd.service.d/${name}.conf`, `[Service]\n${line}\n`);
  await host.run('systemctl', 'daemon-reload');
}
