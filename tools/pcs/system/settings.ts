import type { Context } from '../../../lib/command/context.js';
import { nodeFile } from '../../../lib/os/lab.js';

/**
 * Overrides a built-in path of pcs, for tests. For example, `PCS_SETTINGS_crm_resource_exec=/path` runs that program
 * instead of the embedded tool.
 */
export const setting = (env: Context['env'], name: string): string | undefined => env[`PCS_SETTINGS_${name}`];

/** A file's path: the setting's value, or else the node's default. */
export const placeOf = (env: Context['env'], name: string, defaultPath: string): string =>
  setting(env, name) ?? nodeFile(env, defaultPath);

/** A boolean setting, in Python's spelling. */
export const isSet = (env: Context['env'], name: string): boolean => setting(env, name) === 'True';
