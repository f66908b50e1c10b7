/** The errors for a change that is in effect, but that a restart or a merge may undo. */
import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { Reply } from './client.js';

const UNSTORED_MESSAGE =
  'the change is in effect, but too few nodes could write it to disk, so it may be lost when nodes restart; ' +
  "run 'crm status' to see which nodes are affected";
const MAY_ROLL_BACK_MESSAGE = 'the change was applied but may be rolled back: too few nodes have stored it';
const UNANSWERED_MESSAGE = 'the request was sent, so the change may have been applied';
const VERSION_DETAIL = /^CIB version (\d+)\.(\d+)\.(\d+)$/;

export const unstoredError = ({ adminEpoch, epoch, numUpdates }: Version, message = UNSTORED_MESSAGE): CibError =>
  new CibError('cib_save', message, {}, [`CIB version ${adminEpoch}.${epoch}.${numUpdates}`]);

/** The partition has quorum, but the CIB of the `absent` nodes could win a merge. */
export function contestedError(version: Version, absent: readonly string[], isFenceable: boolean): CibError {
  const nodes = absent.join(', ') || 'an absent node';
  const advice = isFenceable
    ? `until ${nodes} is fenced; run 'crm status' to see what delays that`
    : `until ${nodes} returns, which may have later changes; to give those up, run 'crm cib accept'`;
  return unstoredError(version, `the change is in effect, but it is provisional and may be lost ${advice}`);
}

/** The quorum was lost before a majority had stored the change. */
export const doubtfulError = (): CibError => new CibError('no_quorum', MAY_ROLL_BACK_MESSAGE);

/** The connection was lost, or the wait was given up, after a write had been sent. */
export const unansweredError = ({ code, message }: CibError): CibError =>
  new CibError(code, `${message}; ${UNANSWERED_MESSAGE}`);

/**
 * Whether a write that failed with this error is in effect, or may be, because its reply was lost.
 * A daemon's error arrives as code and message, and only the message tells `doubtfulError` from a refusal.
 */
export const mayBeInEffect = (error: unknown): boolean =>
  error instanceof CibError &&
  (['cib_save', 'ECOMM'].includes(error.code) ||
    error.message === MAY_ROLL_BACK_MESSAGE ||
    error.message.endsWith(UNANSWERED_MESSAGE));

/** Whether a write of this process has failed although it may be in effect. */
export let hasUncertainChange = false;

/** It returns false to let the write fail after all. */
type Listener = (message: string) => unknown;

let listener: Listener | undefined;

/**
 * Makes an unstored change non-fatal, so that the command can finish and report it afterwards. Otherwise a restart
 * could abort after stopping the resource, and leave it down.
 */
export function onUnstoredChange(report: Listener): void {
  listener = report;
}

/** Treats an unstored change as a success if `onUnstoredChange` was called. Rethrows in all other cases. */
export function continueIfUnstored(error: unknown): Reply {
  const match = error instanceof CibError && error.code === 'cib_save' && VERSION_DETAIL.exec(error.details[0] ?? '');
  hasUncertainChange ||= mayBeInEffect(error);
  if (!match || !listener || listener(error.message) === false) throw error;
  const version = { adminEpoch: Number(match[1]), epoch: Number(match[2]), numUpdates: Number(match[3]) };
  return { version, unstored: error.message };
}

let delayListener: ((reason: string) => void) | undefined;

/** Reports why a daemon keeps a request of this process waiting. */
export function onDelayedReply(report: (reason: string) => void): void {
  delayListener = report;
}

export const reportDelay = (reason: string): void => delayListener?.(reason);
