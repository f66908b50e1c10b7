import { isQuorate } from '../../corosync/quorum.js';

/** The settings of votequorum that decide which sets of nodes have quorum. */
export interface QuorumVotes {
  readonly nodes: readonly { readonly name: string; readonly votes: number; readonly lacksDeviceVote?: boolean }[];
  readonly expected: number;
  /** The votes that a quorum device casts; 0 without a working one. */
  readonly device: number;
  readonly twoNode: boolean;
  readonly waitForAll: boolean;
  /** With `auto_tie_breaker`: the node whose half of the cluster has quorum. */
  readonly tieBreaker?: string | undefined;
}

/** What `crm cluster init` and `pcs cluster setup` configure. */
export const defaultVotes = (names: readonly string[]): QuorumVotes => ({
  nodes: names.map((name) => ({ name, votes: 1 })),
  expected: names.length,
  device: 0,
  twoNode: names.length === 2,
  waitForAll: names.length === 2,
});

export function hasQuorum(
  { nodes, expected, device, twoNode, tieBreaker }: QuorumVotes,
  members: readonly string[],
): boolean {
  const present = nodes.filter(({ name }) => members.includes(name));
  return isQuorate({
    members: present.map(({ votes, lacksDeviceVote }) => ({ votes, hasDeviceVote: !lacksDeviceVote })),
    expected,
    deviceVotes: device,
    isTwoNode: twoNode,
    winsTie: members.some((name) => name === tieBreaker),
  });
}
