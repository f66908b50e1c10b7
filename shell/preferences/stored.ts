/** Options as read from a crm.conf, which crmsh or the user may have written. */
import { CibError } from '../../cib/result/error.js';
import type { Values } from '../../lib/command/ini-file.js';
import { checkValue, type Preference } from './preference.js';
import { PREFERENCES } from './table.js';

const preferenceNamed = (given: string): Preference | undefined =>
  PREFERENCES.find(({ name }) => name.toLowerCase() === given.toLowerCase());

/** crmsh ignores the case of names, and saves OCF_1_1_SUPPORT in lower case. */
export const withStandardNames = (values: Values): Values =>
  new Map([...values].map(([name, value]) => [preferenceNamed(name)?.name ?? name, value]));

/** Programs and directories are not checked, because a shared file may name some that this host lacks. */
const CHECKED_KINDS = ['boolean', 'choice', 'seconds'];

export function validValues(stored: Values, warn: (text: string) => void): Values {
  const values = withStandardNames(stored);
  for (const [name, value] of values) {
    const preference = preferenceNamed(name);
    if (!preference || !CHECKED_KINDS.includes(preference.kind)) continue;
    try {
      checkValue(preference, value.toLowerCase(), {});
      values.set(name, value.toLowerCase());
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      warn(`crm.conf: ignoring ${name}: ${error.message}`);
      values.delete(name);
    }
  }
  return values;
}
