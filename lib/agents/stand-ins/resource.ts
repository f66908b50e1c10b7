/** The stand-in for every resource agent, unit and container runtime. It runs in its caller's process. */
import { setTimeout as sleep } from 'node:timers/promises';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { isTrue } from '../../../cib/options/boolean.js';
import type { AgentReference } from '../../clients/executor/executor.js';
import { switchPower } from '../../os/processes/lab-power.js';
import { systemClock } from '../../os/time/clock.js';
import type { Execution } from '../execute.js';
import { publishAttributes } from './attributes.js';
import { type BegunOperation, type InstanceRole, matchesOperation } from './model.js';
import type { CopyStore } from './store.js';

export interface StandInRun {
  readonly store: CopyStore;
  readonly node: string;
  readonly agent: AgentReference;
  readonly resource: string;
  readonly action: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** Real work that the executor does unless the stand-in fails the action, such as connecting to a remote node. */
  readonly complete?: (() => Promise<Execution>) | undefined;
}

const HOLD_POLL_INTERVAL_MS = 50;
const MONITOR_EXITS: Readonly<Record<InstanceRole, number>> = { started: 0, failed: 1, stopped: 7, promoted: 8 };

function roleAfter(action: string, role: InstanceRole): InstanceRole {
  if (action === 'stop' || action === 'migrate_to') return 'stopped';
  if (action === 'start' || action === 'migrate_from') return role === 'promoted' ? role : 'started';
  if (action === 'promote') return 'promoted';
  return action === 'demote' && role === 'promoted' ? 'started' : role;
}

export async function runStandIn(given: StandInRun): Promise<Execution> {
  const { store, node, action, parameters } = given;
  const resource = isTrue(parameters['CRM_meta_globally_unique']) ? given.resource : withoutInstance(given.resource);
  const host = store.cluster.remotes.find(({ name }) => name === node)?.isBundle ? store.hostOf(node) : undefined;
  const run = { ...given, resource, host };
  const isRecurring = action === 'monitor' && Number(parameters['CRM_meta_interval']) > 0;
  if (!isRecurring) store.record({ kind: 'begin', node, host, resource, action }, systemClock.now());
  while (store.conditions.held.some((held) => matchesOperation(held, run))) await sleep(HOLD_POLL_INTERVAL_MS);
  const execution = await perform(run).catch(
    (error: Error): Execution => ({ status: 'error', exit: 1, reason: error.message }),
  );
  const { exit } = execution;
  if (!isRecurring || (exit !== MONITOR_EXITS.started && exit !== MONITOR_EXITS.promoted))
    store.record({ kind: 'end', node, resource, action, exit, role: store.roleOf(node, resource) }, systemClock.now());
  return execution;
}

async function perform(run: StandInRun & BegunOperation): Promise<Execution> {
  const { store, node, resource, action } = run;
  const fault = store.conditions.faults.find((each) => matchesOperation(each, run));
  if (fault) return { status: 'done', exit: fault.exit ?? 1, reason: 'Failure injected by the lab' };
  const role = store.roleOf(node, resource);
  const isQuery = action === 'monitor' || action === 'status';
  if ((isQuery && role !== 'started') || (['promote', 'migrate_to'].includes(action) && role === 'stopped'))
    return { status: 'done', exit: MONITOR_EXITS[role] };
  const execution: Execution = (await run.complete?.()) ?? { status: 'done', exit: 0 };
  if (isQuery || execution.status !== 'done' || execution.exit !== 0) return execution;
  const next = roleAfter(action, role);
  const guest = store.cluster.remotes.find(({ container }) => container === resource)?.name;
  if (guest !== undefined && action === 'start') await switchPower(store.lab, 'on', guest);
  if (next !== role) store.setRole(node, resource, next);
  // After a live migration, the stop on the source leaves the guest running.
  if (guest !== undefined && action === 'stop' && store.isPowered(guest) && store.hostOf(guest) === undefined)
    await switchPower(store.lab, 'off', guest);
  await publishAttributes(run);
  return execution;
}
