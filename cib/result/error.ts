import { ERRNO, type ErrnoName, EXIT, type ExitCode, RC, type RcName, type ReturnCode } from './codes.js';

/** Errors that share a return code with others but must be distinguished. */
const SUBTYPES = {
  bad_xml: RC.unpack_error,
} as const;

export type ErrorCode = RcName | ErrnoName | keyof typeof SUBTYPES;

export interface SourceLocation {
  readonly line?: number;
  readonly column?: number;
  readonly file?: string;
  /** XPath of the element at fault. */
  readonly path?: string;
  /** The configuration object at fault, if the message names it and needs no further context. */
  readonly object?: string;
  /** The word of a statement that is at fault. */
  readonly word?: string;
}

/** An expected failure: what went wrong, where, and the code a caller or script sees. */
export class CibError extends Error {
  override readonly name = 'CibError';
  readonly code: ErrorCode;
  readonly place: SourceLocation;
  /** Further findings, a line each. */
  readonly details: readonly string[];

  constructor(code: ErrorCode, message?: string, place: SourceLocation = {}, details: readonly string[] = []) {
    super(message ?? returnCode(code).description);
    this.code = code;
    this.place = place;
    this.details = details;
  }

  get rc(): ReturnCode {
    return returnCode(this.code);
  }

  get exit(): ExitCode {
    return EXIT[this.rc.exit];
  }

  /** `file:line:column: message`, as far as known; `message at column N` for single-line input. */
  get located(): string {
    const { file, line, column } = this.place;
    const where = [file, line, line === undefined ? undefined : column].filter((part) => part !== undefined).join(':');
    if (where) return `${where}: ${this.message}`;
    return column === undefined ? this.message : `${this.message} at column ${column}`;
  }
}

export function returnCode(code: ErrorCode): ReturnCode {
  if (code in SUBTYPES) return SUBTYPES[code as keyof typeof SUBTYPES];
  if (code in RC) return RC[code as RcName];
  return ERRNO[code as ErrnoName];
}

/** Whether the input failed before parsing, because of its encoding, compression or size. */
export const isUnreadableInput = ({ code }: CibError): boolean => ['EILSEQ', 'compression', 'EFBIG'].includes(code);

/** The CibError for an exception of Node's file or socket calls. */
export function fromSystemError(error: unknown, message?: string): CibError {
  if (error instanceof CibError) return error;
  const { code, message: text } = error as NodeJS.ErrnoException;
  if (code !== undefined && code in ERRNO) return new CibError(code as ErrnoName, message);
  throw error instanceof Error ? error : new Error(text);
}

/**
 * Like `fromSystemError`, with the file name in the message.
 * @param file if the exception does not name it
 */
export function fromFileError(error: unknown, file?: string): CibError {
  const { code = '', path = file } = error as NodeJS.ErrnoException;
  const description = code in ERRNO ? ERRNO[code as ErrnoName].description : '';
  return fromSystemError(error, path === undefined ? description : `${file ?? path}: ${description}`);
}

/** @throws CibError with the file name, for a system error in `access` */
export function onFile<T>(file: string | undefined, access: () => T): T {
  try {
    return access();
  } catch (error) {
    throw fromFileError(error, file);
  }
}

/** A rejection handler that turns an expected failure into undefined, and passes on bugs. */
export function ignoreCibError(error: unknown): undefined {
  if (!(error instanceof CibError)) throw error;
}

/** Like `ignoreCibError`, for one error code only. */
export const ignoreCode =
  (...codes: ErrorCode[]) =>
  (error: unknown): undefined => {
    if (!(error instanceof CibError) || !codes.includes(error.code)) throw error;
  };

/** The result of a synchronous function; undefined if it throws a CibError. */
export function tryOrUndefined<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    return ignoreCibError(error);
  }
}

/** Adds the file name to any CibError that `read` throws. */
export function inFile<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new CibError(error.code, error.message, { ...error.place, file }, error.details);
  }
}

/** Several errors, which read as the first one with the others in its details. */
class ErrorList extends CibError {
  constructor(
    first: CibError,
    details: readonly string[],
    readonly errors: readonly CibError[],
  ) {
    super(first.code, first.message, first.place, details);
  }
}

/** The errors that `throwAll` has combined, or else the error itself. */
export const errorsIn = (error: CibError): readonly CibError[] =>
  error instanceof ErrorList ? error.errors.flatMap(errorsIn) : [error];

/** The most errors of one kind that are reported for one object. */
export const MAX_ERRORS = 100;

/**
 * Throws the first error, with the others in its details.
 * @throws CibError unless there are none
 */
export function throwAll(errors: readonly CibError[]): void {
  const [first, ...others] = errors;
  if (!first) return;
  const details = [...first.details, ...others.flatMap((error) => [error.located, ...error.details])];
  throw new ErrorList(first, details, errors);
}
