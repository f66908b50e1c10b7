import { CibError, type ErrorCode, returnCode, type SourceLocation } from '../../cib/result/error.js';

/** A CibError as it is sent. */
export function writeError({ code, message, place, details }: CibError): string {
  return JSON.stringify({ code, message, place, details });
}

export function readError(body: string): CibError {
  const { code, message, place, details } = JSON.parse(body) as {
    code: ErrorCode;
    message: string;
    place: SourceLocation;
    details: string[];
  };
  // A newer daemon may know codes that this client does not.
  return new CibError(returnCode(code) ? code : 'EPROTO', message, place, details);
}
