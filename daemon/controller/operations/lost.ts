import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import type { GraphAction } from '../transition/graph.js';
import { historyEntries } from './entry.js';

const UNRECORDED = new Set(['cancel', 'delete', 'notify', 'meta-data']);

/**
 * Records an operation whose result never arrived as timed out. A hung node may still execute it, so the resource must
 * not start elsewhere until it has been stopped there or the node is fenced.
 * @param key the transition key of the action
 * @param now seconds since 1970-01-01 UTC
 * @returns the CIB requests; none for an action that has no history entry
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
