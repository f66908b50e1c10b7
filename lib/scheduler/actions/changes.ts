import { comparedTask, DIGEST_TASKS } from '../../../cib/cluster/history/kept-digests.js';
import { intervalOf } from '../../../cib/cluster/history/operation.js';
import { activeSpan, byAge } from '../../../cib/cluster/history/order.js';
import { note, remark } from '../../../cib/cluster/log.js';
import { OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isAnonymousClone, isPrimitive, topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { findConfig } from '../../../cib/cluster/operations/config.js';
import { compareDigests, needsHostName } from '../../../cib/cluster/operations/digest.js';
import { formatInterval } from '../../../cib/time/interval.js';
import type { Element } from '../../../cib/xml/element.js';
import { isUp } from '../assignment/nodes.js';
import { addOrdering } from '../orderings/order.js';
import { reschedule, scheduleCancel } from './cancel.js';
import { cleanUp, clearFailures, hasFailed } from './clear.js';
import { resourceAction, stopAction } from './create.js';
import { unfenceAgain } from './unfence.js';

/** Compares history with configuration, and schedules restarts, reloads, cancellations and clean-ups. */
export function handleChanges(cluster: Cluster): void {
  const primitives = primitivesByHistory(cluster);
  for (const node of cluster.nodes) {
    // Nodes in maintenance mode still need their recurring operations cancelled.
    if (!node.maintenance && !isUp(node)) continue;
    for (const [id, entry] of cluster.history.get(node.name) ?? []) {
      if (entry.children.length === 0) continue;
      const named = primitives.get(id) ?? [];
      for (const resource of named) {
        // An orphaned replica shares its history ID with the other replicas. Pacemaker deletes their history too.
        const belongsToOther = resource.removed && named.length > 1 && !resource.probed.has(node);
        if (!belongsToOther || !cluster.safeguards) handleHistory(resource, node, entry);
      }
    }
  }
}

/** Primitives by history ID, in reverse configuration order. */
function primitivesByHistory({ resources }: Cluster): ReadonlyMap<string, readonly Resource[]> {
  const found = new Map<string, Resource[]>();
  const add = (name: string, primitive: Resource): void => {
    const named = found.get(name);
    if (named) named.push(primitive);
    else found.set(name, [primitive]);
  };
  const visit = (resource: Resource): void => {
    for (const child of resource.children) visit(child);
    if (!isPrimitive(resource)) return;
    const { id, historyId } = resource;
    add(id, resource);
    if (historyId !== undefined && historyId !== id) add(historyId, resource);
  };
  for (const resource of resources) visit(resource);
  for (const named of found.values()) named.reverse();
  return found;
}

function handleHistory(resource: Resource, node: Node, entry: Element): void {
  if (resource.removed) {
    if (!isAnonymousClone(topResource(resource))) cleanUp(resource, node);
    return;
  }
  const isActive = resource.activeNodes.includes(node);
  if (agentChanged(resource, node, entry, isActive)) cleanUp(resource, node);
  if (!isActive) return;
  const operations = byAge(entry.elements('lrm_rsc_op'), resource.cluster);
  const { start, stop } = activeSpan(operations);
  if (start < stop) return;
  for (const operation of operations.slice(Math.max(0, start))) handleOperation(resource, node, operation);
}

function agentChanged(resource: Resource, node: Node, entry: Element, isActive: boolean): boolean {
  let changed = false;
  for (const part of ['type', 'class', 'provider']) {
    const is = resource.xml.get(part);
    const was = entry.get(part);
    if (is === was) continue;
    changed = true;
    unfenceAgain(resource, node, 'Device definition changed');
    if (!isActive) continue;
    const text = `Forcing restart of ${resource.id} on ${node.name} because ${part} changed from '${was ?? ''}' to '${is ?? ''}'`;
    note(resource.cluster, 'notice', 'pcmk__rsc_agent_changed', text);
  }
  if (changed && isActive) {
    stopAction(resource, node, false);
    resource.startPending = true;
  }
  return changed;
}

function handleOperation(resource: Resource, node: Node, entry: Element): void {
  const recorded = entry.get('operation') ?? '';
  const task = resource.cluster.safeguards ? comparedTask(resource, node, entry) : recorded;
  // A demotion is compared as the operation whose digests it has kept.
  const operation = task === recorded ? entry : entry.cloneShallow().set('operation', task);
  const intervalMs = intervalOf(operation);
  if (intervalMs > 0 && (resource.maintenance || node.maintenance)) {
    scheduleCancel(resource, operation.get('call-id'), task, intervalMs, node, 'maintenance mode');
    return;
  }
  if (intervalMs === 0 && !DIGEST_TASKS.test(task)) return;
  // Deferred, because its container is not assigned yet.
  if (needsHostName(resource)) resource.cluster.parameterChecks.push({ resource, node, operation, isActive: true });
  else checkActive(resource, node, operation);
}

/** Clears the resource's failures if the operation's definition has changed. */
export function checkActive(resource: Resource, node: Node, operation: Element): void {
  if (handleConfig(resource, node, operation) && hasFailed(resource, node)) {
    clearFailures(resource, node, 'action definition changed');
  }
}

/** Schedules the response to a changed definition or parameter. Returns whether anything changed. */
function handleConfig(resource: Resource, node: Node, operation: Element): boolean {
  const { cluster } = resource;
  const task = operation.get('operation') ?? '';
  const intervalMs = intervalOf(operation);
  if (intervalMs > 0 && !findConfig(resource, task, intervalMs, false)) {
    if (cluster.options.cancelRemovedActions) {
      scheduleCancel(resource, operation.get('call-id'), task, intervalMs, node, 'removed');
    }
    return true;
  }
  const restarted = intervalMs === 0 && /^(?:monitor|migrate_from|promote)$/.test(task) ? 'start' : task;
  const digest = compareDigests(resource, node, operation);
  // The executor reports only changed results, so restart a monitor whose failure expired without recovery. Pacemaker
  // intends the same, but skips the restart if it has already calculated the digest for the monitor's earlier success.
  const comparison = cluster.safeguards && cluster.expiredOperations.has(operation) ? 'restart' : digest.comparison;
  if (cluster.run.sanitized && comparison !== 'match' && digest.secure !== undefined) {
    if (digest.secure === operation.get('op-secure-digest')) {
      const text = `Only 'private' parameters to ${formatInterval(intervalMs)}-interval ${restarted} for ${resource.id} on ${node.name} changed: ${operation.get('transition-magic')}`;
      note(cluster, 'info', 'pcmk__check_action_config', text);
      remark(cluster, text);
      return false;
    }
  }
  if (comparison === 'match') return false;
  if (comparison === 'restart') forceRestart(resource, restarted, intervalMs, node);
  else if (intervalMs > 0) reschedule(resource, restarted, intervalMs, node);
  else if (operation.has('op-restart-digest')) {
    unfenceAgain(resource, node, 'Device parameters changed (reload)');
    reload(resource, node);
  } else forceRestart(resource, restarted, intervalMs, node);
  return true;
}

function forceRestart(resource: Resource, task: string, intervalMs: number, node: Node): void {
  resourceAction(resource, task, undefined, false, { intervalMs }).reason = 'resource definition change';
  if (task === 'start' && resource.cluster.safeguards) resource.parameterChange = 'restart';
  unfenceAgain(resource, node, 'Device parameters changed');
}

/** Schedules a reload, which a stop or demotion cancels. */
function reload(resource: Resource, node: Node): void {
  if (!resource.managed || resource.failed) return;
  if (resource.startPending) {
    stopAction(resource, node, false);
    return;
  }
  resource.reload = true;
  if (resource.cluster.safeguards) resource.parameterChange ??= 'reload';
  const action = resourceAction(resource, 'reload-agent', node, false);
  action.reason ??= 'resource definition change';
  const flags = OrderingFlag.ordered | OrderingFlag.thenCancelsFirst;
  addOrdering(resource.cluster, action, { resource, task: 'stop' }, flags);
  addOrdering(resource.cluster, action, { resource, task: 'demote' }, flags);
}
