/** SBD for `crm cluster init`: its defaults and questions. */
import { DEVICE_SYNC, msgwaitFor, selfFencingTime, watchdogForQdevice } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { DEFAULTS, type Header, type Timeouts } from '../../clients/sbd/node.js';
import { parseLeniently, type Section } from '../../corosync/document.js';
import { detectionMs, deviceSyncSeconds } from '../../hosts/corosync/timing.js';
import { reportStep, type Step } from '../../hosts/driver.js';
import { nodesWhere } from '../../hosts/fanout.js';
import { sbdSteps } from '../../hosts/sbd/change.js';
import { DELAY_ALLOWANCE_SECONDS } from '../../hosts/sbd/cib.js';
import { checkDiskList, sameTimeouts } from '../../hosts/sbd/disks.js';
import { WATCHDOG } from '../../hosts/sbd/nodes.js';
import type { Setup } from '../../hosts/setup.js';
import { readProfile, virtualization } from './profile.js';

export interface SbdOptions {
  readonly devices: readonly string[];
  readonly diskless: boolean;
  /** A device, or the name of a loaded driver. */
  readonly watchdog: string | undefined;
}

/** @throws CibError `ENODEV` if the option names a driver that provides no device on this host */
async function watchdogOf({ runner }: Setup, { watchdog = WATCHDOG }: SbdOptions): Promise<string> {
  if (watchdog.startsWith('/')) return watchdog;
  const { stdout } = await runner.run(undefined, ['sbd', 'query-watchdog']);
  const found = [...stdout.matchAll(/^\[\d+\] (\S+)\nIdentity: .*\nDriver: (.*)/gm)];
  // The kernel treats both characters alike in the name of a module.
  const normalized = (driver = ''): string => driver.replaceAll('-', '_');
  const device = found.find(([, , driver]) => normalized(driver) === normalized(watchdog))?.[1];
  if (device !== undefined) return device;
  throw new CibError(
    'ENODEV',
    `No watchdog device has the driver '${watchdog}': load it, or give a device that 'sbd query-watchdog' lists`,
  );
}

export async function checkSbd(setup: Setup, options: SbdOptions): Promise<void> {
  const { hosts, context, note } = setup;
  const { devices: disks, diskless: isDiskless, watchdog } = options;
  checkDiskList(disks);
  if (watchdog === '/dev/null')
    note('/dev/null is not a watchdog: sbd cannot reset a hung host. Use it only for tests');
  await hosts.checkSbd(context.host, { watchdog: await watchdogOf(setup, options), disks, isDiskless });
}

/** `SBD_DELAY_START`: a fenced virtual machine must not rejoin before its fencing is confirmed. */
export const startDelay = (root: Section, watchdog: number, msgwait: number | undefined): number =>
  Math.ceil(detectionMs(root) / 1000) + (msgwait ? DELAY_ALLOWANCE_SECONDS + msgwait : selfFencingTime(watchdog));

/** Prepares the disks and the settings. sbd starts with the cluster. */
export async function prepareSbdSteps(
  setup: Setup,
  nodes: readonly string[],
  options: SbdOptions,
  addsQdevice = false,
): Promise<Step[]> {
  const { hosts, context } = setup;
  const { devices, diskless } = options;
  const root = parseLeniently(await hosts.readConfiguration(context.host));
  const sync = deviceSyncSeconds(root) || (addsQdevice ? DEVICE_SYNC : 0);
  if (diskless && !sync)
    setup.note('With diskless SBD, a node that loses quorum self-fences: use at least three nodes');
  const profile = await readProfile(setup, false);
  const minWatchdog = diskless && sync ? watchdogForQdevice(sync) : 0;
  const watchdog = Math.max(Number(profile.get('sbd.watchdog_timeout') ?? DEFAULTS.watchdog), minWatchdog);
  const msgwait = Math.max(Number(profile.get('sbd.msgwait') ?? 0), msgwaitFor(watchdog));
  const { headers } = await hosts.readSbd(context.host, devices);
  for (const device of devices.filter((each) => !headers.some(({ path }) => path === each)))
    if (!(await setup.confirm(`All data on ${device} will be destroyed - continue?`)))
      throw new CibError('EPERM', `initialization of ${device} was declined`);
  const kept = await keptHeaders(headers, devices, setup.confirm);
  const timeouts = kept[0] ?? { ...DEFAULTS, watchdog, msgwait };
  const delay = startDelay(root, watchdog, diskless ? undefined : timeouts.msgwait);
  const settings = {
    SBD_DEVICE: devices.join(';'),
    SBD_PACEMAKER: 'yes',
    SBD_STARTMODE: 'always',
    SBD_DELAY_START: (await virtualization(setup)) === 'vm' ? String(delay) : 'no',
    SBD_WATCHDOG_DEV: await watchdogOf(setup, options),
    SBD_WATCHDOG_TIMEOUT: String(timeouts.watchdog),
  };
  return sbdSteps(setup, nodes, { settings, disks: disksToInitialize(devices, kept, timeouts), service: 'enable' });
}

/** The headers of the devices that the operator declines to overwrite. */
export async function keptHeaders(
  headers: readonly Header[],
  devices: readonly string[],
  confirm: Setup['confirm'],
): Promise<Header[]> {
  const kept: Header[] = [];
  for (const header of headers.filter(({ path }) => devices.includes(path)))
    if (!(await confirm(`${header.path} has already been initialized by SBD - overwrite?`))) kept.push(header);
  return kept;
}

export function disksToInitialize(devices: readonly string[], kept: readonly Header[], timeouts: Timeouts) {
  const mismatched = kept.find((header) => !sameTimeouts(header, timeouts));
  if (mismatched)
    throw new CibError(
      'EINVAL',
      `The timeouts on ${mismatched.path} differ from those on the other disks: overwrite it`,
    );
  return { devices: devices.filter((device) => !kept.some(({ path }) => path === device)), timeouts };
}

export const enableFencingSteps = (setup: Setup, nodes: readonly string[]): Promise<Step[]> =>
  sbdSteps(setup, nodes, { fences: true, setsWait: true });

/** A running cluster may rely on sbd only once sbd runs on every node, so this takes a second run after a restart. */
export async function addSbdSteps(setup: Setup, nodes: readonly string[], options: SbdOptions): Promise<Step[]> {
  const { hosts, context, note } = setup;
  const inactive = await nodesWhere(nodes, async (node) => !(await hosts.state(node, 'sbd')).running);
  const next =
    "sbd is enabled on all nodes, but does not fence yet: run 'crm cluster restart --all', then this command again";
  if (inactive.length === nodes.length)
    return [...(await prepareSbdSteps(setup, nodes, options)), reportStep(() => note(next))];
  if (inactive.length > 0)
    throw new CibError(
      'ENOTCONN',
      `sbd is not running on ${inactive.join(', ')}: enable it and restart the cluster there`,
    );
  if ((await hosts.readSbd(context.host)).running?.disks.join() !== options.devices.join())
    throw new CibError('EEXIST', "SBD already runs with other devices: change them with 'crm sbd'");
  note('sbd runs on all nodes: enabling fencing');
  return enableFencingSteps(setup, nodes);
}
