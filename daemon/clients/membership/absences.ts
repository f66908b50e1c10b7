import type { GroupMember } from './membership.js';

export const keyOf = ({ node, pid }: GroupMember): string => `${node}:${pid}`;

/** By member key, how often a member has left the group. */
export type AbsenceCounts = Readonly<Record<string, number>>;

/**
 * Finds partitions that only one side has seen. While Corosync forms a membership, a node can install one of its own
 * and return before the others have installed any without it. It sees them leave and join; they see nothing, and would
 * never resynchronise with it. So members tell those who return how often they have seen them leave.
 */
export class Absences {
  /** By node: only its latest process can return. */
  private readonly counts = new Map<number, { readonly pid: number; readonly count: number }>();
  /** Nodes that have greeted this process. Their first count may include an earlier process with the same id. */
  private readonly acquainted = new Set<number>();

  /** @returns the counts of the members that have returned; undefined if none has */
  change(joined: readonly GroupMember[], left: readonly GroupMember[]): AbsenceCounts | undefined {
    for (const member of left) {
      this.counts.set(member.node, { pid: member.pid, count: this.countOf(member) + 1 });
    }
    const returned = joined.filter((member) => this.countOf(member) > 0);
    if (returned.length === 0) return undefined;
    return Object.fromEntries(returned.map((member) => [keyOf(member), this.countOf(member)]));
  }

  /**
   * @param count how often the sender has seen this member leave, if it has just seen it return
   * @returns whether this member has missed that partition
   */
  greeted(from: GroupMember, count: number | undefined): boolean {
    const isAcquainted = this.acquainted.has(from.node);
    this.acquainted.add(from.node);
    if (count === undefined || count <= this.countOf(from)) return false;
    this.counts.set(from.node, { pid: from.pid, count });
    return isAcquainted;
  }

  private countOf({ node, pid }: GroupMember): number {
    const known = this.counts.get(node);
    return known?.pid === pid ? known.count : 0;
  }
}
