import { OperationError } from '../../cib/operations/failure.js';
import { CibError, type ErrorCode, returnCode, type SourceLocation } from '../../cib/result/error.js';

/** The wire format of a CibError. */
export function writeError(error: CibError): string {
  const { code, message, place, details } = error;
  const output = error instanceof OperationError ? error.output : undefined;
  return JSON.stringify({ code, message, place, details, output });
}

export function readError(body: string): CibError {
  const { code, message, place, details, output } = JSON.parse(body) as {
    code: ErrorCode;
    message: string;
    place: SourceLocation;
    details: string[];
    output?: string;
  };
  // A newer daemon may know codes that this client does not.
  const known = returnCode(code) ? code : 'EPROTO';
  return output === undefined
    ? new CibError(known, message, place, details)
    : new OperationError(known, message, output);
}
