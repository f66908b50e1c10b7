import { warnOfOlderWords } from '../cli/older.js';
import type { Reports } from '../output/reports.js';
import { capitalized } from '../output/text.js';
import { currentRole } from './schema.js';

/** A typed role in the CIB's capitalization, and by its current name. */
export const normalRole = (typed: string): string => currentRole(capitalized(typed));

/** Translate Master and Slave, in any case, with a notice. Other words are returned as typed. */
export function translateRole(reports: Reports, typed: string): string {
  const role = normalRole(typed);
  if (role === capitalized(typed)) return typed;
  warnOfOlderWords(reports, [typed], [role]);
  return role;
}

/** `translateRole` for the option `role`. */
export function translateRoleOption(reports: Reports, options: ReadonlyMap<string, string>): Map<string, string> {
  return new Map([...options].map(([name, value]) => [name, name === 'role' ? translateRole(reports, value) : value]));
}
