import type { FencingActionName } from '../../lib/clients/fencer/fencer.js';
import type { ActionTerms, CapableDevice } from '../../lib/fencing/device.js';

/**
 * A reboot by several devices that must all be used is done in two more phases: off by all, then on
 * by all. Otherwise the second power supply would keep the node up while the first is switched.
 */
export type Phase = 'requested' | 'off' | 'on';

/** A peer's capable devices, and which of them have been tried. */
export interface Answer {
  readonly node: string;
  readonly devices: ReadonlyMap<string, CapableDevice>;
  /** Pairs of phase and device. */
  readonly used: Set<string>;
  /** It was ordered to use any of its devices. */
  isTried: boolean;
}

/** The current action, by which devices are chosen. */
export interface Need {
  readonly target: string;
  /** In this phase. */
  readonly action: FencingActionName;
  readonly phase: Phase;
  /** The client's action, before a reboot is remapped. */
  readonly requested: FencingActionName;
  /** Seconds per device, unless the device has its own timeout. */
  readonly timeout: number;
  /** Requested delay in seconds; -1 disables all delays. */
  readonly delay: number;
}

const termsOf = (device: CapableDevice, need: Need): ActionTerms | undefined =>
  device.actions[need.phase === 'requested' ? need.requested : need.phase];

/** A device that a node may still use in this phase. */
export function usable(
  answer: Answer,
  id: string,
  need: Need,
  supportsOn = need.action === 'on',
): CapableDevice | undefined {
  const device = answer.devices.get(id);
  if (!device || (supportsOn && !device.supportsOn)) return undefined;
  if (answer.used.has(`${need.phase} ${id}`) || termsOf(device, need)?.disallowed) return undefined;
  return device;
}

export const use = (answer: Answer, id: string, { phase }: Need): void => void answer.used.add(`${phase} ${id}`);

export const release = (answer: Answer, id: string, { phase }: Need): void => void answer.used.delete(`${phase} ${id}`);

/** Devices that a node has not used yet. */
export const countUsable = (answer: Answer, need: Need, verifiedOnly: boolean): number =>
  [...answer.devices.values()].filter(
    ({ id, isVerified, supportsOn }) =>
      !answer.used.has(`${need.phase} ${id}`) && (isVerified || !verifiedOnly) && (supportsOn || need.action !== 'on'),
  ).length;

export const isTarget = ({ node }: Answer, { target }: Need): boolean => node.toLowerCase() === target.toLowerCase();

/** A device's timeout on a peer, in seconds. @param withDelay includes the device's longest delay */
export function deviceTimeout(answer: Answer | undefined, id: string, need: Need, withDelay: boolean): number {
  const device = answer?.devices.get(id);
  const terms = device && termsOf(device, need);
  const timeout = terms?.timeout ?? need.timeout;
  if (!terms || !withDelay || need.delay < 0) return timeout;
  return timeout + (terms.max > 0 ? terms.max : terms.base);
}

/** The timeout of a peer that tries all its devices in turn, in seconds. */
export function nodeTimeout(answer: Answer, need: Need): number {
  const sum = [...answer.devices.keys()]
    .filter((id) => usable(answer, id, need, false))
    .reduce((total, id) => total + deviceTimeout(answer, id, need, true), 0);
  return sum || need.timeout;
}

/** The summed timeouts of these devices, in seconds. @param missing the timeout of one that no peer has */
export function devicesTimeout(
  answers: readonly Answer[],
  devices: readonly string[],
  need: Need,
  missing: (device: string) => number,
): number {
  return devices.reduce((total, id) => {
    const answer = answers.find((one) => usable(one, id, need));
    return total + (answer ? deviceTimeout(answer, id, need, true) : missing(id));
  }, 0);
}
