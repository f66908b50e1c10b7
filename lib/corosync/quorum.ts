/** The rule of votequorum(5), for predictions and for operations on hosts. */

export interface PartitionVotes {
  /** A node counts the quorum device only if its own corosync-qdevice has the vote. */
  readonly members: readonly { readonly votes: number; readonly hasDeviceVote: boolean }[];
  readonly expected: number;
  readonly deviceVotes: number;
  readonly isTwoNode: boolean;
  /** The node that `auto_tie_breaker` prefers is a member. */
  readonly winsTie: boolean;
  /**
   * How many nodes the partition has lost. Unless that number is a quorum, Corosync rounds half of odd votes down for a
   * tie. The embedded engine does not, so omit it to ask for the quorum that both give.
   */
  readonly lostNodes?: number;
}

/** Whether every member has quorum by its own count. */
export function isQuorate({ members, expected, deviceVotes, isTwoNode, winsTie, lostNodes }: PartitionVotes): boolean {
  if (members.length === 0) return false;
  const device = members.every(({ hasDeviceVote }) => hasDeviceVote) ? deviceVotes : 0;
  const total = members.reduce((sum, { votes }) => sum + votes, device);
  const roundsDown = lostNodes !== undefined && 2 * lostNodes <= expected;
  const half = roundsDown ? Math.floor(expected / 2) : expected / 2;
  return isTwoNode ? total >= 1 : total > half || (total === half && winsTie);
}
