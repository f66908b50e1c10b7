import {
  Execution,
  Exit,
  effectiveExit,
  isMasked,
  isRejection,
  PRECAUTION,
} from '../../cib/cluster/history/operation.js';
import { isProbe } from '../../cib/cluster/operations/key.js';
import { isTrue } from '../../cib/options/boolean.js';
import { SECRETS_FAILURE } from '../../cib/options/secrets.js';
import { isRemoteNode, type ResourceAction } from '../../lib/clients/executor/executor.js';
import type { RunResult } from './core.js';
import type { Marked } from './marks.js';

const ACTIVE: readonly number[] = [Exit.ok, Exit.runningPromoted, Exit.failedPromoted];

export const isStarting = ({ action }: ResourceAction): boolean => action === 'start' || action === 'migrate_from';

/** Whether a result shows that the resource may be active, or is stopped; undefined if it shows neither. */
export function showsActive(request: ResourceAction, { status, exitStatus }: RunResult): boolean | undefined {
  if (isStarting(request)) return isRejection(exitStatus, Execution[status]) ? undefined : true;
  if (status !== 'done') return undefined;
  if (request.action === 'stop') return exitStatus === Exit.ok ? false : undefined;
  if (request.action !== 'monitor') return undefined;
  if (exitStatus === Exit.notRunning) return false;
  return ACTIVE.includes(effectiveExit(exitStatus)) ? true : undefined;
}

/** The resources that this boot of the node has started or found running, and has not seen stopped since. */
export class StartedResources {
  /** The resources whose last start or probe has found no agent, or lacked a secret. */
  private readonly neverRun = new Set<string>();
  /** Those whose last probe has lacked a secret before the import. Another stack may have started them. */
  private readonly unseen = new Set<string>();

  constructor(readonly marked: Marked) {}

  /** @returns the result, corrected if the agent could not tell whether the resource runs */
  note(request: ResourceAction, outcome: RunResult): RunResult {
    const { resource, action, interval, agent } = request;
    // These end with the daemons.
    if (agent.standard === 'stonith' || isRemoteNode(agent)) return outcome;
    const isMissing = outcome.status === 'notInstalled';
    const lacksSecret = outcome.exitReason === SECRETS_FAILURE.reason;
    if (action === 'start') this.neverRun[isMissing || lacksSecret ? 'add' : 'delete'](resource);
    else if (lacksSecret && isProbe(action, interval)) this.neverRun.add(resource);
    if (action === 'start' || isProbe(action, interval))
      this.unseen[outcome.status === 'noSecrets' ? 'add' : 'delete'](resource);
    const isUnseen = this.unseen.has(resource) && !isTrue(request.parameters[`CRM_meta_${PRECAUTION}`]);
    // There is nothing to stop, and a failure would get the node fenced.
    if (
      action === 'stop' &&
      (isMissing || (lacksSecret && !isUnseen)) &&
      this.neverRun.has(resource) &&
      !this.marked.has(resource)
    )
      return { ...outcome, status: 'done', exitStatus: Exit.ok, exitReason: '' };
    const isActive = showsActive(request, outcome);
    if (isActive !== undefined) this.marked.set(resource, isActive);
    const isBlind =
      isProbe(action, interval) && (lacksSecret || isMasked(outcome.exitStatus, Execution[outcome.status]));
    return isBlind && this.marked.has(resource) ? { ...outcome, mayBeActive: true } : outcome;
  }
}
