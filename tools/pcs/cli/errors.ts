/** A command line that cannot be understood. Without a message the answer is the command's usage. */
export class CommandLineError extends Error {
  override readonly name = 'CommandLineError';

  constructor(
    message = '',
    readonly more: { readonly hint?: string; readonly usage?: boolean } = {},
  ) {
    super(message);
  }
}

/** The command cannot do what it was asked for; what stands against it is in the message, or was reported before (''). */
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
