import { int } from '../../number/int.js';
import { INFINITY_SCORE } from '../../number/score.js';
import { formatInterval } from '../../time/interval.js';
import type { Element } from '../../xml/element.js';
import { note } from '../log.js';
import { forbidEverywhere, prefer } from '../model/candidates.js';
import type { Node } from '../model/node.js';
import { bundleOf, topResource } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { Role } from '../model/role.js';
import { findNode } from '../nodes.js';
import { findConfig } from '../operations/config.js';
import { operationMeta } from '../operations/meta.js';
import { isWorse, onFailOf, roleAfterFailure } from '../operations/on-fail.js';
import { requireStop } from '../required-actions.js';
import { applyDoubt } from './doubt.js';
import { checkExpiry } from './expiry.js';
import { applyFailure, recordFailure, setActive } from './failure.js';
import { noteInFlight } from './in-flight.js';
import { policyAfterUse } from './in-use.js';
import { addArriving, afterMigrateTo } from './migration.js';
import { confineToNode, lacksSecret } from './missing-secret.js';
import type { HistoryProgress } from './node.js';
import {
  Execution,
  Exit,
  type HistoryOperation,
  historyKey,
  intervalOf,
  MAY_BE_PROMOTED,
  mayBeActive,
  readOperation,
  roleAfter,
} from './operation.js';
import { callOf } from './order.js';
import { hasPassed } from './passed-failure.js';
import { remapResult } from './remap.js';
import { changeTime, exitText, resultText } from './text.js';

/** Applies one history entry to a resource's state. */
export function applyOperation(resource: Resource, node: Node, xml: Element, progress: HistoryProgress): void {
  const operation = readOperation(resource, node, xml);
  if (!operation) return;
  const isInFlight = noteInFlight(operation);
  // A precautionary stop changes no instance.
  if (progress.isConfined && operation.task === 'stop' && operation.execution === Execution.pending) return;
  if (isInFlight) applyInFlight(operation, progress);
  if (applyDoubt(operation, progress)) return;
  if (resource.cluster.safeguards && mayBeActive(xml)) {
    applyUncertainty(operation, progress);
    return;
  }
  // An operation can run for longer than `failure-timeout`.
  const expired = !isInFlight && checkExpiry(operation);
  const reported = operation.exit;
  remapResult(operation, progress, expired);
  if (expired && ignoreExpired(operation, reported)) return;
  const masked = operation.masked && !bundleOf(resource);
  if (masked) maskProbe(operation, reported, progress);
  else if (operation.execution === Execution.pending) applyPending(operation, progress.lastFailure);
  else if (operation.execution === Execution.done) updateState(operation, operation.exit, progress);
  else if (!(lacksSecret(operation) && confineToNode(operation, progress))) applyError(operation, progress);
  if (!hasPassed(xml)) return;
  const success = { ...operation, exit: operation.expected, execution: Execution.done };
  remapResult(success, progress, false);
  updateState(success, success.exit, progress);
}

/** A stop would fail and get the node fenced, and a start elsewhere could be a second copy. This never expires. */
function applyUncertainty(operation: HistoryOperation, progress: HistoryProgress): void {
  const { resource, xml } = operation;
  applyFailure(operation, 'block', Role.started, progress);
  if (resource.role < Role.started) setActive(resource);
  resource.mayBePromoted = xml.get(MAY_BE_PROMOTED) === 'true';
}

/** The entry has replaced the result that showed the resource's role, or that ended its last recovery. */
function applyInFlight(operation: HistoryOperation, progress: HistoryProgress): void {
  const { resource, node, task } = operation;
  const endsMigration = task === 'stop' && resource.danglingMigrationSources.includes(node);
  if (task === 'demote' || task === 'promote') resource.role = Role.promoted;
  else if (resource.role < Role.started && !endsMigration) setActive(resource);
  if (followsRecovery(operation, progress)) clearFailure(resource, progress);
}

