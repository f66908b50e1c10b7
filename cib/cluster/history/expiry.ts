import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { epoch, recheckBy } from '../context.js';
import { failures } from '../failcounts.js';
import { toSeconds } from '../interval.js';
import { note } from '../log.js';
import { findNode } from '../nodes.js';
import { compareDigests, needsHostName } from '../operations/digest.js';
import { awaitsRepeatedStop } from './in-use.js';
import { Execution, Exit, type HistoryOperation, intervalOf, isFailureEntry } from './operation.js';
import { callOf } from './order.js';

/** Probe results that report a state rather than a failure, and so never expire. */
const PROBE_RESULTS = new Set<number>([
  Exit.ok,
  Exit.notRunning,
  Exit.runningPromoted,
  Exit.degraded,
  Exit.degradedPromoted,
]);

/** Whether a failure has expired. Schedules its cleanup if so, or if the resource's parameters have changed. */
export function checkExpiry(operation: HistoryOperation): boolean {
  const { resource, node, xml, execution } = operation;
  // A failure caused by a missing agent must be cleaned up manually.
  if (execution === Execution.notInstalled) return false;
  const isLastFailure = isFailureEntry(xml);
  const timeout = toSeconds(resource.failureTimeoutMs);
  const changed = int(xml.get('last-rc-change'), undefined);
  let expired = false;
  let unexpiredFailures = 0;
  if (timeout > 0 && changed !== undefined) {
    expired =
      epoch(resource.cluster) >= changed + timeout &&
      !waitsForFencing(operation, isLastFailure) &&
      !awaitsRecovery(operation) &&
      !awaitsRepeatedStop(resource, node, xml.parent?.elements('lrm_rsc_op') ?? []);
    unexpiredFailures = failures(resource, node, { effective: true, operation: xml }).failCount;
    if (isLastFailure && unexpiredFailures === 0) recheckAtExpiry(operation, changed + timeout);
  }
  let reason: string | undefined;
  if (expired) {
    if (failures(resource, node, { operation: xml }).failCount > 0) {
      if (unexpiredFailures === 0) reason = 'it expired';
      else expired = false;
    } else if (isLastFailure && resource.remoteReconnectMs > 0) reason = 'reconnect interval is set';
  }
  if (!expired && isLastFailure && parametersChanged(operation)) reason = 'resource parameters have changed';
  if (reason !== undefined) clearFailures(operation, reason);
  return expired && !(operation.probe && PROBE_RESULTS.has(operation.exit));
}

/** A failure that happened while there was no DC has no fail count. Pacemaker leaves it to the periodic recheck. */
function recheckAtExpiry({ resource: { cluster }, probe, exit }: HistoryOperation, expiry: number): void {
  const isFailure = !probe || !PROBE_RESULTS.has(exit);
  if (isFailure && epoch(cluster) < expiry && cluster.safeguards) recheckBy(cluster, expiry);
}

/**
 * Two kinds of failure must not expire before their recovery. After a lost connection, the node would look online, and
 * every action there would fail. A failed migration has no fail count, so with a clock that is behind it would expire
 * at once, and be repeated for ever. Pacemaker lets both expire.
 */
function awaitsRecovery({ resource, xml, task }: HistoryOperation): boolean {
  if (!resource.cluster.safeguards) return false;
  const entries = (): Element[] => xml.parent?.elements('lrm_rsc_op') ?? [];
  const isLatest = (entry: Element): boolean => !entries().some((other) => callOf(other) > callOf(entry));
  // The expiry of any entry, such as that of the start, clears the connection's failures.
  const isLoss = (entry: Element): boolean => intervalOf(entry) > 0 && (entry === xml || isFailureEntry(entry));
  if (resource.isRemoteConnection && entries().filter(isLoss).some(isLatest)) return true;
  return task.startsWith('migrate_') && isLatest(xml);
}

/** A failed monitor of a remote connection does not expire until the remote node has been fenced. */
function waitsForFencing({ resource, task, intervalMs }: HistoryOperation, isLastFailure: boolean): boolean {
  const { cluster, id, remoteReconnectMs } = resource;
  if (remoteReconnectMs === 0 || !cluster.options.fencingEnabled) return false;
  if (intervalMs === 0 || task.toLowerCase() !== 'monitor') return false;
  const node = findNode(cluster, id);
  if (!node || node.remoteFenced) return false;
  if (isLastFailure) {
    const text = `Waiting to clear monitor failure for remote node ${id} until fencing has occurred`;
    note(cluster, 'info', 'should_ignore_failure_timeout', text);
  }
  return true;
}

function parametersChanged({ resource, node, xml, task }: HistoryOperation): boolean {
  if (task !== 'start' && task !== 'monitor') return false;
  if (needsHostName(resource)) {
    resource.cluster.parameterChecks.push({ operation: xml, resource, node });
    return false;
  }
  const { comparison } = compareDigests(resource, node, xml);
  return comparison === 'mismatch' || comparison === 'restart';
}

function clearFailures({ resource, node, task }: HistoryOperation, reason: string): void {
  const { cluster, id, remoteReconnectMs } = resource;
  const text = `Clearing failure of ${id} on ${node.name} because ${reason} | ${id}_clear_failcount_0`;
  note(cluster, 'notice', 'pe__clear_failcount', text);
  const afterFencing = cluster.options.fencingEnabled && remoteReconnectMs > 0;
  if (afterFencing) {
    const wait = `Clearing ${task} failure will wait until any scheduled fencing of ${id} completes`;
    note(cluster, 'info', 'check_operation_expiry', wait);
  }
  cluster.requiredActions.push({ kind: 'clear failures', resource, node, reason, afterFencing });
}
