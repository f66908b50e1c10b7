/**
 * The stop after a start that has failed with new parameters. Only these reach what that start has left, but with a
 * typo in them the stop can fail too, which would get one node after another fenced. So a probe judges such a failure.
 */
import { Execution, Exit, isRejection } from '../../../cib/cluster/history/operation.js';
import type { ActionResult, ResourceAction } from '../../../lib/clients/executor/executor.js';
import { findsActive } from './resource-history.js';

interface Attempt {
  /** The stop with the last parameters that have worked. */
  readonly fallback: ResourceAction;
  /** Of the stop with the new parameters. */
  readonly failure?: ActionResult;
}

/** Either the next action to execute, or the result to record. */
export type NextStep = { readonly execute: ResourceAction } | { readonly result: ActionResult };

const findsNothing = ({ request, status, exitStatus }: ActionResult): boolean =>
  request.action === 'monitor' && status === 'done' && exitStatus === Exit.notRunning;

export class FailedStartStops {
  /** By the transition key, which all steps of a stop share. */
  private readonly attempts = new Map<string, Attempt>();

  /** The stop with this transition key has begun with the new parameters. */
  begin(fallback: ResourceAction): void {
    this.attempts.set(fallback.userData, { fallback });
  }

  next(result: ActionResult): NextStep {
    const { request, status, exitStatus } = result;
    const attempt = this.attempts.get(request.userData);
    if (!attempt) return { result };
    this.attempts.delete(request.userData);
    const { fallback, failure } = attempt;
    if (status === 'notConnected' || status === 'cancelled') return { result: { ...result, request: fallback } };
    if (!failure) {
      if (status === 'done' && exitStatus === Exit.ok) return { result };
      this.attempts.set(request.userData, { fallback, failure: result });
      return { execute: { ...request, action: 'monitor', startDelay: 0 } };
    }
    if (findsNothing(result) || isRejection(exitStatus, Execution[status])) return { execute: fallback };
    // A probe that fails too cannot tell a typo from a service that hangs. The executor marks any later failed stop.
    return { result: findsActive(result) ? failure : { ...failure, mayBeActive: true } };
  }
}
