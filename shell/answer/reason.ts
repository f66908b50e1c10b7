/** Why a command has failed, in a word that a program can act on. */
import { EXIT, type ExitName } from '../../cib/result/codes.js';
import type { CibError, ErrorCode } from '../../cib/result/error.js';

export const REASONS = [
  'not-found',
  'invalid',
  'conflict',
  'denied',
  'not-connected',
  'refused',
  'timeout',
  'failed',
] as const;

export type Reason = (typeof REASONS)[number];

/** An id that is taken is `invalid`: a `conflict` is worth another attempt, and this is not. */
const EXITS: Partial<Record<Reason, readonly ExitName[]>> = {
  'not-found': ['NOSUCH', 'NOHOST', 'NOINPUT', 'NOUSER', 'NOT_INSTALLED'],
  // A tool exits with SOFTWARE for EINVAL.
  invalid: ['USAGE', 'INVALID_PARAM', 'DATAERR', 'CONFIG', 'NOT_CONFIGURED', 'EXISTS', 'MULTIPLE', 'SOFTWARE'],
  conflict: ['OLD', 'DIGEST'],
  denied: ['INSUFFICIENT_PRIV', 'NOPERM'],
  'not-connected': ['DISCONNECT', 'UNAVAILABLE', 'NO_DC'],
  refused: ['QUORUM', 'UNSAFE', 'UNSATISFIED', 'UNIMPLEMENT_FEATURE'],
  timeout: ['TIMEOUT'],
};

/** The codes whose exit status says too little, or something else. */
const CODES: Partial<Record<Reason, readonly ErrorCode[]>> = {
  'not-found': ['ENOTDIR'],
  invalid: ['EILSEQ', 'ERANGE', 'E2BIG', 'EFBIG', 'EISDIR', 'ENAMETOOLONG'],
  conflict: ['diff_failed', 'diff_resync', 'EAGAIN', 'ESTALE'],
  denied: ['EPERM', 'EROFS'],
  'not-connected': ['EHOSTDOWN', 'EHOSTUNREACH', 'ENETDOWN', 'ENETUNREACH'],
  refused: ['ECANCELED', 'EALREADY', 'already', 'multiple'],
  failed: ['EBADF', 'EFAULT', 'ENOSYS', 'cs_internal'],
};

export const reasonOfExit = (status: number | undefined): Reason =>
  REASONS.find((reason) => EXITS[reason]?.some((name) => EXIT[name].number === status)) ?? 'failed';

export const reasonOf = (error: CibError): Reason =>
  REASONS.find((reason) => CODES[reason]?.includes(error.code)) ?? reasonOfExit(error.exit.number);
