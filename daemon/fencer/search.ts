import { WATCHDOG_AGENT } from '../../cib/options/watchdog.js';
import { type Device, hostCheck, includesName, listsStatically, readTargets, supports } from './device.js';
import { isEligible, type LocalDevices, type LocalOutput } from './local.js';

/** Milliseconds that what a device has listed is believed. */
const LIST_AGE = 60_000;
/** Exit statuses of an agent's `status` that mean that it knows the target: it is on, or off. */
const KNOWN_TARGET: ReadonlySet<number> = new Set([0, 2]);

export interface Wanted {
  readonly target: string;
  readonly action: string;
  /** Seconds that a device may take to say whom it can fence. */
  readonly timeout: number;
}

/** Whether a device can fence a target, or what it has to be asked to find out. */
type Finding =
  | { readonly kind: 'known'; readonly can: boolean; readonly why: string }
  | { readonly kind: 'question'; readonly action: 'list' | 'status'; readonly target?: string };

/**
 * Find the local devices that can fence a target. Some have to be asked, so the answer may come later.
 * @param found ids of devices, in the order in which they were registered
 */
export function findDevices(
  local: LocalDevices,
  node: string,
  wanted: Wanted,
  log: LocalOutput['log'],
  now: number,
  found: (devices: readonly string[]) => void,
): void {
  const { target, action, timeout } = wanted;
  const devices = [...local.devices.values()];
  const able = new Set<string>();
  let missing = devices.length;
  const settle = (id: string, can: boolean, why: string) => {
    log('info', `${id} is${can ? '' : ' not'} eligible to fence (${action}) ${target}: ${why}`);
    if (can) able.add(id);
    if (--missing === 0) found([...local.devices.keys()].filter((one) => able.has(one)));
  };
  if (devices.length === 0) found([]);
  for (const device of devices) {
    const finding = judge(device, node, wanted, now);
    if (finding.kind === 'known') {
      settle(device.id, finding.can, finding.why);
      continue;
    }
    const question = { action: finding.action, target: finding.target, timeout, delay: 0, client: 'pacemaker-fenced' };
    const answered = (exit: number, output: string) =>
      settle(
        device.id,
        finding.action === 'status' ? KNOWN_TARGET.has(exit) : heed(device, wanted, exit, output, now),
        hostCheck(device),
      );
    local.start(
      question,
      [device.id],
      ({ status, exitStatus, output }) => answered(status === 'done' ? exitStatus : -1, output),
      now,
    );
  }
}

const lists = (device: Device, target: string): boolean =>
  includesName(device.listed?.targets ?? [], device.aliases.get(target.toLowerCase()) ?? target);

function judge(device: Device, node: string, { target, action }: Wanted, now: number): Finding {
  const known = (can: boolean, why: string): Finding => ({ kind: 'known', can, why });
  const isSelf = target.toLowerCase() === node.toLowerCase();
  if (device.agent === WATCHDOG_AGENT) return known(isSelf && device.inCib && action !== 'on', 'self-fencing');
  if (action === 'on' && !supports(device, 'on')) return known(false, "Agent does not support 'on'");
  const forms = action === 'reboot' ? ['reboot', 'off', 'on'] : [action];
  if (!forms.some((form) => isEligible(device, form, isSelf))) {
    return known(false, 'This node is not allowed to execute action');
  }
  const check = hostCheck(device);
  switch (check) {
    case 'none':
      return known(true, check);
    case 'static-list':
      return known(listsStatically(device, target), check);
    case 'status':
      return { kind: 'question', action: 'status', target };
    case 'dynamic-list':
      if (device.listed && now < device.listed.at + LIST_AGE) return known(lists(device, target), check);
      return { kind: 'question', action: 'list' };
    default:
      return known(false, `Invalid pcmk_host_check: ${check}`);
  }
}

/** What a device has answered to `list`. @returns whether it can fence the target */
function heed(device: Device, { target }: Wanted, exit: number, output: string, now: number): boolean {
  if (exit === 0) device.listed = { targets: readTargets(output), at: now };
  // A device that cannot list may still know the one that is meant.
  else if (!device.listed && device.parameters['pcmk_host_check'] === undefined) device.asksStatus = true;
  return lists(device, target);
}
