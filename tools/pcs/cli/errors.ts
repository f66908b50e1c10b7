/** An invalid command line. Without a message, the command's usage is printed. */
export class CommandLineError extends Error {
  override readonly name = 'CommandLineError';

  constructor(
    message = '',
    readonly more: { readonly hint?: string; readonly usage?: boolean } = {},
  ) {
    super(message);
  }
}

/** The command failed. An empty message means that the errors were already reported. */
export class Refused extends Error {
  override readonly name = 'Refused';

  constructor(
    message = 'Errors have occurred, therefore pcs is unable to continue',
    /** Exit status. */
    readonly status = 1,
  ) {
    super(message);
  }
}
