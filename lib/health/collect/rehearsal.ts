/** Tests the local fence devices against every other node, using only `monitor`, `list` and `status`. */
import { WATCHDOG_ID } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import type { DeviceResult, Fencer, FencingDevice } from '../../clients/fencer/fencer.js';
import {
  type AgentTraits,
  type Device,
  hostCheck,
  makeDevice,
  reportsOff,
  succeeded,
  supports,
} from '../../fencing/device.js';
import { isolates, QUERY_ACTIONS } from '../../fencing/effects.js';
import type { DeviceRehearsal, TargetRehearsal } from '../../protection/protection.js';

const QUERY_TIMEOUT_MS = 20_000;
/** Parameters that override the action of a query. Old agents accept `option` as an alias of `action`. */
const OVERRIDES = ['pcmk_monitor_action', 'pcmk_list_action', 'pcmk_status_action', 'option'];

/** The parameter, if any, by which a query to this device could fence a node. */
export function unsafeParameter({ parameters }: FencingDevice): string | undefined {
  if (/^(action|option)$/.test(parameters['pcmk_host_argument'] ?? '')) return 'pcmk_host_argument';
  return OVERRIDES.find((name) => !QUERY_ACTIONS.has(parameters[name] ?? 'monitor'));
}

export interface Rehearsal {
  readonly fencer: Pick<Fencer, 'devices' | 'history' | 'run'>;
  /** The configured devices that this node may use. */
  readonly devices: readonly FencingDevice[];
  readonly targets: readonly string[];
  describe(agent: string): Promise<AgentTraits>;
  now(): number;
}

/** @throws CibError if a rehearsal would not be safe now, or the fencer refuses */
export async function rehearse(rehearsal: Rehearsal): Promise<DeviceRehearsal[]> {
  const { fencer, targets } = rehearsal;
  const devices = rehearsal.devices.filter(({ id }) => id !== WATCHDOG_ID);
  await ensureSafe(fencer, devices);
  const probes = await Promise.all(devices.map((device) => probe(rehearsal, device)));
  const responsive = probes.filter(({ result }) => result?.status !== 'timeout');
  for (const target of responsive.length > 0 ? targets : []) {
    await ensureSafe(fencer, devices);
    const capable = await fencer.devices(target);
    for (const each of responsive) {
      if (capable.includes(each.device.id)) each.answers.push(await statusOf(rehearsal, each, target));
    }
  }
  return probes.map(({ device, result, answers }) => ({
    device: device.id,
    ...(result && !succeeded(result) && { failure: reasonOf(result) }),
    targets: answers,
  }));
}

interface Probe {
  readonly device: Device;
  /** Undefined if only `status` can reach the device from this node. */
  readonly result: DeviceResult | undefined;
  readonly answers: TargetRehearsal[];
}

/** The fencer monitors a device only on the node that runs its resource. */
async function probe({ fencer, describe }: Rehearsal, configured: FencingDevice): Promise<Probe> {
  const device = makeDevice(configured, await describe(configured.agent));
  const monitor = await fencer.run(device.id, 'monitor', QUERY_TIMEOUT_MS);
  if (monitor.status !== 'noFenceDevice') return { device, result: monitor, answers: [] };
  const lists = hostCheck(device) === 'dynamic-list';
  return { device, result: lists ? await fencer.run(device.id, 'list', QUERY_TIMEOUT_MS) : undefined, answers: [] };
}

/** A search for a target queries all registered devices, so one unsafe device rules out the whole rehearsal. */
async function ensureSafe(fencer: Rehearsal['fencer'], devices: readonly FencingDevice[]): Promise<void> {
  const unsafe = devices.find(unsafeParameter);
  if (unsafe) throw new CibError('EINVAL', `a query to ${unsafe.id} could fence a node`);
  const known = [WATCHDOG_ID, ...devices.map(({ id }) => id)];
  const foreign = (await fencer.devices()).find((id) => !known.includes(id));
  if (foreign !== undefined) throw new CibError('EINVAL', `${foreign} is registered outside the CIB`);
  // A device runs one action at a time, so a query would delay real fencing.
  const pending = (await fencer.history()).find(({ state }) => state === 'pending');
  if (pending) throw new CibError('EBUSY', `fencing of ${pending.target} is in progress`);
}

async function statusOf({ fencer, now }: Rehearsal, probed: Probe, target: string): Promise<TargetRehearsal> {
  const { device } = probed;
  // Without metadata the agent is missing or broken, and `status` will say so.
  const lacksStatus = device.traits.actions.length > 0 && !supports(device, 'status');
  if (lacksStatus || !isolates(device)) {
    if (!probed.result) return { target, answer: 'untested', reason: '', ms: 0 };
    return { target, answer: succeeded(probed.result) ? 'listed' : 'failed', reason: probed.result.reason, ms: 0 };
  }
  const began = now();
  const result = await fencer.run(device.id, 'status', QUERY_TIMEOUT_MS, target);
  if (succeeded(result)) return { target, answer: 'on', reason: '', ms: now() - began };
  return { target, answer: reportsOff(result) ? 'off' : 'failed', reason: reasonOf(result), ms: 0 };
}

const reasonOf = ({ reason, exitStatus }: DeviceResult): string => reason || `exit status ${exitStatus}`;
