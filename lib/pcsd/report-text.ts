/** How pcs prints a report. pcsd runs pcs as a process, and reads the severity and the force code from that text. */

export const LABELS = { error: 'Error: ', warning: 'Warning: ', deprecation: 'Deprecation Warning: ' } as const;

/** Ends an error that an option overrides. */
export const overrideAdvice = (option: string): string => `use --${option} to override`;

export const USE_FORCE = overrideAdvice('force');
