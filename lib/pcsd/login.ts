import { systemAccounts } from '../os/accounts.js';
import { ADMINISTRATORS, type User } from './access.js';
import { type Attempts, failed, waitOf } from './attempts.js';
import type { PcsdHost } from './host.js';
import type { CheckPassword } from './passwords.js';

/** Passwords that are tried at a time: each takes a process. */
const TRIES = 4;

export type LogInResult =
  | { readonly kind: 'accepted'; readonly user: User }
  /** The password is wrong, or the user may not manage clusters: nobody is told which. */
  | { readonly kind: 'refused' }
  /** Others are trying, or this address has failed too often. */
  | { readonly kind: 'later'; readonly seconds: number };

export type LogIn = (name: string, password: string, address: string) => Promise<LogInResult>;

export function groupsOf(name: string): string[] {
  const accounts = systemAccounts();
  const account = accounts.byName(name);
  return account ? accounts.groupsOf(account) : [];
}

/** Undefined unless the account exists and is in the group haclient. */
export function administratorNamed(name: string): User | undefined {
  const groups = groupsOf(name);
  return groups.includes(ADMINISTRATORS) ? { name, groups } : undefined;
}

/** Log-ins by the system's accounts, for users in group haclient. */
export function loginTo(host: PcsdHost, checkPassword: CheckPassword): LogIn {
  let trying = 0;
  let attempts: Attempts = new Map();
  return async (name, password, address) => {
    const seconds = waitOf(attempts, address, host.now());
    if (seconds > 0 || trying >= TRIES) return { kind: 'later', seconds: Math.max(seconds, 1) };
    trying++;
    try {
      const isKnown = name !== '' && !/[\0-\x1f]/.test(name) && (await checkPassword(name, password));
      const user = isKnown ? administratorNamed(name) : undefined;
      if (!user) {
        attempts = failed(attempts, address, host.now());
        host.log('warning', `Failed login of '${name.replace(/[^\w.@-]/g, '?').slice(0, 64)}' from ${address}`);
        return { kind: 'refused' };
      }
      host.log('notice', `Successful login of '${name}' from ${address}`);
      return { kind: 'accepted', user };
    } finally {
      trying--;
    }
  };
}
