import { INFINITY_SCORE } from '../../number/score.js';
import { note } from '../log.js';
import type { OnFail } from '../model/action.js';
import { candidatesWith, prefer } from '../model/candidates.js';
import { isAnonymousClone, topResource } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { Role } from '../model/role.js';
import { isWorse } from '../operations/on-fail.js';
import { afterFailedMigrateFrom, afterFailedMigrateTo } from './migration.js';
import type { HistoryProgress } from './node.js';
import { Exit, type HistoryOperation, MAY_BE_PROMOTED } from './operation.js';
import { changeTime, resultText } from './text.js';

/** Updates the resource's state and the required recovery after a failed operation. */
export function applyFailure(
  operation: HistoryOperation,
  onFail: OnFail,
  failRole: Role,
  progress: HistoryProgress,
): void {
  const { resource, node, xml, task, probe, exit } = operation;
  progress.lastFailure = xml;
  if (resource.cluster.options.symmetric || exit !== Exit.notInstalled) report(operation, probe);
  if (isWorse(onFail, progress.onFail)) progress.onFail = onFail;
  switch (task) {
    case 'stop':
      prefer(resource, node, -INFINITY_SCORE, { source: 'failure', id: xml.id, failure: operation });
      resource.mayBePromoted = xml.get(MAY_BE_PROMOTED) === 'true';
      break;
    case 'migrate_to':
      afterFailedMigrateTo(operation);
      break;
    case 'migrate_from':
      afterFailedMigrateFrom(operation);
      break;
    case 'promote':
      resource.role = Role.promoted;
      break;
    case 'demote':
      afterFailedDemote(resource, exit, onFail);
  }
  if (probe && exit === Exit.notInstalled) resource.role = Role.stopped;
  else if (resource.role < Role.started) setActive(resource);
  if (failRole !== Role.started && resource.nextRole < failRole) resource.nextRole = failRole;
  if (failRole === Role.stopped) banEverywhere(operation, onFail);
}

function report(operation: HistoryOperation, probe: boolean): void {
  const { resource, node, xml, task, exit, id } = operation;
  const { cluster } = resource;
  const source = 'unpack_rsc_op_failure';
  const text = `Unexpected result (${resultText(operation)}) was recorded for ${probe ? 'probe' : task} of ${resource.id} on ${node.name} at ${changeTime(xml)} | exit-status=${exit} id=${id}`;
  note(cluster, 'warning', source, text);
  if (probe && exit !== Exit.ok && exit !== Exit.notRunning && exit !== Exit.runningPromoted) {
    const advice = `If it is not possible for ${resource.id} to run on ${node.name}, see the resource-discovery option for location constraints`;
    note(cluster, 'notice', source, advice);
  }
  recordFailure(operation);
}

function afterFailedDemote(resource: Resource, exit: number, onFail: OnFail): void {
  if (onFail === 'block') {
    resource.role = Role.promoted;
    resource.nextRole = Role.stopped;
  } else resource.role = exit === Exit.notRunning ? Role.stopped : Role.unpromoted;
}

function banEverywhere(failure: HistoryOperation, onFail: OnFail): void {
  const { resource } = failure;
  const top = topResource(resource);
  const banned = resource.parent && isAnonymousClone(top) ? top : resource;
  const text = `${banned.id} will not be started under current conditions`;
  note(banned.cluster, 'notice', 'ban_from_all_nodes', text);
  banned.candidates = candidatesWith(banned.cluster.nodes, -INFINITY_SCORE);
  const detail = onFail === 'stop' ? 'on-fail=stop' : 'reconnect_interval';
  banned.cluster.scoreTrace?.forbidEverywhere(banned, { source: 'failure', failure, detail });
}

/** Adds an operation to the failed operations, unless it is already listed or its node is offline. */
export function recordFailure({ resource, node, xml, key }: HistoryOperation): void {
  if (!node.online) return;
  const { failedOperations, failedKeys } = resource.cluster;
  const unique = `${key} ${node.name.toLowerCase()}`;
  if (failedKeys.has(unique)) return;
  failedKeys.add(unique);
  const copy = xml.clone();
  copy.set('uname', node.name);
  copy.set('rsc-id', resource.id);
  failedOperations.push(copy);
}

/** Sets the lowest active role. */
export function setActive(resource: Resource): void {
  resource.role = topResource(resource).promotable ? Role.unpromoted : Role.started;
}
