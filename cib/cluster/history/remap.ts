import { canFence } from '../fence.js';
import { configWarning, note } from '../log.js';
import { bundleOf } from '../model/relations.js';
import { Role } from '../model/role.js';
import { block } from '../running.js';
import { recordFailure, setActive } from './failure.js';
import type { HistoryProgress } from './node.js';
import { Execution, Exit, effectiveExit, type HistoryOperation } from './operation.js';
import { showsChangeByHand } from './outdated.js';
import { changeTime, resultText } from './text.js';

const SOURCE = 'remap_operation';

/**
 * Normalizes a result: degraded counts as success, a masked probe as not running, and the execution status becomes done
 * or one of the error kinds.
 */
export function remapResult(operation: HistoryOperation, progress: HistoryProgress, expired: boolean): void {
  const { resource, node } = operation;
  const exit = effectiveExit(operation.exit);
  if (exit !== operation.exit) {
    operation.exit = exit;
    if (!expired && (!node.shutdown || node.online)) recordFailure(operation);
  }
  if (operation.masked && !bundleOf(resource)) {
    operation.execution = Execution.done;
    operation.exit = Exit.notRunning;
  }
  const { noFenceDevice, noSecrets, done, error, errorHard } = Execution;
  if (operation.execution === noFenceDevice || operation.execution === noSecrets) operation.execution = errorHard;
  if (operation.execution !== done && operation.execution !== error) return;

  if (operation.expected < 0) {
    const text = `Expected result not found for ${operation.key} on ${node.name} (corrupt or obsolete CIB?)`;
    configWarning(resource.cluster, SOURCE, text, { code: 'status-invalid' });
    operation.execution = error;
  } else operation.execution = operation.exit === operation.expected ? done : error;
  remapExit(operation, progress, expired);
}

function remapExit(operation: HistoryOperation, progress: HistoryProgress, expired: boolean): void {
  const { resource, probe, exit, expected } = operation;
  if (showsChangeByHand(operation)) {
    operation.execution = Execution.done;
    if (exit === Exit.ok) setActive(resource);
    else resource.role = exit === Exit.notRunning ? Role.stopped : Role.promoted;
    return;
  }
  switch (exit) {
    case Exit.ok:
      if (!probe || expected !== Exit.notRunning) break;
      operation.execution = Execution.done;
      logFoundActive(operation, 'active');
      break;
    case Exit.notRunning:
      if (!probe && expected !== exit && resource.managed) break;
      operation.execution = Execution.done;
      resource.role = Role.stopped;
      progress.onFail = 'ignore';
      resource.nextRole = Role.unknown;
      break;
    case Exit.runningPromoted:
      if (probe && exit !== expected) {
        operation.execution = Execution.done;
        logFoundActive(operation, 'active and promoted');
      }
      if (!expired || exit === expected) resource.role = Role.promoted;
      break;
    case Exit.failedPromoted:
      if (!expired) resource.role = Role.promoted;
      operation.execution = Execution.error;
      break;
    case Exit.notConfigured:
      operation.execution = Execution.errorFatal;
      break;
    case Exit.unimplemented:
      if (operation.intervalMs > 0) operation.execution = Execution.notSupported;
      else failHard(operation, expired);
      break;
    case Exit.notInstalled:
    case Exit.invalidParameter:
    case Exit.insufficientPrivileges:
      failHard(operation, expired);
      break;
    default:
      if (operation.execution === Execution.done) treatAsFailure(operation, probe);
  }
}

function logFoundActive({ resource, node, xml }: HistoryOperation, how: string): void {
  const text = `Probe found ${resource.id} ${how} on ${node.name} at ${changeTime(xml)}`;
  note(resource.cluster, 'info', SOURCE, text);
}

function treatAsFailure(operation: HistoryOperation, probe: boolean): void {
  const { resource, node, xml, exit, task } = operation;
  const text = `Treating unknown exit status ${exit} from ${probe ? 'probe' : task} of ${resource.id} on ${node.name} at ${changeTime(xml)} as failure`;
  note(resource.cluster, 'info', SOURCE, text);
  operation.execution = Execution.error;
}

/** Marks a hard error. A failed stop blocks the resource if the node cannot be fenced. */
function failHard(operation: HistoryOperation, expired: boolean): void {
  const { resource, node, xml, task, id, exit } = operation;
  operation.execution = Execution.errorHard;
  if (expired || task !== 'stop' || canFence(resource.cluster, node)) return;
  const text = `No further recovery can be attempted for ${resource.id} because ${task} on ${node.name} failed (${resultText(operation)}) at ${changeTime(xml)} | rc=${exit} id=${id}`;
  note(resource.cluster, 'error', 'block_if_unrecoverable', text);
  block(resource);
}
