/** Derives an agent's action from the scheduler's model, for commands that run it without the cluster. */

import { pairsOf } from '../../cib/cluster/context.js';
import { Action } from '../../cib/cluster/model/action.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { createNode, findNode } from '../../cib/cluster/nodes.js';
import { configuredOperations, findConfig, isRecurringMonitor } from '../../cib/cluster/operations/config.js';
import { operationMeta } from '../../cib/cluster/operations/meta.js';
import { actionTimeoutMs } from '../../cib/cluster/operations/timeout.js';
import { actionAttributes, metaName } from '../scheduler/graph/attributes.js';
import { attachKinds } from '../scheduler/kinds/kinds.js';
import type { AgentCall } from './run.js';

/**
 * The action as the cluster would request it on a node. The agent also gets the resource's meta attributes, as from
 * Pacemaker's crm_resource.
 * @param intervalMs a monitor without an interval is a probe
 */
export function agentCall(primitive: Primitive, nodeName: string, name: string, intervalMs = 0): AgentCall {
  const { cluster, agent, id, xml } = primitive;
  if (!primitive.scheduling) attachKinds(cluster);
  const node = findNode(cluster, nodeName) ?? createNode(cluster, nodeName, nodeName, 'cluster');
  node.attributes.set('#uname', node.name);
  const config = findConfig(primitive, name, intervalMs);
  const action = new Action(0, primitive, '', name, intervalMs, node, 0);
  action.meta = operationMeta(primitive, node, name, intervalMs, config);
  action.extra = pairsOf(cluster, config?.xml, 'instance_attributes', { node });
  const meta = [...primitive.meta].map(([key, value]) => [metaName(key), value] as const);
  const timeoutMs = actionTimeoutMs(action);
  return {
    agent: { standard: agent.class, provider: agent.provider, type: agent.type },
    action: name,
    instance: primitive.unique ? id : (xml.id ?? id),
    parameters: new Map([...meta, ...actionAttributes(action, true)]).set(metaName('timeout'), String(timeoutMs)),
    timeoutMs,
  };
}

const DEFAULT_MONITOR_INTERVAL_MS = 10_000;

/** The interval for a monitor that must not be a probe. */
export const monitorIntervalOf = (primitive: Primitive): number =>
  configuredOperations(primitive).find(isRecurringMonitor)?.intervalMs ?? DEFAULT_MONITOR_INTERVAL_MS;
