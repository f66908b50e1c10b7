import { Execution, Exit } from '../../../cib/cluster/history/operation.js';
import { executionText, exitText } from '../../../cib/cluster/history/text.js';
import { PACEMAKER_VERSION } from '../../../cib/document/product.js';
import { CibError } from '../../../cib/result/error.js';
import { localTime } from '../../../cib/time/local.js';
import { strftime } from '../../../cib/time/strftime.js';
import type { ActionResult, AlertRun } from '../../clients/executor/executor.js';
import type { FencingAction } from '../../clients/fencer/fencer.js';
import { codeOf } from '../../clients/fencer/result-code.js';
import type { AlertKind, Recipient } from './recipients.js';

/** An event that can trigger alerts. */
export type AlertEvent =
  /** State: `member` or `lost`. */
  | { readonly kind: 'node'; readonly node: string; readonly nodeId: number; readonly state: string }
  | { readonly kind: 'fencing'; readonly action: FencingAction }
  /** `expected` is the exit status that the transition expected. */
  | { readonly kind: 'resource'; readonly node: string; readonly result: ActionResult; readonly expected: number }
  | {
      readonly kind: 'attribute';
      readonly node: string;
      readonly nodeId: number;
      readonly name: string;
      readonly value: string;
    };

/** One agent run for each recipient that has selected the event. */
export function alertsFor(event: AlertEvent, recipients: readonly Recipient[], now: Date): AlertRun[] {
  // A probe with the expected result triggers no alert.
  if (event.kind === 'resource') {
    const { request, exitStatus } = event.result;
    if (request.interval === 0 && request.action === 'monitor' && exitStatus === event.expected) return [];
  }
  const interested = recipients.filter(
    ({ kinds, attributes }) =>
      kinds.has(event.kind) && (event.kind !== 'attribute' || !attributes || attributes.has(event.name)),
  );
  const microseconds = (((now.getTime() % 1000) + 1000) % 1000) * 1000;
  return interested.map(({ id, path, recipient, timeout, timestampFormat, variables }) => ({
    id,
    path,
    timeout,
    variables: {
      ...variablesOf(event),
      CRM_alert_kind: event.kind satisfies AlertKind,
      CRM_alert_version: PACEMAKER_VERSION,
      CRM_alert_recipient: recipient,
      CRM_alert_timestamp: strftime(timestampFormat, localTime(now), microseconds),
      CRM_alert_timestamp_epoch: String(Math.floor(now.getTime() / 1000)),
      CRM_alert_timestamp_usec: String(microseconds).padStart(6, '0'),
      ...Object.fromEntries(variables),
    },
  }));
}

function variablesOf(event: AlertEvent): Record<string, string> {
  switch (event.kind) {
    case 'node':
      return { CRM_alert_node: event.node, CRM_alert_nodeid: String(event.nodeId), CRM_alert_desc: event.state };
    case 'attribute':
      return {
        CRM_alert_node: event.node,
        CRM_alert_nodeid: String(event.nodeId),
        CRM_alert_attribute_name: event.name,
        CRM_alert_attribute_value: event.value,
      };
    case 'fencing':
      return fencingVariables(event.action);
    case 'resource':
      return resourceVariables(event);
  }
}

function fencingVariables(action: FencingAction): Record<string, string> {
  const { target, delegate = 'the cluster', client, origin, state, status = 'done', reason, id } = action;
  const failed = executionText(status === 'done' ? Execution.error : Execution[status]);
  const why = reason ? ` (${reason})` : '';
  const outcome = `${state === 'success' ? exitText(Exit.ok) : failed}${why}`;
  return {
    CRM_alert_node: target,
    // Pacemaker gives the name of its notification, not that of the action.
    CRM_alert_task: 'st_notify_fence',
    CRM_alert_desc: `Operation ${action.action} of ${target} by ${delegate} for ${client}@${origin}: ${outcome} (ref=${id})`,
    CRM_alert_rc: state === 'success' ? '0' : String(new CibError(codeOf(status)).rc.legacy),
  };
}

function resourceVariables({ node, result, expected }: AlertEvent & { kind: 'resource' }): Record<string, string> {
  const { request, status, exitStatus, executionTime } = result;
  return {
    CRM_alert_node: node,
    CRM_alert_rsc: request.resource,
    CRM_alert_task: request.action,
    CRM_alert_interval: String(request.interval),
    CRM_alert_target_rc: String(expected),
    CRM_alert_status: String(Execution[status]),
    CRM_alert_rc: String(exitStatus),
    CRM_alert_exec_time: String(executionTime),
    CRM_alert_desc: status === 'done' ? exitText(exitStatus) : executionText(Execution[status]),
  };
}
