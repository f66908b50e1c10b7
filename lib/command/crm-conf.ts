/** crm's preference files, and the preferences that other commands and the web UI follow too. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { SECRET_NAMES, secretNamesWith } from '../../cib/options/secrets.js';
import { tryOrUndefined } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { rootHomeUnderSudo } from '../os/sudo.js';
import { glob } from './glob.js';
import { currentValues, readValues, type Values, writeValues } from './ini-file.js';

/** crmsh used the second name before 2.2. */
const SYSTEM_FILES = ['/etc/crm/crm.conf', '/etc/crm/crmsh.conf'];

export const systemFile = (env: Environment): string | undefined =>
  env['CRM_SYSTEM_CONFIG_FILE'] || SYSTEM_FILES.find((name) => existsSync(name));

export const userDirectory = (env: Environment): string =>
  join(env['XDG_CONFIG_HOME'] || join(env['HOME'] ?? '/', '.config'), 'crm');

export const userFile = (env: Environment): string => env['CRM_CONFIG_FILE'] || join(userDirectory(env), 'crm.conf');

const LOGINS = 'core.hosts';

export const splitLogins = (value = ''): string[] => value.split(/[\s,]+/).filter(Boolean);

/** Under `sudo -E`, core.hosts stays in root's file, where peers record it and every form of sudo finds it. */
function rootFile(env: Environment): string | undefined {
  const home = env['CRM_CONFIG_FILE'] ? undefined : rootHomeUnderSudo(env);
  return home && userFile({ HOME: home });
}

/** @throws CibError `EINVAL` if a file is malformed */
export function readUserValues(env: Environment): Values {
  const values = readValues(userFile(env));
  const file = rootFile(env);
  const logins = file && readValues(file).get(LOGINS);
  // The first entry for a host counts.
  if (logins)
    values.set(LOGINS, [...new Set([logins, values.get(LOGINS)].flatMap((each) => splitLogins(each)))].join(', '));
  return values;
}

export function writeUserValues(env: Environment, values: Values): void {
  const file = rootFile(env);
  const logins = values.get(LOGINS);
  let own = values;
  if (file !== undefined && logins !== undefined) {
    writeValues(file, readValues(file).set(LOGINS, logins));
    own = new Map([...readValues(userFile(env)), ...[...values].filter(([name]) => name !== LOGINS)]);
  }
  if (own.size > 0) writeValues(userFile(env), own);
}

/** The `user@host` entries of core.hosts. */
export function configuredLogins(env: Environment): string[] {
  const file = systemFile(env);
  return splitLogins(tryOrUndefined(() => readUserValues(env).get(LOGINS) ?? (file && readValues(file).get(LOGINS))));
}

/** Matches secret attribute names: the defaults, the patterns in the system and user files, and `extra`. */
export function configuredSecrets(env: Environment = process.env, extra = ''): RegExp {
  const options = [systemFile(env), userFile(env)].map((file) => valueIn(file, 'core.obscure_pattern') ?? '');
  return obscuredNames([...options, extra].join(' ')) ?? SECRET_NAMES;
}

/** A mask asks for the names once for each text of a result. */
const NAMES_BY_OPTION = new Map<string, RegExp | undefined>();

/** The built-in names and those of a value of `core.obscure_pattern`. Undefined if that value is empty. */
export function obscuredNames(option: string): RegExp | undefined {
  if (!NAMES_BY_OPTION.has(option)) {
    const patterns = option.split(/[\s|,"']+/).filter(Boolean);
    NAMES_BY_OPTION.set(option, patterns.length > 0 ? secretNamesWith(patterns.map(glob)) : undefined);
  }
  return NAMES_BY_OPTION.get(option);
}

/** The entries of core.ignore_advice in the system's and the user's file. */
export const ignoredAdvice = (env: Environment): string[] =>
  [systemFile(env), userFile(env)].flatMap((file) => valueIn(file, 'core.ignore_advice')?.split(/[\s,]+/) ?? []);

/** Undefined if the file is malformed: crm reports that error, and ignores the file too. */
const valueIn = (file: string | undefined, name: string): string | undefined =>
  file && tryOrUndefined(() => currentValues(file).get(name));
