import type { ExecutionStatus } from '../../lib/clients/executor/executor.js';
import type { DeviceResult, FencingAction } from '../../lib/clients/fencer/fencer.js';
import type { ClusterEvent } from '../../lib/os/logging/events.js';

const STATUS: Readonly<Record<ExecutionStatus, string>> = {
  done: 'Done',
  cancelled: 'Cancelled',
  timeout: 'Timed out',
  notSupported: 'Unsupported',
  error: 'Error',
  errorHard: 'Hard error',
  errorFatal: 'Fatal error',
  notInstalled: 'Not installed',
  notConnected: 'Internal communication failure',
  invalid: 'Cannot execute now',
  noFenceDevice: 'No fence device',
  noSecrets: 'CIB secrets unavailable',
};

export const statusText = (status: ExecutionStatus): string => STATUS[status];

interface Executed {
  readonly action: string;
  readonly target?: string | undefined;
  readonly device: string;
  readonly client: string;
}

/** The log line for an agent's result. */
export function resultText(executed: Executed, { status, exitStatus, reason }: DeviceResult, next?: string): string {
  const target = executed.target === undefined ? '' : `targeting ${executed.target} `;
  const outcome = status === 'done' ? `returned ${exitStatus}` : `could not be executed: ${statusText(status)}`;
  const why = reason === '' ? '' : ` (${reason})`;
  const retry = next === undefined ? '' : `, retrying with ${next}`;
  return `Operation '${executed.action}' ${target}using ${executed.device} ${outcome}${why}${retry} | call from ${executed.client}`;
}

/** The log line for an operation's result. Scripts match it. */
export function endText({ action, target, client, origin, state, status = 'done', ...rest }: FencingAction): string {
  const { delegate = 'unknown node', merged, reason, id } = rest;
  const exit = state === 'success' ? 'OK' : 'Error occurred';
  const why = `${statusText(status)}${reason === undefined ? '' : `: ${reason}`}`;
  const requester = `${client}@${origin}${merged ? ' (merged)' : ''}`;
  return `Operation '${action}' targeting ${target} by ${delegate} for ${requester}: ${exit} (${why}) | id=${id.slice(0, 8)}`;
}

/** Milliseconds: with all delays, and of the agent's last run. */
export interface FencingTimes {
  readonly took: number;
  readonly agentTook: number;
}

/** The same, for the event log. */
export function endEvent(
  { target, action, client, origin, state, delegate, device, reason, id }: FencingAction,
  times: FencingTimes | undefined,
  output: string | undefined,
): ClusterEvent {
  return {
    kind: 'fenced',
    target,
    action,
    succeeded: state === 'success',
    delegate,
    device,
    client,
    origin,
    reason,
    output,
    id,
    took: times?.took,
    agentTook: times?.agentTook,
  };
}
