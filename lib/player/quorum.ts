/** The state that votequorum keeps from one membership to the next. */
import { type DeviceAlgorithm, hasQuorum, type QuorumVotes, totalVotes } from '../corosync/votes.js';

export interface QuorumState {
  readonly votes: QuorumVotes;
  readonly isQuorate: boolean;
  readonly isDeviceDown: boolean;
  /** In a split, the quorum device may vote for another side, or be out of reach. */
  readonly deviceVote: 'granted' | 'taken' | 'unreachable';
}

export function nextQuorum(state: QuorumState, members: readonly string[]): QuorumState {
  const { nodes, waitForAll, lastManStanding, tieBreakers } = state.votes;
  const present = nodes.filter(({ name }) => members.includes(name));
  const device = state.isDeviceDown || state.deviceVote !== 'granted' ? 0 : state.votes.device;
  const total = totalVotes(present) + device;
  const votes = { ...state.votes, expected: Math.max(state.votes.expected, total) };
  // wait_for_all applies again after every loss of quorum.
  const isWaiting = waitForAll && !state.isQuorate && total < votes.expected;
  const isQuorate = !isWaiting && hasQuorum({ ...votes, device }, members);
  if (isQuorate && lastManStanding) votes.expected = total;
  if (isQuorate && 2 * total > votes.expected && tieBreakers)
    votes.tieBreaker = tieBreakers.find((name) => members.includes(name));
  return { ...state, votes, isQuorate };
}

/** The votes that `crm cluster init qdevice` would configure. */
export function withQuorumDevice(
  { nodes: given, twoNode, waitForAll }: QuorumVotes,
  deviceAlgorithm: DeviceAlgorithm,
): QuorumVotes {
  const nodes = given.map(({ name, votes }) => ({ name, votes }));
  const device = deviceAlgorithm === 'lms' ? totalVotes(nodes) - 1 : 1;
  return {
    nodes,
    device,
    deviceAlgorithm,
    expected: totalVotes(nodes) + device,
    twoNode: false,
    waitForAll: waitForAll && !twoNode,
  };
}
