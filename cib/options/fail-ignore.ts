/**
 * The operation meta attribute `max-fail-ignore`, defined separately from the cluster model so that the executor stays
 * small.
 */
export const MAX_FAIL_IGNORE = 'max-fail-ignore';

export const isFailIgnoreLimit = (value: string): boolean => /^\s*\d{1,6}\s*$/.test(value);

/** An invalid value gives 0, so no failures are ignored. */
export const failIgnoreLimit = (value = ''): number => (isFailIgnoreLimit(value) ? Number(value) : 0);
