/** The timeout that an action really gets. See docs/design/timeouts.md. */

import { ADVISED_TIMEOUTS, type AdvisedTimeouts, adviceFor, readAdvice } from '../../document/advised-timeouts.js';
import type { Element } from '../../xml/element.js';
import type { Cluster } from '../model/cluster.js';
import type { Pairs } from '../model/configuration-cache.js';
import type { History } from '../model/history.js';
import type { Node } from '../model/node.js';
import { isPrimitive } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { findConfig } from './config.js';
import { TAKES_ADVICE } from './meta.js';
import { metaOf } from './shared-meta.js';

/** An action of the graph, or an operation with its meta-attributes. */
interface Operation {
  readonly resource: Resource | undefined;
  readonly task: string;
  readonly meta: Pairs;
}

const agentKey = (element: Element): string =>
  `${element.get('class')}:${element.get('provider')}:${element.get('type')}`;

/** The longest timeouts that any node has recorded for the agent of a primitive or template. */
export type AdviceByAgent = (resource: Element) => AdvisedTimeouts | undefined;

export function collectAdvice(history: History): AdviceByAgent {
  const texts = new Map<string, Set<string>>();
  for (const ofNode of history.values())
    for (const record of ofNode.values()) {
      const text = record.get(ADVISED_TIMEOUTS);
      if (!text) continue;
      const agent = agentKey(record);
      texts.set(agent, (texts.get(agent) ?? new Set<string>()).add(text));
    }
  const advice = new Map([...texts].map(([agent, all]) => [agent, readAdvice([...all].join(' '))]));
  return (resource) => (advice.size > 0 ? advice.get(agentKey(resource)) : undefined);
}

const adviceByHistory = new WeakMap<History, AdviceByAgent>();

export function recordedAdvice({ history }: Cluster, resource: Element): AdvisedTimeouts | undefined {
  const adviceOf = adviceByHistory.get(history) ?? collectAdvice(history);
  adviceByHistory.set(history, adviceOf);
  return adviceOf(resource);
}

/** The recorded advice in milliseconds, or 0 if there is none. Undefined if the agent's advice does not apply. */
export function advisedTimeoutMs({ resource, task, meta }: Operation): number | undefined {
  if (!isPrimitive(resource) || !resource.cluster.safeguards || meta.get(TAKES_ADVICE) !== 'true') return undefined;
  return adviceFor(recordedAdvice(resource.cluster, resource.xml), task);
}

/** The effective timeout of an action. Its `timeout` meta-attribute is only the configured one, which digests cover. */
export const actionTimeoutMs = (action: Operation): number =>
  Math.max(Number(action.meta.get('timeout')) || 0, advisedTimeoutMs(action) ?? 0);

/** `actionTimeoutMs` for an operation that has no action. */
export const operationTimeoutMs = (resource: Resource, node: Node | undefined, task: string, intervalMs = 0): number =>
  actionTimeoutMs({
    resource,
    task,
    meta: metaOf(resource, node, task, intervalMs, findConfig(resource, task, intervalMs)),
  });
