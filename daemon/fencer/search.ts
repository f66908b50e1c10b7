import { matchedTargets } from '../../cib/cluster/host-list.js';
import { WATCHDOG_AGENT } from '../../cib/options/watchdog.js';
import {
  confusesTarget,
  type Device,
  hostCheck,
  includesName,
  lacksHostArgument,
  listsStatically,
  mayHitAnother,
  supports,
} from '../../lib/fencing/device.js';
import { isEligible, type LocalDevices, type LocalOutput } from './local.js';

/** How long the output of a device's `list` is cached. */
const TARGET_LIST_LIFETIME_MS = 60_000;
/** Exit statuses of `status` for a known target: powered on, or off. */
const KNOWN_TARGET: ReadonlySet<number> = new Set([0, 2]);
const NOT_ITS_TARGET = 'It switches only one machine, and that is not known to be the target';

export interface DeviceQuery {
  readonly target: string;
  readonly action: string;
  /** Timeout of a device's `list` or `status`, in seconds. */
  readonly timeout: number;
  /** An operation asks, and not a client. */
  readonly isForFencing?: boolean;
}

/** Ids of devices, in the order in which they were registered. */
export interface SearchState {
  readonly capable: readonly string[];
  /** Those whose metadata, `list` or `status` is still awaited. */
  readonly undecided: readonly string[];
}

/** Whether a device can fence a target, or the agent action that decides it. */
type Eligibility =
  | { readonly kind: 'known'; readonly can: boolean; readonly why: string }
  | { readonly kind: 'query'; readonly action: 'list' | 'status'; readonly target?: string };

/**
 * Find the local devices that can fence a target. That may take a `list` or `status`, so the result is asynchronous.
 * @param onProgress called whenever a device is decided, and at least once; finally with no undecided device
 */
export function findDevices(
  local: LocalDevices,
  node: string,
  query: DeviceQuery,
  log: LocalOutput['log'],
  now: number,
  onProgress: (state: SearchState) => void,
): void {
  const { target, action, timeout, isForFencing } = query;
  const devices = [...local.devices.values()];
  const capable = new Set<string>();
  const undecided = new Set(local.devices.keys());
  const report = () =>
    onProgress({ capable: [...local.devices.keys()].filter((id) => capable.has(id)), undecided: [...undecided] });
  const record = (id: string, can: boolean, why: string) => {
    log('info', `${id} is${can ? '' : ' not'} eligible to fence (${action}) ${target}: ${why}`);
    if (can) capable.add(id);
    undecided.delete(id);
    report();
  };
  if (devices.length === 0) report();
  const check = (device: Device, now: number): void => {
    if (confusesTarget(device, target, local.nodes)) {
      record(device.id, false, 'pcmk_host_map gives the port of that name to another node');
      return;
    }
    const decide = (can: boolean, why: string): void => {
      const hitsAnother = can && mayHitAnother(device, target, local.site(), device.listed?.targets ?? []);
      record(device.id, can && !hitsAnother, hitsAnother ? NOT_ITS_TARGET : why);
    };
    if (mayHitAnother(device, target, local.site())) {
      record(device.id, false, NOT_ITS_TARGET);
      return;
    }
    const eligibility = checkEligibility(device, node, query, now);
    if (eligibility.kind === 'known') {
      decide(eligibility.can, eligibility.why);
      return;
    }
    const request = {
      action: eligibility.action,
      target: eligibility.target,
      timeout,
      isForFencing,
      delay: 0,
      client: 'pacemaker-fenced',
    };
    const onResult = (exit: number, output: string) =>
      decide(
        eligibility.action === 'status' ? KNOWN_TARGET.has(exit) : cacheTargetList(device, query, exit, output, now),
        hostCheck(device),
      );
    local.start(
      request,
      [device.id],
      ({ status, exitStatus, output }) => onResult(status === 'done' ? exitStatus : -1, output),
      now,
    );
  };
  for (const device of devices) {
    const { id, agent } = device;
    const isExcluded = hostCheck(device) === 'static-list' && !listsStatically(device, target);
    const checkAgain = (later: number) => {
      const current = local.devices.get(id);
      if (current) check(current, later);
      else record(id, false, 'Device was removed');
    };
    if (!isExcluded && (local.agents.isAwaited(agent) || lacksHostArgument(device, target)))
      local.agents.read(agent, checkAgain);
    else check(device, now);
  }
}

const isListedTarget = (device: Device, target: string): boolean =>
  includesName(device.listed?.targets ?? [], device.aliases.get(target.toLowerCase()) ?? target);

function checkEligibility(device: Device, node: string, { target, action }: DeviceQuery, now: number): Eligibility {
  const known = (can: boolean, why: string): Eligibility => ({ kind: 'known', can, why });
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
      return { kind: 'query', action: 'status', target };
    case 'dynamic-list':
      if (device.listed && now < device.listed.at + TARGET_LIST_LIFETIME_MS)
        return known(isListedTarget(device, target), check);
      return { kind: 'query', action: 'list' };
    default:
      return known(false, `Invalid pcmk_host_check: ${check}`);
  }
}

/**
 * Cache the output of `list`.
 * @returns whether it can fence the target
 */
function cacheTargetList(device: Device, { target }: DeviceQuery, exit: number, output: string, now: number): boolean {
  if (exit === 0) device.listed = { targets: matchedTargets(output), at: now };
  // A device that cannot list its targets may still support `status`.
  else if (!device.listed && device.parameters['pcmk_host_check'] === undefined) device.hasListFailed = true;
  return isListedTarget(device, target);
}
