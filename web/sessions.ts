import { createHash, randomBytes } from 'node:crypto';
import type { User } from '../lib/pcsd/access.js';

/** Milliseconds after which a session that nobody uses is over. */
const LIFE = 12 * 3600 * 1000;
/** Sessions that are kept; the one that was used longest ago gives way. */
const MOST = 1000;

/** Who has logged in, by the secret in their cookie, of which only a digest is kept. */
export class Sessions {
  private readonly known = new Map<string, { readonly user: User; used: number }>();

  /** @returns the secret */
  begin(user: User, now: number): string {
    const secret = randomBytes(32).toString('base64url');
    this.known.set(digest(secret), { user, used: now });
    const [oldest] = this.known.keys();
    if (this.known.size > MOST && oldest !== undefined) this.known.delete(oldest);
    return secret;
  }

  /** Whose secret it is; the session is in use by this. */
  find(secret: string, now: number): User | undefined {
    const key = digest(secret);
    const found = this.known.get(key);
    this.known.delete(key);
    if (!found || now - found.used > LIFE) return undefined;
    found.used = now;
    this.known.set(key, found);
    return found.user;
  }

  end(secret: string): void {
    this.known.delete(digest(secret));
  }
}

const digest = (secret: string): string => createHash('sha256').update(secret).digest('base64');
