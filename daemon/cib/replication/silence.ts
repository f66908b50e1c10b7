import { type GroupMember, type MemberKey, memberKey } from '../../../lib/clients/membership/membership.js';

/** Ticks of a second. They do not pass while this daemon is itself busy or stopped. */
const PEER_TIMEOUT_TICKS = 10;

/**
 * Daemons that are in the process group but do not respond. The others go on as if such a daemon had left. It learns
 * that from the same message when it runs again, and then rejoins.
 */
export class Silence {
  /** The same on all members, since it changes only with the group's messages and membership. */
  private readonly excluded = new Set<MemberKey>();
  private awaited = '';
  private ticks = 0;
  private timeoutTicks = PEER_TIMEOUT_TICKS;

  get excludedMembers(): readonly MemberKey[] {
    return [...this.excluded];
  }

  excludes(member: GroupMember): boolean {
    return this.excluded.size > 0 && this.excluded.has(memberKey(member));
  }

  /** @param awaited members that this one cannot continue without @returns whether they have just timed out */
  tick(awaited: readonly MemberKey[]): boolean {
    const key = awaited.join(' ');
    this.ticks = key === this.awaited ? this.ticks + 1 : 1;
    this.awaited = key;
    return key !== '' && this.ticks % this.timeoutTicks === 0;
  }

  exclude(members: readonly MemberKey[]): void {
    for (const member of members) this.excluded.add(member);
  }

  /** A daemon that joins knows of no exclusions, so a join ends them all. */
  regroup(members: readonly GroupMember[], joined: readonly GroupMember[]): void {
    const present = new Set(members.map(memberKey));
    for (const key of this.excluded) if (joined.length > 0 || !present.has(key)) this.excluded.delete(key);
    if (joined.length > 0) this.awaited = '';
  }

  /** A daemon that returns was only slow, perhaps with a large CIB, and would time out again and again. */
  readmit(): void {
    this.excluded.clear();
    this.awaited = '';
    this.timeoutTicks *= 2;
  }

  /** All members are synchronised. */
  resetTimeout(): void {
    this.timeoutTicks = PEER_TIMEOUT_TICKS;
  }
}
