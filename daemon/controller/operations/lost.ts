/** The history entries that the DC writes in place of a node. */
import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import type { GraphAction } from '../transition/graph.js';
import { historyEntries, type OperationResult } from './entry.js';

const UNRECORDED = new Set(['cancel', 'delete', 'notify', 'meta-data']);

/**
 * Records an operation whose result never arrived as timed out. A hung node may still execute it, so the resource must
 * not start elsewhere until it has been stopped there or the node is fenced.
 * @param key the transition key of the action
 * @param now seconds since 1970-01-01 UTC
 * @returns the CIB requests; none for an action that has no history entry
 */
export const recordLost = (action: GraphAction, key: string, now: number): Request[] =>
  record(action, key, now, {
    status: 'timeout',
    exitStatus: Exit.error,
    exitReason: 'Node did not report the result in time',
    executionTime: action.timeout,
  });

export const recordPending = (action: GraphAction, key: string, now: number): Request[] =>
  record(action, key, now, { status: 'pending', exitStatus: Exit.unknown, exitReason: '', executionTime: 0 });

type Outcome = Pick<OperationResult, 'status' | 'exitStatus' | 'exitReason' | 'executionTime'>;

function record(action: GraphAction, key: string, now: number, outcome: Outcome): Request[] {
  const { kind, task, node, resource, interval, timeout, parameters } = action;
  if (kind !== 'resource' || !node || !resource || UNRECORDED.has(task)) return [];
  const { id, agent } = resource;
  const request = { resource: id, agent, action: task, interval, timeout, startDelay: 0, parameters, userData: key };
  const result = { request, call: -1, ranAt: now, changedAt: now, queueTime: 0, ...outcome };
  const origin = outcome.status === 'pending' ? 'in_flight' : 'controld_record_action_timeout';
  const entries = historyEntries(result, node.name, undefined, origin);
  const { standard, provider, type } = agent;
  const history = new Element('lrm_resource', { id, class: standard, ...(provider && { provider }), type }, entries);
  const lrm = new Element('lrm', { id: String(node.id) }, [new Element('lrm_resources', {}, [history])]);
  const input = new Element('node_state', { id: String(node.id), uname: node.name }, [lrm]);
  return [{ operation: 'modify', section: 'status', input, options: { canCreate: true } }];
}
