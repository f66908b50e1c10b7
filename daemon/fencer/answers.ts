import type { FencingActionName } from '../../lib/clients/fencer/fencer.js';
import type { ActionSettings, CapableDevice } from '../../lib/fencing/device.js';

/**
 * A reboot by a level with several devices is remapped to two phases: all run `off`, then all run `on`.
 * Otherwise the second power supply would keep the node up while the first is switched.
 */
export type Phase = 'requested' | 'off' | 'on';

/** A peer's capable devices, and which of them have been tried. */
export interface PeerDevices {
  readonly node: string;
  readonly devices: ReadonlyMap<string, CapableDevice>;
  /** Pairs of phase and device. */
  readonly used: Set<string>;
  /** Whether this peer has already been asked to fence. */
  isTried: boolean;
}

/** The current action, by which devices are chosen. */
export interface CurrentAction {
  readonly target: string;
  /** The action of this phase. */
  readonly action: FencingActionName;
  readonly phase: Phase;
  /** The client's action, before a reboot is remapped. */
  readonly requested: FencingActionName;
  /** Seconds per device, unless the device has its own timeout. */
  readonly timeout: number;
  /** Requested delay in seconds; -1 disables all delays. */
  readonly delay: number;
}

const settingsOf = (device: CapableDevice, current: CurrentAction): ActionSettings | undefined =>
  device.actions[current.phase === 'requested' ? current.requested : current.phase];

/** A device that a node may still use in this phase. */
export function usableDevice(
  answer: PeerDevices,
  id: string,
  current: CurrentAction,
  supportsOn = current.action === 'on',
): CapableDevice | undefined {
  const device = answer.devices.get(id);
  if (!device || (supportsOn && !device.supportsOn)) return undefined;
  if (answer.used.has(`${current.phase} ${id}`) || settingsOf(device, current)?.disallowed) return undefined;
  return device;
}

export const markUsed = (answer: PeerDevices, id: string, { phase }: CurrentAction): void =>
  void answer.used.add(`${phase} ${id}`);

export const markUnused = (answer: PeerDevices, id: string, { phase }: CurrentAction): void =>
  void answer.used.delete(`${phase} ${id}`);

/** Devices that a node has not used yet. */
export const countUsable = (answer: PeerDevices, current: CurrentAction, verifiedOnly: boolean): number =>
  [...answer.devices.values()].filter(
    ({ id, isVerified, supportsOn }) =>
      !answer.used.has(`${current.phase} ${id}`) &&
      (isVerified || !verifiedOnly) &&
      (supportsOn || current.action !== 'on'),
  ).length;

export const isTarget = ({ node }: PeerDevices, { target }: CurrentAction): boolean =>
  node.toLowerCase() === target.toLowerCase();

/**
 * A device's timeout on a peer, in seconds.
 * @param withDelay includes the device's longest delay
 */
export function deviceTimeout(
  answer: PeerDevices | undefined,
  id: string,
  current: CurrentAction,
  withDelay: boolean,
): number {
  const device = answer?.devices.get(id);
  const settings = device && settingsOf(device, current);
  const timeout = settings?.timeout ?? current.timeout;
  if (!settings || !withDelay || current.delay < 0) return timeout;
  return timeout + (settings.max > 0 ? settings.max : settings.base);
}

/** The timeout of a peer that tries all its devices in turn, in seconds. */
export function nodeTimeout(answer: PeerDevices, current: CurrentAction): number {
  const sum = [...answer.devices.keys()]
    .filter((id) => usableDevice(answer, id, current, false))
    .reduce((total, id) => total + deviceTimeout(answer, id, current, true), 0);
  return sum || current.timeout;
}

/**
 * The summed timeouts of these devices, in seconds.
 * @param missing the timeout of one that no peer has
 */
export function devicesTimeout(
  answers: readonly PeerDevices[],
  devices: readonly string[],
  current: CurrentAction,
  missing: (device: string) => number,
): number {
  return devices.reduce((total, id) => {
    const answer = answers.find((one) => usableDevice(one, id, current));
    return total + (answer ? deviceTimeout(answer, id, current, true) : missing(id));
  }, 0);
}
