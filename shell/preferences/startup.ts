import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { userDirectory, userFile } from '../../lib/command/crm-conf.js';
import type { Environment } from '../../lib/os/environment.js';

/** The rc file, which applies only if the user has no crm.conf. */
export function startupFile(env: Environment): string | undefined {
  if (existsSync(userFile(env))) return undefined;
  return [join(userDirectory(env), 'rc'), join(env['HOME'] ?? '/', '.crm.rc')].find((file) => existsSync(file));
}
