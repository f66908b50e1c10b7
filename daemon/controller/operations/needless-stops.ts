/**
 * A node that lacks a resource's secret may be unable to stop it. If that stop was only a precaution, it counts as
 * done. As a failure, it would block every later recovery of the resource, and the node's shutdown.
 */
import { Exit, PRECAUTION } from '../../../cib/cluster/history/operation.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { SECRETS_FAILURE } from '../../../cib/options/secrets.js';
import type { OperationResult } from './entry.js';
import { findsActive } from './resource-history.js';
import { activates } from './write-ahead.js';

/** The executor has not run the agent, so the resource is still stopped. */
const isRefusedStart = ({ request, exitStatus, exitReason }: OperationResult): boolean =>
  request.action === 'start' && exitStatus === SECRETS_FAILURE.exit && exitReason === SECRETS_FAILURE.reason;

export class NeedlessStops {
  /** Resources that were started or found running here, and have not stopped since. A refresh does not change that. */
  private readonly active = new Set<string>();
  /** Resources whose last result is a refused start. */
  private readonly refused = new Set<string>();

  /** @param result a final one */
  note(result: OperationResult): void {
    const { request, status, exitStatus } = result;
    const { resource, action } = request;
    this.refused.delete(resource);
    if (isRefusedStart(result)) this.refused.add(resource);
    else if (activates(request) || findsActive(result)) this.active.add(resource);
    else if (action === 'stop' && status === 'done' && exitStatus === Exit.ok) this.active.delete(resource);
  }

  includes({ request, status }: OperationResult): boolean {
    const { resource, action, parameters } = request;
    if (action !== 'stop' || status !== 'noSecrets' || this.active.has(resource)) return false;
    return this.refused.has(resource) || isTrue(parameters[`CRM_meta_${PRECAUTION}`]);
  }
}
