/**
 * A probe that cannot tell whether a started resource runs is repeated as a recurring monitor, whose results are not
 * recorded. Once the agent can tell, the resource's history is erased, and the DC has it probed again.
 */
import { Exit, effectiveExit } from '../../../cib/cluster/history/operation.js';
import { isProbe } from '../../../cib/cluster/operations/key.js';
import type { ActionResult, ResourceAction } from '../../../lib/clients/executor/executor.js';
import { NO_TERM, writeKey } from '../transition/key.js';

/** The executor tells monitors apart by their intervals, and nobody configures this one. */
const INTERVAL_MS = 10_007;

/** It identifies a repetition to any controller, also to the next host of a remote connection. */
const KEY = writeKey({ action: -1, transition: 0, expected: Exit.notRunning, term: NO_TERM });

export const isRepetition = ({ userData }: ResourceAction): boolean => userData === KEY;

/** @returns undefined unless this is the result of such a probe */
export function repetitionOf({ request, mayBeActive }: ActionResult): ResourceAction | undefined {
  if (!mayBeActive || !isProbe(request.action, request.interval)) return undefined;
  // An ignored failure would be reported as a success.
  const { CRM_meta_max_fail_ignore: _, ...parameters } = request.parameters;
  return { ...request, parameters, interval: INTERVAL_MS, startDelay: INTERVAL_MS, userData: KEY };
}

const STATES: readonly number[] = [Exit.ok, Exit.notRunning, Exit.runningPromoted, Exit.failedPromoted];

/** Only a clear state ends the block. After any other error, a new probe would lead to a stop that may fail. */
export const showsState = ({ status, exitStatus }: ActionResult): boolean =>
  status === 'done' && STATES.includes(effectiveExit(exitStatus));
