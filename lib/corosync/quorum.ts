/** The rule of votequorum(5), for predictions and for operations on hosts. */

export interface PartitionVotes {
  /** A node counts the quorum device only if its own corosync-qdevice has the vote. */
  readonly members: readonly { readonly votes: number; readonly hasDeviceVote: boolean }[];
  readonly expected: number;
  readonly deviceVotes: number;
  readonly isTwoNode: boolean;
  /** The node that `auto_tie_breaker` prefers is a member. */
  readonly winsTie: boolean;
}

/** Whether every member has quorum by its own count. */
export function isQuorate({ members, expected, deviceVotes, isTwoNode, winsTie }: PartitionVotes): boolean {
  if (members.length === 0) return false;
  const device = members.every(({ hasDeviceVote }) => hasDeviceVote) ? deviceVotes : 0;
  const total = members.reduce((sum, { votes }) => sum + votes, device);
  return isTwoNode ? total >= 1 : 2 * total > expected || (2 * total === expected && winsTie);
}
