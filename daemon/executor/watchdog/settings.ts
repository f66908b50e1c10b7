import { watchdogSeconds } from '../../../cib/options/watchdog.js';
import { hasSbdDisks, sbdOption } from '../../../lib/clients/sbd/settings.js';

export interface DisklessSbd {
  /** The watchdog timeout. */
  readonly seconds: number;
  /** The name that sbd uses instead of the host name. */
  readonly node: string | undefined;
}

/**
 * Reads sbd's settings from the environment.
 * @returns undefined if there are none, or if sbd uses disks
 */
export function disklessSbd(env: NodeJS.ProcessEnv): DisklessSbd | undefined {
  const option = (letter: string) => sbdOption(env, letter);
  const seconds = watchdogSeconds(option('1') ?? env['SBD_WATCHDOG_TIMEOUT']);
  if (seconds === undefined || hasSbdDisks(env)) return undefined;
  return { seconds, node: option('n') };
}
