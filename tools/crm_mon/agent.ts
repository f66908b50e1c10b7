import { executionText, exitText } from '../../cib/cluster/history/text.js';
import { int } from '../../cib/number/int.js';
import { EXIT, RC } from '../../cib/result/codes.js';
import type { Element } from '../../cib/xml/element.js';
import type { FencingAction } from '../../lib/clients/fencer/fencer.js';
import { parseOperationKey } from '../../lib/status/operation-key.js';

/** An event for the external agent. */
export interface Event {
  readonly node: string;
  /** Absent for fencing. */
  readonly resource?: string;
  readonly task: string;
  readonly description: string;
  readonly exit: number;
  readonly expected: number;
  readonly status: number;
}

/** The operation results in a v2 patchset. */
export function eventsOf(patch: Element): Event[] {
  const events: Event[] = [];
  for (const change of patch.elements('change')) {
    const operation = change.get('operation');
    if (operation !== 'create' && operation !== 'modify') continue;
    const elements =
      operation === 'create' ? [...change.elements()] : [...(change.child('change-result')?.elements() ?? [])];
    const node = /\/node_state\[@id='([^']*)'\]/.exec(change.get('path') ?? '')?.[1];
    for (const element of elements) {
      // A patchset has only the attributes of a modified element, but the whole subtree of a new one.
      for (const each of operation === 'create' ? element.walk() : [element]) {
        const event = each.name === 'lrm_rsc_op' ? eventOf(each, node) : undefined;
        if (event) events.push(event);
      }
    }
  }
  return events;
}

const MAGIC = /^(-?\d+):(-?\d+);\d+:-?\d+:(-?\d+):/;

function eventOf(operation: Element, nodeInPath: string | undefined): Event | undefined {
  const magic = MAGIC.exec(operation.get('transition-magic') ?? '');
  const parsed = parseOperationKey(operation.get('operation_key') ?? operation.id ?? '');
  const node = operation.get('on_node') ?? ancestorNodeName(operation) ?? nodeInPath;
  if (!magic || !parsed || node === undefined) return undefined;
  const [status, exit, expected] = magic.slice(1).map((text) => int(text, -1)) as [number, number, number];
  const done = status === 0;
  // Skip probes that found the resource stopped, as expected.
  if (done && exit === expected && exit === EXIT.NOT_RUNNING.number) return undefined;
  const description = done ? (exit === expected ? 'OK' : exitText(exit)) : executionText(status);
  return { node, resource: parsed.resource, task: parsed.task, description, exit, expected, status };
}

function ancestorNodeName(element: Element): string | undefined {
  for (let up = element.parent; up; up = up.parent) {
    if (up.name === 'node_state') return up.get('uname') ?? up.id;
  }
  return undefined;
}

export function fencingEvent({ target, action, state, client, origin, reason }: FencingAction): Event {
  const result = state === 'success' ? 'OK' : `failed${reason ? ` (${reason})` : ''}`;
  const description = `Operation ${action} of ${target} for ${client}@${origin}: ${result}`;
  return {
    node: target,
    task: 'st_notify_fence',
    description,
    exit: state === 'success' ? 0 : RC.error.legacy,
    expected: 0,
    status: 0,
  };
}

/** The environment variables that describe an event to the agent. */
export const agentEnvironment = (event: Event, recipient: string | undefined): Record<string, string> => ({
  ...(recipient !== undefined && { CRM_notify_recipient: recipient }),
  ...(event.resource !== undefined && { CRM_notify_rsc: event.resource }),
  CRM_notify_node: event.node,
  CRM_notify_task: event.task,
  CRM_notify_desc: event.description,
  CRM_notify_rc: String(event.exit),
  CRM_notify_target_rc: String(event.expected),
  CRM_notify_status: String(event.status),
});
