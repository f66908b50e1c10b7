import { CONFIGURED_TIMEOUT } from '../../../cib/cluster/history/entry.js';
import { type AdvisedTimeouts, adviceFor } from '../../../cib/document/advised-timeouts.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { GraphAction } from '../transition/graph.js';

/**
 * Raises a default timeout to the agent's advice. The scheduler cannot do that for an agent that no node had read when
 * it calculated, or for a recurring operation, whose digest must not change.
 */
export function withAdvice(
  request: ResourceAction,
  { advisedTimeout: recorded }: GraphAction,
  advice: AdvisedTimeouts | undefined,
): ResourceAction {
  const timeout = recorded === undefined ? 0 : Math.max(recorded, adviceFor(advice, request.action));
  if (timeout <= request.timeout) return request;
  const configured = request.interval > 0 && { [CONFIGURED_TIMEOUT]: String(request.timeout) };
  return {
    ...request,
    timeout,
    parameters: { ...request.parameters, ...configured, CRM_meta_timeout: String(timeout) },
  };
}
