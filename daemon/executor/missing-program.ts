/** A package upgrade removes a program for a moment. If that failed a monitor or stop, its node would be fenced. */
import { Exit } from '../../cib/cluster/history/operation.js';
import type { ResourceAction } from '../../lib/clients/executor/executor.js';
import type { RunResult } from './core.js';

/** For how long after its first "not installed" an action is repeated. */
export const MISSING_PROGRAM_GRACE_MS = 30_000;
export const MISSING_PROGRAM_RETRY_MS = 1000;

/** A probe is reported at once, because its result only blocks the resource. */
export const lacksProgram = ({ action, interval }: ResourceAction, { status, exitStatus }: RunResult): boolean =>
  (action === 'stop' || (action === 'monitor' && interval > 0)) &&
  (status === 'notInstalled' || (status === 'done' && exitStatus === Exit.notInstalled));

export const missingProgramText = ({ action, resource }: ResourceAction): string =>
  `The ${action} of ${resource} reports "not installed"; repeating it for up to ${MISSING_PROGRAM_GRACE_MS / 1000}s`;
