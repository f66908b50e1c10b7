import { CibError } from '../../../cib/result/error.js';
import type { SbdChange } from '../../../tools/setup/sbd/change.js';
import { checkDevices, dump, timeoutsIn } from '../../../tools/setup/sbd/disk.js';
import { choice, many, sequence, word } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { applyChange, hostOf, needsRunning, type SbdState, sbdState, withForce } from './state.js';

export const DEVICE = command({
  name: 'device',
  summary: 'Add or remove a shared disk',
  help: 'Adding a device initializes it and destroys its contents, unless it already has SBD metadata and you decline. The last device cannot be removed.',
  examples: ['device add /dev/disk/by-id/c', 'device remove /dev/disk/by-id/a'],
  grammar: withForce(sequence({ action: choice('add', 'remove'), devices: many(word(FILE), 1) })),
  async run(given, session): Promise<CommandResult<never>> {
    const state = await sbdState(session);
    const { action, devices } = given.input;
    return applyChange(state, given, {
      command: JSON.stringify(given.input),
      plan: () => plan(state, action === 'add', devices),
    });
  },
});

async function plan(state: SbdState, adds: boolean, devices: readonly string[]): Promise<SbdChange> {
  await needsRunning(state, 'pacemaker');
  if (state.devices.length === 0) {
    throw new CibError('EINVAL', 'Only works for disk-based SBD', {}, [
      'Please use `cluster init sbd -s <dev1> [-s <dev2> [-s <dev3>]]` to configure the disk-based SBD first',
    ]);
  }
  const named = devices.flatMap((text) => text.split(';')).filter(Boolean);
  const disks = adds ? await disksToInitialize(state, named) : undefined;
  const left = (adds ? [...state.devices, ...named] : removed(state, named)).join(';');
  return { disks, settings: { SBD_DEVICE: left }, summary: `Configured sbd devices: ${left}` };
}

async function disksToInitialize(state: SbdState, devices: readonly string[]): Promise<SbdChange['disks']> {
  const { runner, session } = state;
  const all = [...state.devices, ...devices];
  await checkDevices(
    runner,
    all,
    state.nodes.map((node) => hostOf(state, node)),
  );
  const first = state.devices[0] as string;
  const timeouts = timeoutsIn(await dump(runner, first), first);
  const chosen: string[] = [];
  for (const device of devices) {
    const used = (await runner.run(undefined, ['sbd', '-d', device, 'dump'])).status === 0;
    const question = `${device} has already been initialized by SBD - overwrite?`;
    if (!used || (await session.ask(question))) chosen.push(device);
  }
  return { devices: chosen, timeouts };
}

function removed({ devices }: SbdState, gone: readonly string[]): string[] {
  const unknown = gone.find((device) => !devices.includes(device));
  if (unknown !== undefined) throw new CibError('ENXIO', `Device ${unknown} is not in config`);
  const left = devices.filter((device) => !gone.includes(device));
  if (left.length === 0) throw new CibError('EINVAL', 'Not allowed to remove all devices');
  return left;
}
