/** Which sets of nodes have quorum. */
import { flag, listOf, maybe, number, object, oneOf, text, type ValueOf } from '../shape/shape.js';
import { type Section, sectionsAt, valueIn, valuesAt, valuesIn } from './document.js';
import { isQuorate } from './quorum.js';
import { hasDevice } from './stack.js';

const DEVICE_ALGORITHM = oneOf(['ffsplit', 'lms']);
export type DeviceAlgorithm = ValueOf<typeof DEVICE_ALGORITHM>;

/** The settings of votequorum. Snapshots store them, so a new field must be optional. */
export const QUORUM_VOTES = object({
  nodes: listOf(object({ name: text(), votes: number(), lacksDeviceVote: maybe(flag()) })),
  expected: number(),
  /** The votes that a quorum device casts; 0 without a working one. */
  device: number(),
  deviceAlgorithm: maybe(DEVICE_ALGORITHM),
  /** A tie breaker overrides it for Corosync, but not for sbd. */
  twoNode: flag(),
  waitForAll: flag(),
  /** With `auto_tie_breaker`: the node whose half of the cluster has quorum. */
  tieBreaker: maybe(text()),
  /** Candidates in order of preference. In a majority partition, the first that is a member becomes the tie breaker. */
  tieBreakers: maybe(listOf(text())),
  lastManStanding: maybe(flag()),
});
export type QuorumVotes = ValueOf<typeof QUORUM_VOTES>;

/** What `crm cluster init` and `pcs cluster setup` configure. */
export const defaultVotes = (names: readonly string[]): QuorumVotes => ({
  nodes: names.map((name) => ({ name, votes: 1 })),
  expected: names.length,
  device: 0,
  twoNode: names.length === 2,
  waitForAll: names.length === 2,
});

export const totalVotes = (nodes: QuorumVotes['nodes']): number => nodes.reduce((sum, { votes }) => sum + votes, 0);

/** Whether `members` have quorum. Assumes that the other nodes are down and do not compete for the quorum device. */
export function hasQuorum(
  { nodes, expected, device, twoNode, tieBreaker }: QuorumVotes,
  members: readonly string[],
): boolean {
  const present = nodes.filter(({ name }) => members.includes(name));
  return isQuorate({
    members: present.map(({ votes, lacksDeviceVote }) => ({ votes, hasDeviceVote: !lacksDeviceVote })),
    expected,
    deviceVotes: device,
    isTwoNode: twoNode && tieBreaker === undefined,
    winsTie: members.some((name) => name === tieBreaker),
  });
}

/**
 * Whether diskless sbd resets the nodes that are left after a loss. It ignores `no-quorum-policy`, and distrusts the
 * quorum that `two_node` gives a single node.
 */
export const disklessSbdResets = (
  votes: QuorumVotes,
  members: readonly string[],
  isQuorate = hasQuorum(votes, members),
): boolean => !isQuorate || (votes.twoNode && members.length === 1);

/**
 * @param setting of `auto_tie_breaker_node`
 * @returns the nodes' names, in the order of preference
 */
export function tieBreakersOf(
  setting: string | undefined,
  nodes: readonly { readonly id: number; readonly name: string }[],
): string[] {
  const ascending = nodes.toSorted((a, b) => a.id - b.id).map(({ name }) => name);
  if (setting === undefined || setting === 'lowest') return ascending;
  if (setting === 'highest') return ascending.reverse();
  return setting.split(/\s+/).flatMap((id) => nodes.find((node) => node.id === Number(id))?.name ?? []);
}

export const quorumOption = (root: Section, name: string): string | undefined =>
  valuesAt(root, `quorum.${name}`).at(-1);

/** An empty `node` section has no vote. */
export const votersIn = (root: Section): { id: number; name: string; votes: number }[] =>
  sectionsAt(root, ['nodelist', 'node'])
    .filter((node) => valuesIn(node).size > 0)
    .map((node) => ({
      id: Number(valueIn(node, 'nodeid')),
      name: valueIn(node, 'name') ?? valueIn(node, 'ring0_addr') ?? '',
      votes: Number(valueIn(node, 'quorum_votes') ?? 1),
    }));

/**
 * The votes of a node that has just started with a corosync.conf.
 * @param hasTieBreaker overrides the file for a running node, since a reload does not change `auto_tie_breaker`
 */
export function votesIn(root: Section, hasTieBreaker = quorumOption(root, 'auto_tie_breaker') === '1'): QuorumVotes {
  const nodes = votersIn(root);
  const given = quorumOption(root, 'device.votes');
  const device = hasDevice(root) ? Number(given ?? nodes.length - 1) : 0;
  // Corosync adds the device to the node list's total only if it has chosen the device's votes itself.
  const listed = totalVotes(nodes) + (given === undefined ? device : 0);
  const twoNode = quorumOption(root, 'two_node') === '1';
  const waitForAll = (quorumOption(root, 'wait_for_all') ?? (twoNode ? '1' : '0')) === '1';
  const breaksTies = hasTieBreaker && (listed % 2 === 0 || waitForAll);
  const tieBreakers = breaksTies ? tieBreakersOf(quorumOption(root, 'auto_tie_breaker_node'), nodes) : undefined;
  return {
    nodes: nodes.map(({ name, votes }) => ({ name, votes })),
    expected: Number(quorumOption(root, 'expected_votes')) || listed,
    device,
    ...(hasDevice(root) && { deviceAlgorithm: deviceAlgorithmOf(quorumOption(root, 'device.net.algorithm')) }),
    twoNode,
    waitForAll,
    tieBreaker: tieBreakers?.[0],
    tieBreakers,
    lastManStanding: quorumOption(root, 'last_man_standing') === '1',
  };
}

export const deviceAlgorithmOf = (setting: string | undefined): DeviceAlgorithm =>
  setting === 'lms' ? 'lms' : 'ffsplit';

/** Corosync raises the expected votes to the most that it has seen. */
export const afterAllJoined = (votes: QuorumVotes): QuorumVotes => ({
  ...votes,
  expected: Math.max(votes.expected, totalVotes(votes.nodes) + votes.device),
});
