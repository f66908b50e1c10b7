/** The stand-in for every fence agent. Host lists, levels and `pcmk_delay_*` remain the fencer's job. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DeviceResult } from '../../clients/fencer/fencer.js';
import { isSameName } from '../../clients/membership/registry.js';
import { switchPower } from '../../os/processes/lab-power.js';
import { systemClock } from '../../os/time/clock.js';
import { matchesOperation } from './model.js';
import type { CopyStore } from './store.js';

export interface FenceStandInRun {
  readonly device: string;
  readonly agent: string;
  /** The action that the fencer requests. `parameters.action` is the action that the real agent would receive. */
  readonly action: string;
  readonly target?: string | undefined;
  readonly parameters: Readonly<Record<string, string>>;
}

/** `pcmk_reboot_action` and `pcmk_off_action` can name these, which succeed and leave the target running. */
const QUERY_ACTIONS = ['metadata', 'monitor', 'status', 'list', 'list-status', 'validate-all'];

const success = (output = ''): DeviceResult => ({ status: 'done', exitStatus: 0, reason: '', output });
const failure = (reason: string): DeviceResult => ({ status: 'done', exitStatus: 1, reason, output: '' });

const POWERED_OFF: DeviceResult = { ...success(), exitStatus: 2 };

const isPowerAction = (action: string | undefined): action is 'on' | 'off' | 'reboot' =>
  action === 'on' || action === 'off' || action === 'reboot';

/** @param node the node that runs the agent */
export async function runFenceStandIn(store: CopyStore, node: string, run: FenceStandInRun): Promise<DeviceResult> {
  const { device: resource, agent, parameters } = run;
  if (run.action === 'list') return success([...store.nodes, ...store.cluster.ports].join('\n'));
  const target = store.nodes.find((name) => isSameName(name, run.target ?? ''));
  if (run.action === 'status' && target !== undefined && !store.isPowered(target)) return POWERED_OFF;
  if (!isPowerAction(run.action)) return success();
  const action = isPowerAction(parameters['action']) ? parameters['action'] : run.action;
  if (target === undefined) return failure(`${run.target} is not a node of the lab`);
  const record = (exit: number): void => {
    if (action !== 'on') store.record({ kind: 'fence', node, resource, target, exit }, systemClock.now());
  };
  const { faults, staysOff } = store.conditions;
  const isBroken = faults.some((fault) =>
    ['fence', 'start'].some((each) => matchesOperation(fault, { resource, action: each, node })),
  );
  if (isBroken || agent === 'fence_kdump') {
    record(1);
    return failure(isBroken ? 'Failure injected by the lab' : `${target} is not writing a crash dump`);
  }
  if (agent.startsWith('fence_heuristics_') || QUERY_ACTIONS.includes(parameters['action'] ?? '')) return success();
  if (action === 'on' && (staysOff || store.isPowered(target))) return success();
  if (store.isPowered(target)) await sleep(1000 * (Number.parseInt(parameters['delay'] ?? '', 10) || 0));
  // Recorded first, because the target may be switching this node off too.
  record(0);
  if (staysOff && !store.isPowered(target)) return success();
  return switchPower(store.lab, staysOff ? 'off' : action, target).then(
    () => success(),
    (error: Error) => failure(error.message),
  );
}
