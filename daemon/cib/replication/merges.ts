import { type GroupMember, memberKey } from '../../../lib/clients/membership/membership.js';

/**
 * Tracks whether this replica may be alone in its round. All members see a new process join, but a merge can be seen
 * by one side only. Until that merge is replayed, the other side performs the changes that this replica would resend.
 */
export class Merges {
  /** By node: only its latest process can return. */
  private readonly pids = new Map<number, number>();
  private isUnconfirmed = false;

  /** @returns whether others may have performed the changes that came back to this replica in its round so far */
  change(before: readonly GroupMember[], joined: readonly GroupMember[]): boolean {
    for (const { node, pid } of before) this.pids.set(node, pid);
    const present = new Set(before.map(memberKey));
    const isReplay = joined.some((member) => present.has(memberKey(member)));
    const isInDoubt = isReplay || this.isUnconfirmed;
    if (joined.length > 0)
      this.isUnconfirmed = !isReplay && joined.some(({ node, pid }) => this.pids.get(node) === pid);
    return isInDoubt;
  }

  /** The round is complete, so all members were in it. */
  finishRound(): void {
    this.isUnconfirmed = false;
  }
}
