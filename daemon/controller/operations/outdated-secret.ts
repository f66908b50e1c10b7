/** The executor cannot know that its secret is outdated, so the scheduler marks the probes and stops that use one. */
import { Exit, OUTDATED } from '../../../cib/cluster/history/operation.js';
import { isTrue } from '../../../cib/options/boolean.js';
import type { ActionResult } from '../../../lib/clients/executor/executor.js';
import { findsActive } from './resource-history.js';

/** These show the resource's state, or a fault that no secret causes. */
const CONCLUSIVE_PROBES: ReadonlySet<number> = new Set([Exit.notRunning, Exit.notInstalled]);

function hasFailed(result: ActionResult): boolean {
  const { request, status, exitStatus } = result;
  if (status !== 'done') return status === 'timeout';
  return request.action === 'stop'
    ? exitStatus !== Exit.ok
    : !findsActive(result) && !CONCLUSIVE_PROBES.has(exitStatus);
}

/** Treats the failure of a marked action like one without the secret, for which no node is fenced. */
export function withOutdatedSecret(result: ActionResult): ActionResult {
  if (!isTrue(result.request.parameters[`CRM_meta_${OUTDATED}`]) || !hasFailed(result)) return result;
  return {
    ...result,
    status: 'noSecrets',
    exitStatus: Exit.error,
    exitReason: 'Outdated CIB secrets',
    mayBeActive: false,
  };
}
