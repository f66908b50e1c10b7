/** The argument of an option in `SBD_OPTS`; the last one counts. */
export const sbdOption = (env: NodeJS.ProcessEnv, letter: string): string | undefined =>
  new RegExp(`.*(?:^|\\s)-${letter}\\s*(\\S+)`).exec(env['SBD_OPTS'] ?? '')?.[1];

export const hasSbdDisks = (env: NodeJS.ProcessEnv): boolean =>
  Boolean(env['SBD_DEVICE']?.trim() || sbdOption(env, 'd'));
