/**
 * Bun takes settings of its engine from the environment alone, when a process begins: where others than the usual
 * ones pay, the process starts anew, as itself, with them set.
 */

/**
 * @param file what to execute: the process goes by its name
 * @returns only if there is nothing to do: the settings are there, or it cannot be
 */
export function restartWith(settings, file, ...words) {
  const { env, argv0 } = process;
  try {
    process.execve?.(file, [argv0, ...words], { ...env, ...settings });
  } catch {
    // Then it takes a little more
  }
}

/** Was this process started with such settings? What it starts itself is to be as ever. */
export function takeBack(settings) {
  const { env } = process;
  const isSet = Object.keys(settings).some((setting) => setting in env);
  for (const [setting, value] of Object.entries(settings)) if (env[setting] === value) delete env[setting];
  return isSet;
}
