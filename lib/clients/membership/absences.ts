import { type GroupMember, memberKey } from './membership.js';

/** By member key, how often a member has left the group. */
export type AbsenceCounts = Readonly<Record<string, number>>;

/** A partition that a member missed, as reported in a peer's greeting. */
export interface Split {
  readonly seenBy: number;
  readonly returned: AbsenceCounts;
}

/**
 * Finds partitions that only one side has seen. While Corosync forms a membership, a node can install a membership
 * without its peers and rejoin before they have installed one without it. That node sees its peers leave and join. The
 * peers see no change, and would never resynchronise with it. So each member reports to a returning peer how often it
 * has seen that peer leave.
 */
export class Absences {
  /** Leave counts by node id. Only a node's latest process can rejoin. */
  private readonly counts = new Map<number, { readonly pid: number; readonly count: number }>();
  /** Nodes that have greeted this process. Their first count may include an earlier process with the same id. */
  private readonly greetedBy = new Set<number>();
  /** The splits replayed since the last membership change. Several members report each split. */
  private readonly replayed = new Set<string>();

  /** @returns the counts of the members that have returned; undefined if none has */
  change(joined: readonly GroupMember[], left: readonly GroupMember[]): AbsenceCounts | undefined {
    this.replayed.clear();
    for (const member of left) {
      this.counts.set(member.node, { pid: member.pid, count: this.countOf(member) + 1 });
    }
    const returned = joined.filter((member) => this.countOf(member) > 0);
    if (returned.length === 0) return undefined;
    return Object.fromEntries(returned.map((member) => [memberKey(member), this.countOf(member)]));
  }

  /**
   * @param count how often the sender has seen this member leave, if it has just seen it return
   * @returns whether this member has missed that partition
   */
  greeted(from: GroupMember, count: number | undefined): boolean {
    const hasGreetedBefore = this.greetedBy.has(from.node);
    this.greetedBy.add(from.node);
    if (count === undefined || count <= this.countOf(from)) return false;
    this.counts.set(from.node, { pid: from.pid, count });
    return hasGreetedBefore;
  }

  /** @returns the members that were on the other side of a split; none if it has been replayed already */
  replay(split: Split, members: readonly GroupMember[], self: GroupMember): GroupMember[] {
    const id = JSON.stringify(split);
    if (this.replayed.has(id)) return [];
    this.replayed.add(id);
    const hasReturned = (member: GroupMember): boolean => memberKey(member) in split.returned;
    return members.filter((member) => hasReturned(member) !== hasReturned(self));
  }

  private countOf({ node, pid }: GroupMember): number {
    const known = this.counts.get(node);
    return known?.pid === pid ? known.count : 0;
  }
}
