/**
 * The sessions of systemd-logind. `su` opens one, so a service that an agent starts with it leaves the cluster's unit
 * for the session's scope. At shutdown systemd kills that scope without waiting for the cluster.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface LoginSession {
  /** The systemd unit, such as `session-c88.scope`. */
  readonly scope: string;
  readonly user: string;
  /** `su` or a similar program opened it. Inside another session they open none, so this is no person's login. */
  readonly isOfService: boolean;
  /** The program that opened it has exited. */
  readonly isClosing: boolean;
  /** Milliseconds since 1970. */
  readonly openedAt: number;
}

/** PAM services. */
const SWITCHES_USER = /^(?:su|runuser|sudo)(?:-[li])?$/;

/** @param runtime systemd's directory in /run */
export function loginSessions(runtime = '/run/systemd'): LoginSession[] {
  const directory = join(runtime, 'sessions');
  // The other files there are pipes, whose reading would block.
  const ids = unlessGone(() => readdirSync(directory))?.filter((name) => /^\w+$/.test(name)) ?? [];
  return ids.flatMap((id) => {
    const record = unlessGone(() => readFileSync(join(directory, id), 'utf8'));
    if (record === undefined) return [];
    const field = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(record)?.[1] ?? '';
    return {
      scope: `session-${id}.scope`,
      user: field('USER'),
      isOfService: SWITCHES_USER.test(field('SERVICE')),
      isClosing: field('STATE') === 'closing',
      openedAt: Number(field('REALTIME')) / 1000,
    };
  });
}

/** Undefined if a file cannot be read, as when its process or session has ended. */
export function unlessGone<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}
