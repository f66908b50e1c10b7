import { CibError, type ErrorCode } from '../../../cib/result/error.js';

/** A failure on a host. The message begins with the host's name, unless it is the local one. */
export class HostError extends CibError {
  constructor(
    code: ErrorCode,
    readonly host: string | undefined,
    readonly reason: string,
    details: readonly string[] = [],
  ) {
    super(code, host === undefined ? reason : `${host}: ${reason}`, {}, details);
  }
}

/** An error's text for output that already names the host. */
export const reasonOn = (host: string, error: CibError): string =>
  error instanceof HostError && error.host === host ? error.reason : error.message;
