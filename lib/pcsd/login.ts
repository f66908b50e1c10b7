import { systemAccounts } from '../os/accounts.js';
import { ADMINISTRATORS, type User } from './access.js';
import { type Attempts, recordFailure, retryDelaySeconds } from './attempts.js';
import type { PcsdHost } from './host.js';
import type { CheckPassword } from './passwords.js';

/** Each password check takes a process. */
const MAX_CONCURRENT_LOGINS = 4;
/** Automation authenticates from all nodes at once, and pcs does not retry. */
const MAX_QUEUED_LOGINS = 32;

export type LogInResult =
  | { readonly kind: 'accepted'; readonly user: User }
  /** The password is wrong, or the user is not in haclient. The client must not learn which. */
  | { readonly kind: 'refused' }
  /** Too many concurrent logins, or too many failures from this address. */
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

/** Authenticates system accounts in the group haclient. */
export function createLogin(host: PcsdHost, checkPassword: CheckPassword): LogIn {
  let running = 0;
  const queue: (() => void)[] = [];
  let attempts: Attempts = new Map();
  const check: LogIn = async (name, password, address) => {
    // Logins ahead of this one in the queue may have failed.
    const seconds = retryDelaySeconds(attempts, address, host.now());
    if (seconds > 0) return { kind: 'later', seconds };
    const isAuthenticated = name !== '' && !/[\0-\x1f]/.test(name) && (await checkPassword(name, password));
    const user = isAuthenticated ? administratorNamed(name) : undefined;
    if (!user) {
      attempts = recordFailure(attempts, address, host.now());
      host.log('warning', `Failed login of '${name.replace(/[^\w.@-]/g, '?').slice(0, 64)}' from ${address}`);
      return { kind: 'refused' };
    }
    host.log('notice', `Successful login of '${name}' from ${address}`);
    return { kind: 'accepted', user };
  };
  return async (name, password, address) => {
    const seconds = retryDelaySeconds(attempts, address, host.now());
    if (seconds > 0 || queue.length >= MAX_QUEUED_LOGINS) return { kind: 'later', seconds: Math.max(seconds, 1) };
    if (running < MAX_CONCURRENT_LOGINS) running++;
    else await new Promise<void>((resolve) => queue.push(resolve));
    try {
      return await check(name, password, address);
    } finally {
      const next = queue.shift();
      if (next) next();
      else running--;
    }
  };
}
