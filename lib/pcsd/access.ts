import { randomUUID } from 'node:crypto';

/** Who may do what here: users are known by tokens, which they get for their password. */

/** What a request needs. Who may write may read; `full` allows everything but what only hacluster may. */
export type Need = 'read' | 'write' | 'grant' | 'full';

export interface User {
  readonly name: string;
  readonly groups: readonly string[];
}

/** Members of this group may log in, and manage the cluster unless its settings say otherwise. */
export const ADMINISTRATORS = 'haclient';
/** May do everything. */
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

/** @returns the entries of the file; none if it is damaged: whoever it named has to log in again */
export function parseTokens(text: string): Token[] {
  const entries = parsed(text);
  const isToken = (entry: unknown): entry is Token => {
    const { token, username } = (entry ?? {}) as Partial<Token>;
    return typeof token === 'string' && token !== '' && typeof username === 'string';
  };
  return Array.isArray(entries) ? entries.filter(isToken) : [];
}

export interface Permission {
  readonly type: 'user' | 'group';
  readonly name: string;
  readonly allow: readonly string[];
}

const DEFAULT: readonly Permission[] = [{ type: 'group', name: ADMINISTRATORS, allow: ['read', 'write', 'grant'] }];

/**
 * May a user do what needs that permission?
 * @param settings text of `pcs_settings.conf`; undefined if there is none. A damaged one allows nobody but hacluster.
 */
export function isAllowed({ name, groups }: User, need: Need, settings: string | undefined): boolean {
  if (name === SUPERUSER) return true;
  // A token outlives the membership that was checked at login.
  if (!groups.includes(ADMINISTRATORS)) return false;
  const allowed = permissionsBy(settings)
    .filter((entry) => (entry.type === 'user' ? entry.name === name : groups.includes(entry.name)))
    .flatMap(({ allow }) => allow);
  return allowed.includes('full') || allowed.includes(need) || (need === 'read' && allowed.includes('write'));
}

/** Who may do what by the text of `pcs_settings.conf`, if there is one. */
export const permissionsBy = (settings: string | undefined): readonly Permission[] =>
  settings === undefined ? DEFAULT : permissionsIn(settings);

function permissionsIn(text: string): readonly Permission[] {
  const settings = parsed(text) as { permissions?: { local_cluster?: unknown } } | undefined;
  const found = settings?.permissions?.local_cluster;
  return Array.isArray(found) ? found.filter((entry): entry is Permission => Array.isArray(entry?.allow)) : [];
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
