/** The error message for a change that is in effect on all nodes, but that too few of them could write to disk. */
import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { Reply } from './client.js';

const UNSTORED_MESSAGE =
  'the change is in effect, but too few nodes could write it to disk, so it may be lost when nodes restart; ' +
  "run 'crm status' to see which nodes are affected";
const VERSION_DETAIL = /^CIB version (\d+)\.(\d+)\.(\d+)$/;

export const unstoredError = ({ adminEpoch, epoch, numUpdates }: Version): CibError =>
  new CibError('cib_save', UNSTORED_MESSAGE, {}, [`CIB version ${adminEpoch}.${epoch}.${numUpdates}`]);

let listener: ((message: string) => void) | undefined;

/**
 * Makes an unstored change non-fatal, so that the command can finish and report it afterwards. Otherwise a restart
 * could abort after stopping the resource, and leave it down.
 */
export function onUnstoredChange(report: (message: string) => void): void {
  listener = report;
}

/** Treats an unstored change as a success if `onUnstoredChange` was called. Rethrows in all other cases. */
export function continueIfUnstored(error: unknown): Reply {
  const match = error instanceof CibError && error.code === 'cib_save' && VERSION_DETAIL.exec(error.details[0] ?? '');
  if (!match || !listener) throw error;
  listener(error.message);
  return { version: { adminEpoch: Number(match[1]), epoch: Number(match[2]), numUpdates: Number(match[3]) } };
}
