import { type GroupMember, memberKey } from '../../../lib/clients/membership/membership.js';

/**
 * Detects partition merges in which only this replica may have started a synchronisation round. All members see a new
 * process join, but a merge may be reported to one side only. Until the merge is replayed, the other side keeps
 * performing changes, including those that this replica would resend.
 */
export class Merges {
  /** The latest daemon PID of each node. Only that process can rejoin in a merge. */
  private readonly pids = new Map<number, number>();
  private isUnconfirmed = false;

  /** @returns whether peers may have performed the local changes that were delivered during the current round */
  change(before: readonly GroupMember[], joined: readonly GroupMember[]): boolean {
    for (const { node, pid } of before) this.pids.set(node, pid);
    const present = new Set(before.map(memberKey));
    const isReplay = joined.some((member) => present.has(memberKey(member)));
    const isInDoubt = isReplay || this.isUnconfirmed;
    if (joined.length > 0)
      this.isUnconfirmed = !isReplay && joined.some(({ node, pid }) => this.pids.get(node) === pid);
    return isInDoubt;
  }

  /** A completed round proves that all members took part in it. */
  finishRound(): void {
    this.isUnconfirmed = false;
  }
}
