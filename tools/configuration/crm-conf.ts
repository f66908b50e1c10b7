/** crm's preference files, and the one preference that pcs, crm_shadow and the web UI follow too. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { secretNamesWith } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import { readValues } from '../command/sections.js';
import { glob } from './glob.js';

type Environment = Readonly<Record<string, string | undefined>>;

/** crmsh used the second name before 2.2. */
const SYSTEM_FILES = ['/etc/crm/crm.conf', '/etc/crm/crmsh.conf'];

export const systemFile = (env: Environment): string | undefined =>
  env['CRM_SYSTEM_CONFIG_FILE'] || SYSTEM_FILES.find((name) => existsSync(name));

export const userDirectory = (env: Environment): string =>
  join(env['XDG_CONFIG_HOME'] || join(env['HOME'] ?? '/', '.config'), 'crm');

export const userFile = (env: Environment): string => env['CRM_CONFIG_FILE'] || join(userDirectory(env), 'crm.conf');

/** The names that the default, the system's file or the user's file declares secret. */
export function configuredSecrets(env: Environment = process.env): RegExp {
  const patterns = [systemFile(env), userFile(env)].flatMap((file) => (file ? patternsIn(file) : []));
  return secretNamesWith(patterns.map(glob));
}

function patternsIn(file: string): string[] {
  try {
    return (readValues(file).get('core.obscure_pattern') ?? '').split(/[\s|]+/).filter(Boolean);
  } catch (error) {
    // crm reports the error, and ignores the file too.
    if (error instanceof CibError) return [];
    throw error;
  }
}
