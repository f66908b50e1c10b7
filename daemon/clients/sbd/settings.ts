/** sbd's own default for `SBD_WATCHDOG_TIMEOUT`. */
export const DEFAULT_WATCHDOG_SECONDS = 5;

/** The argument of an option in `SBD_OPTS`; the last one counts. */
export const sbdOption = (env: NodeJS.ProcessEnv, letter: string): string | undefined =>
  new RegExp(`.*(?:^|\\s)-${letter}\\s*(\\S+)`).exec(env['SBD_OPTS'] ?? '')?.[1];
