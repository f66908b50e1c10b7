import type { MemberKey } from '../../../lib/clients/membership/membership.js';
import { Attendance } from './attendance.js';

/** Which disks a change requires, and how much of the journal they have stored. */
export class RequiredDisks {
  readonly attendance = new Attendance();
  /** Until the size of the cluster is known, the disks of all nodes in the partition are required. */
  configuredNodes = Number.POSITIVE_INFINITY;
  /** By member, the sequence number up to which it has synced its journal. */
  private readonly stored = new Map<MemberKey, number>();
  /** The members that have announced a clean stop. */
  private readonly leaving = new Set<MemberKey>();

  /** A majority of the configured nodes, or all CIB managers of the partition if they are fewer. */
  get count(): number {
    return Math.min(this.attendance.size, Math.floor(this.configuredNodes / 2) + 1);
  }

  /** The highest sequence number that the required number of these members has stored. */
  storedBy(members: readonly MemberKey[]): number {
    const sequences = members.map((member) => this.stored.get(member) ?? 0).sort((a, b) => b - a);
    return sequences[this.count - 1] ?? 0;
  }

  noteStored(member: MemberKey, sequence: number): void {
    this.stored.set(member, sequence);
  }

  noteLeaving(member: MemberKey): void {
    this.leaving.add(member);
  }

  /**
   * Drop the state of members that have left. Stop waiting for a member that stopped cleanly while it held the
   * cluster's CIB, because it has no changes that the remaining members lack.
   * @returns the nodes of those members
   */
  regroup(members: readonly MemberKey[], formerHolders: readonly MemberKey[]): number[] {
    const stopped = formerHolders.filter((key) => this.leaving.has(key)).map((key) => Number.parseInt(key, 10));
    for (const node of stopped) this.attendance.stopAwaiting(node);
    for (const key of this.leaving) if (!members.includes(key)) this.leaving.delete(key);
    for (const key of this.stored.keys()) if (!members.includes(key)) this.stored.delete(key);
    return stopped;
  }

  /** Called when a round has chosen a CIB. No disk is known to have stored that CIB yet. */
  reset(): void {
    this.stored.clear();
  }
}
