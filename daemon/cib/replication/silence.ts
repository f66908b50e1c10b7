import { type GroupMember, type MemberKey, memberKey } from '../../../lib/clients/membership/membership.js';

/** One tick is a second. Ticks are not counted while this daemon is itself busy or stopped. */
const PEER_TIMEOUT_TICKS = 10;

/**
 * Tracks daemons that are in the process group but do not respond. The other members exclude such a daemon and continue
 * as if it had left. When it resumes, it receives the exclusion message and rejoins.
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

  /**
   * @param awaited the members that this replica is blocked on
   * @returns whether they have just timed out
   */
  tick(awaited: readonly MemberKey[]): boolean {
    const key = awaited.join(' ');
    this.ticks = key === this.awaited ? this.ticks + 1 : 1;
    this.awaited = key;
    return key !== '' && this.ticks % this.timeoutTicks === 0;
  }

  exclude(members: readonly MemberKey[]): void {
    for (const member of members) this.excluded.add(member);
  }

  /** A joining daemon does not know the current exclusions, so a join clears them on all members. */
  regroup(members: readonly GroupMember[], joined: readonly GroupMember[]): void {
    const present = new Set(members.map(memberKey));
    for (const key of this.excluded) if (joined.length > 0 || !present.has(key)) this.excluded.delete(key);
    if (joined.length > 0) this.awaited = '';
  }

  /**
   * Clear the exclusions and double the timeout. A daemon that returns was only slow, perhaps because of a large CIB,
   * and would otherwise time out repeatedly.
   */
  readmit(): void {
    this.excluded.clear();
    this.awaited = '';
    this.timeoutTicks *= 2;
  }

  /** Called when all members are synchronised. */
  resetTimeout(): void {
    this.timeoutTicks = PEER_TIMEOUT_TICKS;
  }
}
