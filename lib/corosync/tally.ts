/** Pure functions on the running votes: would the remaining nodes have quorum after a change? */

import type { Section } from './document.js';
import { isQuorate } from './quorum.js';
import { afterAllJoined, quorumOption, tieBreakersOf, totalVotes, votersIn, votesIn } from './votes.js';

export interface VotingMember {
  readonly id: number;
  readonly name: string;
  readonly votes: number;
  readonly hasDeviceVote: boolean;
}

/** The nodes that see each other, and the settings that their Corosync has loaded. */
export interface Tally {
  readonly members: readonly VotingMember[];
  readonly expected: number;
  readonly deviceVotes: number;
  readonly isTwoNode: boolean;
  /** The id of the node whose half wins under `auto_tie_breaker`. */
  readonly tieBreaker: number | undefined;
}

/** The quorum state that one node reports. */
export interface QuorumView extends Tally {
  readonly self: number;
  readonly isQuorate: boolean;
}

/** The "Quorum" figure that Corosync reports is unused: it is stale after a reload. */
export const hasQuorum = (tally: Tally): boolean =>
  isQuorate({ ...tally, winsTie: tally.members.some(({ id }) => id === tally.tieBreaker) });

export const withoutNodes = (tally: Tally, ids: readonly number[]): Tally => ({
  ...tally,
  members: tally.members.filter(({ id }) => !ids.includes(id)),
});

export const withoutDevice = (tally: Tally): Tally => ({ ...tally, deviceVotes: 0 });

/** The members without which the others have no quorum. */
export const essentialMembers = (tally: Tally): VotingMember[] =>
  tally.members.filter(({ id }) => !hasQuorum(withoutNodes(tally, [id])));

/** The same members after they have reloaded a corosync.conf. */
export function withConfiguration(tally: Tally, root: Section): Tally {
  const nodes = votersIn(root);
  const members = tally.members.map((member) => {
    const { votes } = nodes.find(({ id }) => id === member.id) ?? member;
    return { ...member, votes };
  });
  const { expected, device: deviceVotes, twoNode } = afterAllJoined({ ...votesIn(root), nodes: members });
  const isTwoNode = twoNode && nodes.length <= 2 && tally.tieBreaker === undefined;
  return { ...tally, members, deviceVotes, expected, isTwoNode };
}

/** With these, the expected votes depend on the cluster's history. */
const DYNAMIC_OPTIONS = ['last_man_standing', 'allow_downscale', 'expected_votes_tracking'];

/** Whether the running vote settings match a corosync.conf. */
export function matchesConfiguration(tally: Tally, root: Section): boolean {
  if (DYNAMIC_OPTIONS.some((name) => quorumOption(root, name) === '1')) return true;
  const { expected, deviceVotes, isTwoNode } = withConfiguration(tally, root);
  const highest = Math.max(expected, totalVotes(votersIn(root)) + deviceVotes);
  return tally.isTwoNode === isTwoNode && tally.expected >= expected && tally.expected <= highest;
}

/**
 * Parses `corosync-quorumtool -p -s`.
 * @returns undefined unless it lists the votes
 */
export function parseQuorumStatus(text: string, root: Section): QuorumView | undefined {
  const field = (name: string): string | undefined => new RegExp(`^${name}: +(.*)$`, 'm').exec(text)?.[1]?.trim();
  if (field('Quorate') === undefined) return undefined;
  const rows = [...text.matchAll(/^ *(\d+) +(\d+) +(?:(NR|N?A,N?V,N?MW) +)?(\S+)(?: \(votes (\d+)\))?/gm)].map(
    ([, id, votes, device = '', name = '', withheld]) => ({
      id: Number(id),
      name,
      votes: Number(withheld ?? votes),
      hasDeviceVote: device.includes(',V,'),
    }),
  );
  const members = rows.filter(({ id }) => id !== 0);
  if (members.length === 0 || field('Highest expected') === undefined) return undefined;
  const flags = field('Flags')?.split(' ') ?? [];
  const [preferred] = tieBreakersOf(quorumOption(root, 'auto_tie_breaker_node'), members);
  return {
    self: Number(field('Node ID')),
    isQuorate: field('Quorate') === 'Yes',
    members,
    expected: Number(field('Highest expected')),
    deviceVotes: totalVotes(rows) - totalVotes(members),
    isTwoNode: flags.includes('2Node'),
    tieBreaker: flags.includes('AutoTieBreaker') ? members.find(({ name }) => name === preferred)?.id : undefined,
  };
}