/** During a recovery, only a stop or demotion is sent, and no monitor is started. */
function followsRecovery({ task, xml }: HistoryOperation, { lastFailure }: HistoryProgress): boolean {
  if (!lastFailure) return false;
  if (task !== 'stop' && task !== 'demote') return true;
  const later = xml.parent?.elements('lrm_rsc_op').filter((entry) => callOf(entry) > callOf(lastFailure)) ?? [];
  return callOf(lastFailure) >= 0 && later.some((entry) => intervalOf(entry) > 0);
}

/** Whether to ignore an expired result. */
function ignoreExpired(operation: HistoryOperation, reported: number): boolean {
  const { resource, node, xml, expected, exit, task, id } = operation;
  const { cluster } = resource;
  const source = 'process_expired_result';
  if (operation.masked && reported !== expected && !bundleOf(resource)) {
    if (resource.role <= Role.stopped) resource.role = Role.unknown;
    return true;
  }
  if (exit === expected) return false;
  if (operation.intervalMs === 0) {
    const text = `Ignoring resource history entry ${id} for ${task} of ${resource.id} on ${node.name}: Expired failure`;
    note(cluster, 'notice', source, text);
    return true;
  }
  if (!node.online || node.unclean) return false;
  const text = `Rescheduling ${formatInterval(operation.intervalMs)}-interval ${task} of ${resource.id} on ${node.name} after failure expired`;
  note(cluster, 'notice', source, text);
  cluster.expiredOperations.add(xml);
  return true;
}

/** The resource cannot run on this node: treat it as stopped and ban it there, without recovery. */
function maskProbe(operation: HistoryOperation, reported: number, progress: HistoryProgress): void {
  const { resource, node } = operation;
  const text = `Treating probe result '${exitText(reported)}' for ${resource.id} on ${node.name} as 'not running'`;
  note(resource.cluster, 'notice', 'mask_probe_failure', text);
  updateState(operation, operation.expected, progress);
  recordFailure(operation);
  prefer(banScope(resource), node, -INFINITY_SCORE, { source: 'failure', id: operation.id, failure: operation });
}

/** A ban on an instance of an anonymous clone applies to the whole clone. */
const banScope = (resource: Resource): Resource => (resource.unique ? resource : topResource(resource));

function applyPending({ resource, node, xml, task, probe }: HistoryOperation, lastFailure: Element | undefined): void {
  if (lastFailure && isNewerFailure(xml, lastFailure)) return;
  if (task === 'start') {
    resource.startPending = true;
    setActive(resource);
  } else if (task === 'promote') resource.role = Role.promoted;
  else if (task === 'migrate_to') {
    const target = findNode(resource.cluster, xml.get('migrate_target'));
    // The target's own record of the migration is lost if its controller has restarted. Pacemaker misses a source
    // that is a guest, or that later history makes unclean, and fences a target that is already down.
    if (target && resource.cluster.safeguards) addArriving(resource, target, node);
    else if (target && node.unclean) requireStop(resource, target);
  }
  if (resource.pendingAction !== undefined || probe) return;
  resource.pendingAction = task;
  resource.pendingNode = node;
}

/** The last failure is of the same operation, and not older. */
export function isNewerFailure(pending: Element, failure: Element): boolean {
  if (pending.get('operation') !== failure.get('operation')) return false;
  if (!failure.has('interval') || intervalOf(pending) !== intervalOf(failure)) return false;
  const started = int(pending.get('last-rc-change'), 0);
  return int(failure.get('last-rc-change'), 0) >= started;
}

/** Updates the resource's state after a successful operation. */
function updateState(operation: HistoryOperation, exit: number, progress: HistoryProgress): void {
  const { resource, task } = operation;
  const role = roleAfter(task, operation.xml, resource.cluster);
  let clears = false;
  if (exit === Exit.notInstalled || (operation.masked && !bundleOf(resource))) resource.role = Role.stopped;
  else if (exit === Exit.notRunning) clears = true;
  else if (role !== undefined) {
    resource.role = role;
    clears = task !== 'demote' || progress.onFail === 'demote';
  } else if (task === 'migrate_to') afterMigrateTo(operation);
  else {
    clears =
      task === 'monitor' && progress.lastFailure !== undefined && operation.key === historyKey(progress.lastFailure);
    if (resource.role < Role.started) setActive(resource);
  }
  if (clears) clearFailure(resource, progress);
}

