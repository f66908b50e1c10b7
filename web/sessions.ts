import { createHash, randomBytes } from 'node:crypto';
import type { User } from '../lib/pcsd/access.js';

const DEFAULT_IDLE_TIMEOUT_MS = 12 * 3600 * 1000;
/** Beyond this limit, the least recently used session is evicted. */
const MAX_SESSIONS = 1000;

/** Login sessions, keyed by a digest of the secret in the cookie. */
export class Sessions {
  private readonly known = new Map<string, { readonly user: User; used: number }>();

  constructor(private readonly idleTimeoutMs = DEFAULT_IDLE_TIMEOUT_MS) {}

  /** @returns the secret */
  begin(user: User, now: number): string {
    const secret = randomBytes(32).toString('base64url');
    this.known.set(digest(secret), { user, used: now });
    const [oldest] = this.known.keys();
    if (this.known.size > MAX_SESSIONS && oldest !== undefined) this.known.delete(oldest);
    return secret;
  }

  /** Returns the session's user, and with `isUse` resets its idle timeout. */
  find(secret: string, now: number, isUse = true): User | undefined {
    const key = digest(secret);
    const found = this.known.get(key);
    this.known.delete(key);
    if (!found || now - found.used > this.idleTimeoutMs) return undefined;
    if (isUse) found.used = now;
    this.known.set(key, found);
    return found.user;
  }

  end(secret: string): void {
    this.known.delete(digest(secret));
  }
}

const digest = (secret: string): string => createHash('sha256').update(secret).digest('base64');
