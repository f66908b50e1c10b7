/**
 * Under sudo, whether to log in to a host as root or as sudo's caller. The answer outlives the command, because sshd
 * blocks a source after a few refused logins (`PerSourcePenalties`).
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A user's name, or undefined for ssh's default, which is root. */
type User = string | undefined;

export class SudoLogins {
  private readonly working = new Map<string, User>();
  private readonly directory: string;

  /** @param runDirectory only root may write there */
  constructor(
    private readonly sudoer: string,
    runDirectory: string,
  ) {
    this.directory = join(runDirectory, 'crm-ssh-logins');
  }

  /** Both logins, beginning with the one that worked last. */
  toTry(host: string): User[] {
    const isSudoerFirst = this.working.has(host) ? this.working.get(host) !== undefined : existsSync(this.markOf(host));
    return isSudoerFirst ? [this.sudoer, undefined] : [undefined, this.sudoer];
  }

  record(host: string, user: User): void {
    const [expected] = this.toTry(host);
    this.working.set(host, user);
    if (user === expected) return;
    try {
      mkdirSync(this.directory, { recursive: true, mode: 0o700 });
      if (user === undefined) rmSync(this.markOf(host), { force: true });
      else writeFileSync(this.markOf(host), '');
    } catch {
      // The next command only tries the other login first.
    }
  }

  private markOf(host: string): string {
    return join(this.directory, encodeURIComponent(`${this.sudoer}@${host}`));
  }
}
