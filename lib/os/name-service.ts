import { spawnSync } from 'node:child_process';

/**
 * Looks a key up through NSS.
 * @returns the line that getent(1) prints; empty if there is no such entry
 */
export type NameService = (database: 'passwd' | 'group' | 'initgroups', key: string) => string;

/** A fixed timeout is enough, because lookups do not depend on Corosync's timing. */
const LOOKUP_TIMEOUT_MS = 2000;
/** A change in a directory service takes effect within this time. */
const CACHE_LIFETIME_MS = 5000;
/** Lookups block the daemon, so a directory service that hangs is not queried again for this long. */
const BACKOFF_MS = 30_000;

/** @returns undefined on timeout */
function getent(database: string, key: string): string | undefined {
  const { status, signal, stdout } = spawnSync('/usr/bin/getent', ['--', database, key], {
    encoding: 'utf8',
    timeout: LOOKUP_TIMEOUT_MS,
    killSignal: 'SIGKILL',
  });
  if (signal) return undefined;
  return status === 0 ? stdout : '';
}

export function cachingNameService(lookUp = getent, now = () => performance.now()): NameService {
  const cache = new Map<string, string>();
  let expiresAt = 0;
  let retryAt = 0;
  return (database, key) => {
    if (now() < retryAt || !/^[^\0\n]{1,256}$/.test(key)) return '';
    if (now() >= expiresAt) {
      cache.clear();
      expiresAt = now() + CACHE_LIFETIME_MS;
    }
    const entry = cache.get(`${database} ${key}`) ?? lookUp(database, key);
    if (entry === undefined) retryAt = now() + BACKOFF_MS;
    else cache.set(`${database} ${key}`, entry);
    return entry ?? '';
  };
}
