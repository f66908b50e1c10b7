import type { Context } from '../../../lib/command/context.js';
import { nodeFile } from '../../../lib/os/lab.js';

/**
 * Paths that pcs has built in and that its tests replace: `PCS_SETTINGS_crm_resource_exec=/path` names the
 * program to ask in the place of what this process knows itself.
 */
export const setting = (env: Context['env'], name: string): string | undefined => env[`PCS_SETTINGS_${name}`];

/** Where this node has a file: where a setting says, or in its usual place. */
export const placeOf = (env: Context['env'], name: string, usual: string): string =>
  setting(env, name) ?? nodeFile(env, usual);

/** A setting that is on or off; they come as Python writes them. */
export const isSet = (env: Context['env'], name: string): boolean => setting(env, name) === 'True';
