import { Execution, Exit } from '../../../cib/cluster/history/operation.js';
import { executionText, exitText } from '../../../cib/cluster/history/text.js';
import { operationName } from '../../../cib/cluster/operations/key.js';
import { formatInterval } from '../../../cib/time/interval.js';
import type { ActionResult } from '../../../lib/clients/executor/executor.js';
import type { ClusterEvent } from '../../../lib/os/logging/events.js';
import type { LogEffect } from '../../../lib/os/logging/log.js';
import { readKey } from '../transition/key.js';
import { hasFailed, lastChangeOf } from './entry.js';

const HEALTHY: readonly number[] = [Exit.ok, Exit.runningPromoted, Exit.degraded, Exit.degradedPromoted];

/** The log entries and the structured event for an action's result. */
export function logResult(result: ActionResult, node: string): LogEffect[] {
  const { request, status, exitStatus, exitReason, call, output } = result;
  const { resource, action, interval, timeout } = request;
  const outcome =
    {
      done: exitText(exitStatus),
      timeout: `Timed out after ${formatInterval(timeout)}`,
      cancelled: 'Cancelled',
    }[status as string] ?? executionText(Execution[status]);
  const level = status === 'done' ? 'notice' : status === 'cancelled' ? 'info' : 'error';
  const reason = exitReason !== '' && (status !== 'done' || exitStatus !== Exit.ok) ? ` (${exitReason})` : '';
  const what = `Result of ${operationName(action, interval)} operation for ${resource} on ${node}`;
  const text = `${what}: ${outcome}${reason} | call=${call} rc=${exitStatus}`;
  const event = status === 'cancelled' ? undefined : eventOf(result, node, outcome);
  const lines =
    output !== '' && exitStatus !== Exit.ok && exitStatus !== Exit.notRunning ? output.trimEnd() : undefined;
  const printed = lines?.split('\n').map((line): LogEffect => {
    return { kind: 'log', level: 'notice', text: `${resource}_${action}_${interval}@${node} output [ ${line} ]` };
  });
  return [{ kind: 'log', level, text, event }, ...(printed ?? [])];
}

function eventOf(result: ActionResult, target: string, outcome: string): ClusterEvent {
  const { request, exitReason, executionTime: took } = result;
  const output = result.diagnostics ?? result.output;
  const { resource, action, interval, userData } = request;
  const { transition = -1, term: coordinator, expected = Exit.ok } = readKey(userData) ?? {};
  // The DC expects a probe to find nothing, but a healthy service is no failure.
  const isFound =
    operationName(action, interval) === 'probe' && result.status === 'done' && HEALTHY.includes(result.exitStatus);
  const failed = !isFound && hasFailed(result, expected);
  return {
    kind: 'action',
    resource,
    action,
    interval,
    target,
    result: outcome,
    failed,
    took,
    ...(exitReason !== '' && { reason: exitReason }),
    ...(failed && output !== '' && { output: output.trimEnd() }),
    ...(failed && { changedAt: lastChangeOf(result) }),
    ...(transition >= 0 && { transition, coordinator }),
  };
}
