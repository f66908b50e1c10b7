import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import type { GraphAction } from '../transition/graph.js';
import { historyEntries } from './entry.js';

const UNRECORDED = new Set(['cancel', 'delete', 'notify', 'meta-data']);

/**
 * An operation whose result never came is recorded as one that took too long: a node that hangs may still
 * carry it out, and the resource must not start elsewhere before it was stopped there, or the node fenced.
 * @param key of the action in its transition
 * @param now seconds since 1970-01-01 UTC
 * @returns the change of the CIB that says so; none if such an action leaves no trace
 */
export function recordLost(action: GraphAction, key: string, now: number): Request[] {
  const { kind, task, node, resource, interval, timeout, parameters } = action;
  if (kind !== 'resource' || !node || !resource || UNRECORDED.has(task)) return [];
  const { id, agent } = resource;
  const request = { resource: id, agent, action: task, interval, timeout, startDelay: 0, parameters, userData: key };
  const times = { ranAt: now, changedAt: now, executionTime: timeout, queueTime: 0 };
  const exitReason = 'Node did not report the result in time';
  const result = { request, call: -1, status: 'timeout', exitStatus: Exit.error, exitReason, ...times } as const;
  const entries = historyEntries(result, node.name, undefined, 'controld_record_action_timeout');
  const { standard, provider, type } = agent;
  const history = new Element('lrm_resource', { id, class: standard, ...(provider && { provider }), type }, entries);
  const lrm = new Element('lrm', { id: String(node.id) }, [new Element('lrm_resources', {}, [history])]);
  const input = new Element('node_state', { id: String(node.id), uname: node.name }, [lrm]);
  return [{ operation: 'modify', section: 'status', input, options: { canCreate: true } }];
}
