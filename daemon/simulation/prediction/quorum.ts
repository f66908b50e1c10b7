/** What votequorum remembers from one membership to the next. */
import { type DeviceAlgorithm, hasQuorum, type QuorumVotes, totalVotes } from '../../protection/votes.js';

export interface QuorumState {
  readonly votes: QuorumVotes;
  readonly isQuorate: boolean;
  readonly isDeviceDown: boolean;
  /** The quorum device votes for another side of a split. */
  readonly isDeviceTaken: boolean;
}

export function nextQuorum(state: QuorumState, members: readonly string[]): QuorumState {
  const { nodes, waitForAll, lastManStanding, tieBreakers } = state.votes;
  const present = nodes.filter(({ name }) => members.includes(name));
  const device = state.isDeviceDown || state.isDeviceTaken ? 0 : state.votes.device;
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
