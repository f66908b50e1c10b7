/** The answer to a change that is in effect on all nodes, but that too few of them could write to disk. */
import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { Reply } from './client.js';

const UNSTORED =
  'the change is in effect, but too few nodes could write it to disk, so it may be lost when nodes restart; ' +
  "run 'crm status' to see which nodes are affected";
const VERSION_DETAIL = /^CIB version (\d+)\.(\d+)\.(\d+)$/;

export const unstoredError = ({ adminEpoch, epoch, numUpdates }: Version): CibError =>
  new CibError('cib_save', UNSTORED, {}, [`CIB version ${adminEpoch}.${epoch}.${numUpdates}`]);

let listener: ((message: string) => void) | undefined;

/**
 * Lets this process continue after such a change, and report it at its end. A restart that stopped at its first step
 * would leave the resource down.
 */
export function onUnstoredChange(report: (message: string) => void): void {
  listener = report;
}

/** @throws the error, unless it is such an answer and the process continues after those */
export function continueIfUnstored(error: unknown): Reply {
  const match = error instanceof CibError && error.code === 'cib_save' && VERSION_DETAIL.exec(error.details[0] ?? '');
  if (!match || !listener) throw error;
  listener(error.message);
  return { version: { adminEpoch: Number(match[1]), epoch: Number(match[2]), numUpdates: Number(match[3]) } };
}
