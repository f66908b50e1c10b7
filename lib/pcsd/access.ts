import { randomUUID } from 'node:crypto';
import { tryParseJson } from '../os/json.js';

/** pcsd's tokens and permissions. A user receives a token by logging in with a password. */

/** The permission that a request requires. `write` implies `read`, and `full` implies all others. */
export type AccessLevel = 'read' | 'write' | 'grant' | 'full';

export interface User {
  readonly name: string;
  readonly groups: readonly string[];
}

/** Members of this group may log in, and manage the cluster unless its settings say otherwise. */
export const ADMINISTRATORS = 'haclient';
/** Has all permissions. */
export const SUPERUSER = 'hacluster';

/** One entry of `pcs_users.conf`. */
export interface Token {
  readonly token: string;
  readonly username: string;
  readonly creation_date: string;
}

export const newToken = (username: string, now: number): Token => ({
  token: randomUUID(),
  username,
  creation_date: new Date(now).toISOString(),
});

/** @returns no tokens if the file is corrupt, so that their users must log in again */
export function parseTokens(text: string): Token[] {
  const entries = tryParseJson(text);
  const isToken = (entry: unknown): entry is Token => {
    const { token, username } = (entry ?? {}) as Partial<Token>;
    return typeof token === 'string' && token !== '' && typeof username === 'string';
  };
  return Array.isArray(entries) ? entries.filter(isToken) : [];
}

/**
 * Saves a copy of a tokens file if rewriting it would lose entries. Refusing to rewrite it would prevent every login.
 * @returns a warning if it is damaged
 */
export function backUpDamagedTokens(
  path: string,
  text: string,
  write: (path: string, text: string) => void,
): string | undefined {
  const entries = tryParseJson(text.trim() || '[]');
  if (Array.isArray(entries) && entries.length === parseTokens(text).length) return undefined;
  write(`${path}.damaged`, text);
  return `Unable to parse all tokens in '${path}'; its former content is in '${path}.damaged'`;
}

export interface Permission {
  readonly type: 'user' | 'group';
  readonly name: string;
  readonly allow: readonly string[];
}

const DEFAULT: readonly Permission[] = [{ type: 'group', name: ADMINISTRATORS, allow: ['read', 'write', 'grant'] }];

/** @param settings the text of `pcs_settings.conf`, if it exists. A corrupt file admits only hacluster. */
export function isAllowed({ name, groups }: User, level: AccessLevel, settings: string | undefined): boolean {
  if (name === SUPERUSER) return true;
  // A token outlives the membership that was checked at login.
  if (!groups.includes(ADMINISTRATORS)) return false;
  const allowed = effectivePermissions(settings)
    .filter((entry) => (entry.type === 'user' ? entry.name === name : groups.includes(entry.name)))
    .flatMap(({ allow }) => allow);
  return allowed.includes('full') || allowed.includes(level) || (level === 'read' && allowed.includes('write'));
}

/** The permissions in `pcs_settings.conf`, or the default if the file does not exist. */
export const effectivePermissions = (settings: string | undefined): readonly Permission[] =>
  settings === undefined ? DEFAULT : parsePermissions(settings);

function parsePermissions(text: string): readonly Permission[] {
  const settings = tryParseJson(text) as { permissions?: { local_cluster?: unknown } } | undefined;
  const found = settings?.permissions?.local_cluster;
  return Array.isArray(found) ? found.filter((entry): entry is Permission => Array.isArray(entry?.allow)) : [];
}
