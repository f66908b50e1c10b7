import { CibError, type ErrorCode } from '../result/error.js';

/** A failed operation with output for the user. */
export class OperationError extends CibError {
  constructor(
    code: ErrorCode,
    message: string | undefined,
    /** The XML that tools print: `<failed>` around the element that could not be created. */
    readonly output: string,
  ) {
    super(code, message);
  }
}
