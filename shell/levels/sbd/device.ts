import { msgwaitFor } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { DEFAULTS, type SbdReport, setupIn } from '../../../lib/clients/sbd/node.js';
import { crashdumpSeconds, devicesOf } from '../../../lib/clients/sbd/sysconfig.js';
import { checkDiskList, usesDisk } from '../../../lib/hosts/sbd/disks.js';
import { fencingDisks } from '../../../lib/hosts/steps/cib.js';
import { disksToInitialize, keptHeaders } from '../../../lib/setup/bootstrap/sbd.js';
import type { SbdRecord } from '../../../lib/setup/sbd/change.js';
import { choice, many, sequence, word } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { actsUnlessDry } from '../shared-options.js';
import { applyChange, SBD_OPTIONS, sbdState } from './state.js';

export const DEVICE = command({
  name: 'device',
  summary: 'Add or remove a shared disk',
  help: 'Adding a device initializes it and destroys its contents, unless it already has SBD metadata and you decline. The last device cannot be removed. The fence device follows the change.',
  examples: ['device add /dev/disk/by-id/c', 'device remove /dev/disk/by-id/a'],
  effect: actsUnlessDry,
  grammar: optionsAnd(SBD_OPTIONS, sequence({ action: choice('add', 'remove'), devices: many(word(FILE), 1) })),
  async run(given, session): Promise<CommandResult<never>> {
    const named = given.input.devices.flatMap((text) => text.split(';')).filter(Boolean);
    return applyChange(await sbdState(session), given, {
      command: JSON.stringify(given.input),
      async plan(local, { hosts }) {
        if (devicesOf(local).length === 0)
          throw new CibError('EINVAL', 'Only works for disk-based SBD', {}, [
            'Please use `cluster init sbd -s <dev1> [-s <dev2> [-s <dev3>]]` to configure the disk-based SBD first',
          ]);
        const fenceDeviceDisks = async () =>
          fencingDisks(await hosts.readCib(session.host, local.running !== undefined));
        if (given.input.action === 'remove') return remove(local, await fenceDeviceDisks(), named);
        // Repeating the command after the cluster restart adds the new disks to the fence device.
        const current = named.every((device) => devicesOf(local).includes(device)) ? await fenceDeviceDisks() : [];
        if (current.length > 0 && named.some((device) => !current.includes(device)))
          return withDevices(devicesOf(local));
        return add(session, await hosts.readSbd(session.host, named), named);
      },
    });
  },
});

const withDevices = (devices: readonly string[]): SbdRecord => ({
  settings: { SBD_DEVICE: devices.join(';') },
  summary: `Configured sbd devices: ${devices.join(';')}`,
});

async function add(session: Session, local: SbdReport, named: readonly string[]): Promise<SbdRecord> {
  const all = [...devicesOf(local), ...named];
  checkDiskList(all);
  const { watchdog } = setupIn(local.text);
  const fallbackTimeouts = { ...DEFAULTS, watchdog, msgwait: msgwaitFor(watchdog) + crashdumpSeconds(local) };
  const timeouts = local.headers.find(({ path }) => usesDisk(local, path)) ?? fallbackTimeouts;
  const kept = await keptHeaders(local.headers, named, (question) => session.ask(question));
  return { ...withDevices(all), disks: disksToInitialize(named, kept, timeouts) };
}

/** Also accepts a disk that only the fence device still lists, so that repeating the command completes a removal. */
function remove(local: SbdReport, fenceDeviceDisks: readonly string[], named: readonly string[]): SbdRecord {
  const unknown = named.find((device) => ![...devicesOf(local), ...fenceDeviceDisks].includes(device));
  if (unknown !== undefined) throw new CibError('ENXIO', `Device ${unknown} is not in config`);
  const remaining = devicesOf(local).filter((device) => !named.includes(device));
  if (remaining.length === 0) throw new CibError('EINVAL', 'Not allowed to remove all devices');
  return withDevices(remaining);
}