/** A success cancels the recovery of earlier failures, except under policies that need a cleanup. */
function clearFailure(resource: Resource, progress: HistoryProgress): void {
  const { onFail } = progress;
  if (onFail === 'stop' || onFail === 'ban' || onFail === 'standby' || onFail === 'fence') return;
  if (onFail === 'reset-remote' && resource.remoteReconnectMs > 0) return;
  progress.onFail = 'ignore';
  resource.nextRole = Role.unknown;
}

function insteadOfFencing(operation: HistoryOperation): 'block' | 'restart' | undefined {
  const { resource, node, task, xml } = operation;
  // Fencing would not bring a secret back, and would be repeated after every reboot.
  if (lacksSecret(operation)) return 'block';
  return task === 'stop' ? policyAfterUse(resource, node, xml) : undefined;
}

function applyError(operation: HistoryOperation, progress: HistoryProgress): void {
  const { resource, node, task, intervalMs, execution } = operation;
  const { cluster } = resource;
  if (execution === Execution.notConnected && node.remote?.managed) {
    node.remote.failed = true;
    node.remote.stopIfFailed = true;
  }
  const config = findConfig(resource, task, intervalMs);
  const meta = operationMeta(resource, node, task, intervalMs, config);
  const configured = onFailOf(resource, task, intervalMs, meta.get('on-fail'));
  const onFail = (configured === 'fence' && insteadOfFencing(operation)) || configured;
  const failRole = roleAfterFailure(resource, task, onFail);
  const scope = banScope(resource);
  if (execution === Execution.notInstalled) {
    if (onFail === 'ignore') {
      const text = `Cannot ignore failed ${task} of ${resource.id} on ${node.name}: Resource agent doesn't exist | status=${execution} rc=${operation.exit} id=${operation.id}`;
      note(cluster, 'warning', 'unpack_rsc_op', text);
      progress.onFail = 'ban';
    }
    prefer(scope, node, -INFINITY_SCORE, { source: 'failure', id: operation.id, failure: operation });
    applyFailure(operation, onFail, failRole, progress);
  } else if (onFail === 'ignore' || (onFail === 'restart-container' && task === 'stop')) {
    pretendSuccess(operation, progress);
    if (onFail === 'restart-container' && !isWorse(progress.onFail, 'restart')) progress.onFail = onFail;
  } else {
    applyFailure(operation, onFail, failRole, progress);
    banAfterError(operation, scope);
  }
}

function pretendSuccess(operation: HistoryOperation, progress: HistoryProgress): void {
  const { resource, node, xml, task, id, expected } = operation;
  const text = `Pretending failed ${task} (${resultText(operation)}) of ${resource.id} on ${node.name} at ${changeTime(xml)} succeeded | ${id}`;
  note(resource.cluster, 'warning', 'unpack_rsc_op', text);
  updateState(operation, expected, progress);
  resource.failureIgnored = true;
  recordFailure(operation);
}

/** A hard error bans the resource from this node, and a fatal error from all nodes. */
function banAfterError(operation: HistoryOperation, scope: Resource): void {
  const { node, execution, exit, id } = operation;
  const { cluster } = scope;
  if (execution === Execution.errorHard) {
    const text = `Preventing ${scope.id} from restarting on ${node.name} because of hard failure (${resultText(operation)}) | ${id}`;
    note(cluster, exit === Exit.notInstalled ? 'notice' : 'error', 'unpack_rsc_op', text);
    prefer(scope, node, -INFINITY_SCORE, { source: 'failure', id: operation.id, failure: operation });
  } else if (execution === Execution.errorFatal) {
    const text = `Preventing ${scope.id} from restarting anywhere because of fatal failure (${resultText(operation)}) | ${id}`;
    note(cluster, 'error', 'unpack_rsc_op', text);
    forbidEverywhere(scope, { source: 'failure', id, failure: operation, detail: 'a fatal error' });
  }
}
