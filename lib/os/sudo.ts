import { systemAccounts } from './accounts.js';
import type { Environment } from './environment.js';

/** The user who ran this command through sudo. */
export const sudoerOf = ({ SUDO_USER: user }: Environment): string | undefined =>
  user && user !== 'root' ? user : undefined;

/** Root's home directory, if this process is root's but `sudo -E` has kept the caller's HOME. */
export function rootHomeUnderSudo(env: Environment): string | undefined {
  const sudoer = sudoerOf(env);
  if (sudoer === undefined || process.geteuid?.() !== 0) return undefined;
  const accounts = systemAccounts();
  const home = accounts.byName(sudoer)?.home;
  return home !== undefined && home === env['HOME'] ? accounts.byName('root')?.home : undefined;
}
