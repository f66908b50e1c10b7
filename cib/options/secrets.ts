/** Replaces a secret value in any output. */
export const HIDDEN = '******';

/** The default of crm's `core.obscure_pattern`, and all that the daemons mask. */
export const SECRET_NAMES = /^passw/;

export const maskedValue = (name: string, value: string, secret: RegExp | undefined): string =>
  secret?.test(name) ? HIDDEN : value;
