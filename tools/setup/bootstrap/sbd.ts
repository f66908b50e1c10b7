import {
  fencingTimeoutFor,
  outlastsQdevice,
  selfFencingTime,
  WITH_DEVICE,
  watchdogSeconds,
} from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { devicesOf, readSettings, settingOf, withSettings } from '../../../daemon/clients/sbd/sysconfig.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { clusterOptions, primitive } from '../../configuration/make.js';
import { configure } from '../../configuration/workspace/configure.js';
import { has, type Setup } from '../../hosts/setup.js';
import { checkDevices, DEFAULTS, initialise } from '../sbd/disk.js';

/** What fencing by SBD a new cluster is to have. */
export interface SbdOptions {
  readonly devices: readonly string[];
  readonly diskless: boolean;
  readonly watchdog: string | undefined;
}

const WATCHDOG = '/dev/watchdog';
/** The schema of the CIB that sbd's Pacemaker watcher is given, and validates. */
const SCHEMA = '/usr/share/pacemaker/pacemaker-3.0.rng';

/** @throws CibError if SBD is not here, or a device is none */
export async function checkSbd(setup: Setup, { devices, diskless, watchdog }: SbdOptions): Promise<void> {
  if (!(await has(setup, undefined, 'sbd'))) throw new CibError('ENOENT', 'sbd is not installed');
  if (diskless && (await setup.runner.run(undefined, ['test', '-d', '/run/systemd/system'])).status !== 0)
    throw new CibError('ENOTSUP', 'diskless SBD requires systemd: the init script does not start it');
  if (diskless && (await setup.runner.run(undefined, ['test', '-r', SCHEMA])).status !== 0)
    throw new CibError('ENOENT', `diskless SBD requires ${SCHEMA}: install pacemaker-common (rpm: pacemaker-schemas)`);
  await checkDevices(setup.runner, devices, [undefined]);
  const device = watchdogDevice(watchdog);
  if (device === '/dev/null')
    setup.note('/dev/null is not a watchdog: sbd cannot reset a hung host. Use it only for tests');
  const { status } = await setup.runner.run(undefined, ['test', '-c', device]);
  if (status !== 0)
    throw new CibError('ENXIO', `${device} is not a watchdog device: load a driver first (softdog as a last resort)`);
}

/** By its device, or by the name of its driver, which is loaded then. */
const watchdogDevice = (name: string | undefined): string => (name?.startsWith('/') ? name : WATCHDOG);

/** `SBD_WATCHDOG_TIMEOUT` of a new cluster, in seconds. */
export const watchdogTime = ({ diskless }: SbdOptions, hasQdevice: boolean): number =>
  diskless && hasQdevice ? WITH_DEVICE : DEFAULTS.watchdog;

/** @throws CibError if others would take a node for reset while it still waits for the vote of a quorum device */
export async function checkSbdForQdevice({ runner, services }: Setup): Promise<void> {
  if (!(await isActive(services, undefined, 'sbd'))) return;
  const settings = await readSettings(runner, undefined);
  if (
    devicesOf(settings).length > 0 ||
    outlastsQdevice(watchdogSeconds(settingOf(settings, 'SBD_WATCHDOG_TIMEOUT')) ?? 0)
  )
    return;
  throw new CibError(
    'EINVAL',
    "diskless SBD needs a watchdog timeout above the qdevice sync timeout: first run 'crm sbd configure " +
      `watchdog-timeout=${WITH_DEVICE}'`,
  );
}

/** Prepare the devices and the settings; SBD starts with the cluster. */
export async function setUpSbd(setup: Setup, options: SbdOptions, hasQdevice: boolean): Promise<void> {
  const { runner, services, confirm, note } = setup;
  if (options.diskless && !hasQdevice)
    note('With diskless SBD, a node that loses quorum self-fences: use at least three nodes');
  for (const device of options.devices) {
    const used = (await runner.run(undefined, ['sbd', '-d', device, 'dump'])).status === 0;
    const question = used
      ? `${device} has already been initialized by SBD - overwrite?`
      : `All data on ${device} will be destroyed - continue?`;
    if (await confirm(question)) await initialise(runner, [device], DEFAULTS);
    else if (!used) throw new CibError('EPERM', `initialization of ${device} was declined`);
  }
  const settings = await readSettings(runner, undefined);
  const text = withSettings(settings.text, {
    SBD_DEVICE: options.devices.length > 0 ? options.devices.join(';') : undefined,
    SBD_PACEMAKER: 'yes',
    SBD_STARTMODE: 'always',
    SBD_DELAY_START: 'no',
    SBD_WATCHDOG_DEV: watchdogDevice(options.watchdog),
    SBD_WATCHDOG_TIMEOUT: String(watchdogTime(options, hasQdevice)),
  });
  await runner.write(undefined, settings.path, text);
  await services.enable(undefined, 'sbd');
}

/** Debian enables sbd when it is installed, and Pacemaker then fails to start unless sbd is configured. */
export async function disableSbd({ services, note }: Setup): Promise<void> {
  if ((await services.state(undefined, 'sbd')).enabled !== 'enabled') return;
  note('Disabling sbd, which this cluster does not use');
  await services.disable(undefined, 'sbd');
}

/** Let the cluster fence by it. Times have to be longer than those of the disks and watchdogs. */
export async function configureSbd({ context }: Setup, options: SbdOptions, hasQdevice: boolean): Promise<void> {
  const { devices } = options;
  const reset = selfFencingTime(watchdogTime(options, hasQdevice));
  const fencing = fencingTimeoutFor(devices.length > 0 ? 30 + DEFAULTS.msgwait : reset);
  const timeout = { 'stonith-enabled': 'true', 'stonith-timeout': `${fencing}s` };
  const parameters = { devices: devices.join(','), pcmk_delay_max: '30s' };
  await configure(
    await context.cib(),
    devices.length > 0
      ? [primitive('stonith-sbd', 'stonith:fence_sbd', { parameters }), clusterOptions(timeout)]
      : [clusterOptions({ ...timeout, 'stonith-watchdog-timeout': `${reset}s` })],
  );
}
