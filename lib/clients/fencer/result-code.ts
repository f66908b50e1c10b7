import type { ErrorCode } from '../../../cib/result/error.js';
import type { ExecutionStatus } from '../executor/executor.js';

const CODES: Readonly<Partial<Record<ExecutionStatus, ErrorCode>>> = {
  cancelled: 'ECANCELED',
  timeout: 'ETIME',
  notInstalled: 'ENOENT',
  notSupported: 'ENOTSUP',
  notConnected: 'ENOTCONN',
  noFenceDevice: 'ENODEV',
  noSecrets: 'EACCES',
  invalid: 'EHOSTUNREACH',
};

/** The result code that Pacemaker reports for a failed fencing action. */
export const codeOf = (status: ExecutionStatus): ErrorCode => CODES[status] ?? 'ENODATA';
