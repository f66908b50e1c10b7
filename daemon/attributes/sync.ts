import { type GroupMember, type MemberKey, memberKey } from '../../lib/clients/membership/membership.js';
import type { Contribution } from './messages.js';

/**
 * Timeout for members to send their attributes. It takes effect through a group message, so it cannot expire while
 * delivery is stalled. That message is ignored if the membership has changed in the meantime.
 */
const SYNC_TIMEOUT_MS = 5000;

/**
 * When members join, each side sends its state as a contribution. Changes are held until all contributions have
 * arrived. Every member then merges them, at the same position in the message order.
 */
export class Synchronisation {
  /** All members of the group, and those that take part in this round. */
  private present: readonly GroupMember[] = [];
  private members: readonly GroupMember[] = [];
  /** The members whose state equals this one's. */
  private inSyncKeys = new Set<MemberKey>();
  private contributions: Map<MemberKey, Contribution> | undefined;
  private timeoutAt: number | undefined;

  constructor(private readonly self: MemberKey) {}

  get isUnderWay(): boolean {
    return this.contributions !== undefined;
  }

  get deadline(): number | undefined {
    return this.timeoutAt;
  }

  /** Identifies the round that a message belongs to. */
  get key(): string {
    return this.members.map(memberKey).sort().join(' ');
  }

  /** The members whose state equals this one's, including itself. */
  get inSync(): readonly GroupMember[] {
    return this.members.filter((member) => this.inSyncKeys.has(memberKey(member)));
  }

  /**
   * The group has changed.
   * @returns whether this member must send a contribution
   */
  change(members: readonly GroupMember[], joined: readonly GroupMember[], now: number): boolean {
    this.present = members;
    const present = new Set(members.map(memberKey));
    const joinedKeys = new Set(joined.map(memberKey));
    this.inSyncKeys = new Set([...this.inSyncKeys].filter((key) => present.has(key) && !joinedKeys.has(key)));
    this.inSyncKeys.add(this.self);
    // The last remaining member must still complete a round, because it may have no writer yet.
    const isLastMember = this.isUnderWay && members.length === 1;
    if (joined.length > 0 || isLastMember || members.some((member) => !this.inSyncKeys.has(memberKey(member)))) {
      return this.begin(members, now);
    }
    this.members = members;
    this.stop();
    return false;
  }

  private begin(members: readonly GroupMember[], now: number): boolean {
    this.members = members;
    this.contributions = new Map();
    this.timeoutAt = now + SYNC_TIMEOUT_MS;
    const [sender] = this.inSync;
    return sender !== undefined && memberKey(sender) === this.self;
  }

  /** @returns all contributions, once they cover every member */
  receive(contribution: Contribution, from: GroupMember): readonly Contribution[] | undefined {
    if (!this.contributions || contribution.members !== this.key) return undefined;
    // A sender that has not noticed the split wrongly claims to cover this partition's members too.
    const hasStaleView = !this.inSyncKeys.has(memberKey(from)) && contribution.covers.includes(this.self);
    const covers = contribution.covers.filter((key) => !hasStaleView || !this.inSyncKeys.has(key));
    const speaksFor = contribution.speaksFor.filter((_, at) => covers.includes(contribution.covers[at] as MemberKey));
    this.contributions.set(memberKey(from), { ...contribution, covers, speaksFor });
    if (this.silent().length > 0) return undefined;
    const contributions = [...this.contributions.values()];
    this.stop();
    // Members that were dropped from the round receive the same contributions.
    this.inSyncKeys = new Set(this.present.map(memberKey));
    return contributions;
  }

  private silent(): readonly GroupMember[] {
    const covered = new Set([...(this.contributions?.values() ?? [])].flatMap(({ covers }) => covers));
    return this.members.filter((member) => !covered.has(memberKey(member)));
  }

  /** A member has timed out, so the round restarts without the members that stayed silent. */
  dropSilent(members: string, now: number): boolean {
    if (!this.contributions || members !== this.key) return false;
    const silent = new Set(this.silent().map(memberKey));
    // Drop only the first silent member. The rest may have relied on it to send for them, so the next one sends now.
    const senders = this.members.filter((member) => silent.has(memberKey(member))).slice(0, 1);
    return this.begin(
      this.members.filter((member) => !senders.includes(member)),
      now,
    );
  }

  /** The timeout has been announced, and must not be announced again. */
  clearTimeout(): void {
    this.timeoutAt = undefined;
  }

  private stop(): void {
    this.contributions = undefined;
    this.timeoutAt = undefined;
  }
}
