import { lacksSecretOn } from '../../../cib/cluster/history/missing-secret.js';
import { configError, note } from '../../../cib/cluster/log.js';
import { type Action, ActionFlag, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../../cib/cluster/model/role.js';
import { configuredOperations, findConfig, type OperationConfig } from '../../../cib/cluster/operations/config.js';
import { CANNOT_RECUR, taskKey } from '../../../cib/cluster/operations/key.js';
import { configuredRole } from '../../../cib/cluster/target-role.js';
import { formatInterval } from '../../../cib/time/interval.js';
import { kindOf } from '../kinds/kind.js';
import { addOrdering, orderActions } from '../orderings/order.js';
import { cancelAction } from './cancel.js';
import { resourceAction, startAction } from './create.js';
import { findActions, findActionsOn } from './find.js';

/** Exit statuses that recurring monitors and probes expect. */
export const EXPECT_STOPPED = '7';
export const EXPECT_PROMOTED = '8';

interface Recurring {
  readonly id: string;
  readonly name: string;
  readonly intervalMs: number;
  /** `Role.unknown` matches every role except Promoted. */
  readonly role: Role;
}

/** Creates a resource's recurring operations, including monitors for the Stopped role. */
export function createRecurring(resource: Resource): void {
  const { assigned, blocked, maintenance, nextRole, managed } = resource;
  if (blocked || maintenance) return;
  const staysActive = assigned && !assigned.maintenance && (nextRole !== Role.stopped || !managed);
  const start = staysActive ? startAction(resource, assigned, true) : undefined;
  for (const config of configuredOperations(resource)) {
    const recurring = readRecurring(resource, config);
    if (!recurring) continue;
    if (start) monitorActive(resource, start, assigned, recurring);
    if (recurring.role === Role.stopped) monitorInactive(resource, assigned, recurring);
  }
}

/** Report the errors in a resource's recurring operations without scheduling them. */
export function checkRecurring(resource: Resource): void {
  for (const config of configuredOperations(resource)) readRecurring(resource, config);
}

function readRecurring(resource: Resource, config: OperationConfig): Recurring | undefined {
  const { intervalMs, name = '' } = config;
  const { id } = config.xml;
  if (intervalMs === 0) return undefined;
  const ignore = (source: string, text: string): undefined => {
    configError(resource.cluster, source, text, { code: 'operation-ignored', id, word: name, option: 'op' });
    return undefined;
  };
  const source = 'is_recurring_history';
  if (!id) return ignore(source, 'Ignoring resource history entry without ID');
  if (CANNOT_RECUR.test(name)) return ignore(source, `Ignoring ${id} because ${name} action cannot be recurring`);
  const duplicate = duplicateOf(config, configuredOperations(resource));
  if (duplicate) {
    const [first, second] = duplicate;
    const text = `Operation ${second} is duplicate of ${first} (do not use same name and interval combination more than once per resource)`;
    return ignore('is_op_dup', text);
  }
  const role = configuredRole(resource.cluster, config.role, id);
  if (config.role !== undefined && role === Role.unknown) {
    return ignore(source, `Ignoring ${id} role because ${config.role} is not a valid role`);
  }
  if (!findConfig(resource, name, intervalMs, false)) return undefined;
  return { id, name, intervalMs, role };
}

/** The IDs of the first two operations with this name and interval, if there is a duplicate. */
function duplicateOf(
  { name, intervalMs }: OperationConfig,
  configs: readonly OperationConfig[],
): readonly [string, string] | undefined {
  let first: string | undefined;
  for (const other of configs) {
    if (other.intervalMs !== intervalMs || other.name !== name) continue;
    const { id } = other.xml;
    if (first !== undefined && id !== undefined) return [first, id];
    first ??= id;
  }
  return undefined;
}

/** Whether a recurring operation is active and needs no rescheduling. */
function staysActive(
  resource: Resource,
  node: Node | undefined,
  { name, intervalMs }: Recurring,
  start: Action,
): boolean {
  if (!node || (kindOf(resource).flagsOf(start, undefined) & ActionFlag.optional) === 0) return false;
  let isActive = false;
  for (const action of findActions(resource, taskKey(name, intervalMs))) {
    if (action.node !== node) continue;
    if (action.reschedule) return false;
    isActive = true;
  }
  return isActive;
}

function monitorActive(resource: Resource, start: Action, node: Node | undefined, recurring: Recurring): void {
  const { id, name, intervalMs, role } = recurring;
  const { cluster, nextRole } = resource;
  if (role === Role.stopped) return;
  const optional = staysActive(resource, node, recurring, start);
  const fits = role === Role.unknown ? nextRole !== Role.promoted : nextRole === role;
  if (!fits) {
    if (!optional) return;
    cancelForRole(resource, recurring, node);
    const key = `${resource.id}_${name}_${intervalMs}`;
    const roleText = roleName(role === Role.unknown ? Role.unpromoted : role);
    const text = `Cancelling recurring action ${key} because ${id} configured for ${roleText} role (not ${roleName(nextRole)})`;
    note(cluster, 'info', 'recurring_op_for_active', text);
    return;
  }
  const monitor = resourceAction(resource, name, node, optional, { intervalMs });
  if (!start.runnable || !node?.online || node.unclean) monitor.runnable = false;
  else if (!monitor.optional) {
    const text = `Start ${formatInterval(intervalMs)}-interval ${monitor.task} for ${resource.id} on ${node.name}`;
    note(cluster, 'info', 'recurring_op_for_active', text);
  }
  if (nextRole === Role.promoted) monitor.setMeta('op_target_rc', EXPECT_PROMOTED);
  if (!node || resource.managed) orderMonitor(resource, monitor);
}

function orderMonitor(resource: Resource, monitor: Action): void {
  const { cluster, nextRole, role } = resource;
  const mandatory = OrderingFlag.firstImpliesThen | OrderingFlag.unrunnableFirstBlocks;
  addOrdering(cluster, { resource, task: 'start' }, monitor, mandatory);
  addOrdering(cluster, { resource, task: 'reload-agent' }, monitor, mandatory);
  const task = nextRole === Role.promoted ? 'promote' : role === Role.promoted ? 'demote' : undefined;
  if (!task) return;
  // A demotion in place, as by `on-fail=demote`, cancels the monitor. Pacemaker starts it again only in a later transition.
  const isRenewed = role === nextRole && cluster.safeguards;
  const order = OrderingFlag.ordered | OrderingFlag.unrunnableFirstBlocks;
  addOrdering(cluster, { resource, task }, monitor, isRenewed ? mandatory : order);
}

/** Cancels the monitor of the current role before a role change. */
function cancelForRole(resource: Resource, { name, intervalMs }: Recurring, node: Node | undefined): void {
  const cancel = cancelAction(resource, name, intervalMs, node);
  const task = roleChangeTask(resource);
  if (task) addOrdering(resource.cluster, cancel, { resource, task }, OrderingFlag.unrunnableFirstBlocks);
}

function roleChangeTask({ role, nextRole }: Resource): string | undefined {
  if (role === Role.promoted) return 'demote';
  if (role !== Role.unpromoted && role !== Role.started) return undefined;
  if (nextRole === Role.promoted) return 'promote';
  return nextRole === Role.stopped ? 'stop' : undefined;
}

function monitorInactive(resource: Resource, node: Node | undefined, recurring: Recurring): void {
  const { id, name, intervalMs } = recurring;
  const { cluster } = resource;
  if (!resource.unique) {
    const text = `Ignoring ${id} (recurring monitors for Stopped role are not supported for anonymous clones)`;
    note(cluster, 'notice', 'recurring_op_for_inactive', text);
    return;
  }
  const key = taskKey(name, intervalMs);
  for (const otherNode of cluster.nodes) {
    if (otherNode === node) {
      cancelIfRunning(resource, node, recurring);
      continue;
    }
    // It would fail without running the agent, and the resource would then count as active there.
    if (lacksSecretOn(resource, otherNode)) continue;
    const optional = findActionsOn(resource, key, otherNode).length > 0;
    const monitor = resourceAction(resource, name, otherNode, optional, { intervalMs });
    monitor.setMeta('op_target_rc', EXPECT_STOPPED);
    if (resource.managed) {
      for (const probe of findActions(resource, 'monitor', otherNode)) {
        orderActions(probe, monitor, OrderingFlag.unrunnableFirstBlocks);
      }
    }
    orderAfterStops(resource, otherNode, monitor);
    if (!otherNode.online || otherNode.unclean) monitor.runnable = false;
    if (monitor.runnable && !monitor.optional) {
      const text = `Start recurring ${formatInterval(intervalMs)}-interval ${monitor.task} for Stopped ${resource.id} on ${otherNode.name}`;
      note(cluster, 'notice', 'recurring_op_for_inactive', text);
    }
  }
}

function orderAfterStops(resource: Resource, node: Node, monitor: Action): void {
  for (const stop of findActionsOn(resource, 'stop', node)) {
    if (!stop.optional && !monitor.optional && !resource.managed) monitor.optional = true;
    if (!stop.runnable) monitor.runnable = false;
    if (!resource.managed) continue;
    addOrdering(resource.cluster, stop, monitor, OrderingFlag.firstImpliesThen | OrderingFlag.unrunnableFirstBlocks);
  }
}

/** Cancels the Stopped-role monitor on the node where the resource will run. */
function cancelIfRunning(resource: Resource, node: Node, { name, intervalMs }: Recurring): void {
  if (findActionsOn(resource, taskKey(name, intervalMs), node).length === 0) return;
  const cancel = cancelAction(resource, name, intervalMs, node);
  const { nextRole, id, cluster } = resource;
  if (nextRole === Role.started || nextRole === Role.unpromoted) {
    addOrdering(cluster, cancel, { resource, task: 'start' }, OrderingFlag.unrunnableFirstBlocks);
  }
  const text = `Cancelling ${formatInterval(intervalMs)}-interval ${name} action for ${id} on ${node.name} because configured for Stopped role (not ${roleName(nextRole)})`;
  note(cluster, 'info', 'cancel_if_running', text);
}
