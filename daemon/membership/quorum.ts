/**
 * votequorum(5) as pure functions. All members of a configuration pass the same voter states, and so reach the same
 * decision.
 */
import type { NodeId } from './totem/packet.js';

export interface QuorumOptions {
  /** The votes of all nodes and the quorum device. */
  readonly expectedVotes: number;
  /** One of two nodes is quorate; fencing decides which survives. */
  readonly twoNode: boolean;
  /** Withhold quorum until all nodes have been members at the same time. */
  readonly waitForAll: boolean;
  /** Lower the expected votes after a node loss, if the rest stay quorate for the window. */
  readonly lastManStanding: boolean;
  /** In milliseconds. */
  readonly lastManStandingWindow: number;
  /** Selects the half that stays quorate in an even split. */
  readonly autoTieBreaker: 'lowest' | 'highest' | readonly NodeId[] | undefined;
  /** Lower the expected votes when nodes leave cleanly, down to the configured value. */
  readonly allowDownscale: boolean;
  /** Votes of a quorum device; 0 without one. */
  readonly deviceVotes: number;
}

/** The quorum state that a node sends at the start of a configuration. */
export interface Voter {
  readonly node: NodeId;
  readonly votes: number;
  readonly expectedVotes: number;
  /** Whether the node's previous partition was quorate. */
  readonly quorate: boolean;
  readonly memory: QuorumHistory;
}

/** A node's record of quorate partitions; empty after a restart. */
export interface QuorumHistory {
  /** The sequence of the last configuration in which the node sent its state. */
  readonly seen: number;
  /** The last partition that is known to have had quorum. */
  readonly last: Partition;
  /** Later partitions that ended before this node received all states. They may have been quorate. */
  readonly uncertain: readonly Partition[];
}

export interface Partition {
  /** The ring sequence; higher is more recent. */
  readonly sequence: number;
  readonly members: readonly NodeId[];
}

export interface Quorum {
  readonly quorate: boolean;
  readonly expectedVotes: number;
  readonly totalVotes: number;
  /** The votes required for quorum. */
  readonly quorum: number;
  /** Whether `wait_for_all` withholds quorum. */
  readonly waiting: boolean;
  /** Whether this is the only possible successor of the last quorate partition. */
  readonly succeeds: boolean;
  readonly partition: Partition;
  readonly memory: QuorumHistory;
}

const NO_PARTITION: Partition = { sequence: 0, members: [] };

/** The initial state. */
export const noQuorum = ({ expectedVotes, waitForAll }: QuorumOptions): Quorum => ({
  quorate: false,
  expectedVotes,
  totalVotes: 0,
  quorum: majority(expectedVotes),
  waiting: waitForAll,
  succeeds: false,
  partition: NO_PARTITION,
  memory: { seen: 0, last: NO_PARTITION, uncertain: [] },
});

const majority = (votes: number): number => Math.floor(votes / 2) + 1;

/** Record that the node has sent its state in a new configuration. Other members may now count its votes. */
export const recordStateSent = (current: Quorum, partition: Partition): Quorum => ({
  ...current,
  memory: { ...current.memory, seen: partition.sequence, uncertain: [...current.memory.uncertain, partition] },
});

/**
 * Calculate quorum for a configuration.
 * @param sequence its ring sequence
 * @param voters all its members
 * @param hasLeft whether a node has left cleanly since the last configuration
 */
export function countVotes(
  options: QuorumOptions,
  sequence: number,
  voters: readonly Voter[],
  hasLeft = false,
): Quorum {
  const totalVotes = voters.reduce((sum, { votes }) => sum + votes, 0);
  // Prefer the expected votes of quorate nodes to those of restarted or isolated ones.
  const quorate = voters.filter((voter) => voter.quorate);
  const reported = Math.max(...(quorate.length > 0 ? quorate : voters).map(({ expectedVotes }) => expectedVotes));
  const shrinks = options.allowDownscale && hasLeft && quorate.length > 0;
  const memory = mergeHistories(sequence, voters);
  const hasAllVotes = totalVotes + options.deviceVotes >= options.expectedVotes;
  return decide(options, {
    partition: { sequence, members: voters.map(({ node }) => node) },
    totalVotes,
    expectedVotes: Math.max(shrinks ? options.expectedVotes : reported, totalVotes),
    // After losing quorum, wait for all nodes again: another partition may have continued.
    waiting: options.waitForAll && quorate.length === 0,
    succeeds: hasAllVotes || [memory.last, ...memory.uncertain].every((before) => isSuccessor(options, voters, before)),
    memory,
  });
}

/** Lower the expected votes to the current total, as `last_man_standing` does after its window. */
export const lowerExpectedVotes = (options: QuorumOptions, current: Quorum): Quorum =>
  current.quorate ? decide(options, { ...current, expectedVotes: current.totalVotes }) : current;

/** Set the expected votes, at least to the current total. The operator vouches that no other partition is quorate. */
export const expectVotes = (options: QuorumOptions, current: Quorum, expectedVotes: number): Quorum =>
  decide(options, { ...current, expectedVotes: Math.max(expectedVotes, current.totalVotes), succeeds: true });

/** Add or remove the quorum device's votes for the current configuration. */
export function countDevice(options: QuorumOptions, current: Quorum, before: boolean, after: boolean): Quorum {
  const change = (Number(after) - Number(before)) * options.deviceVotes;
  return decide(options, { ...current, totalVotes: current.totalVotes + change });
}

type Count = Omit<Quorum, 'quorate' | 'quorum'>;

/**
 * A majority of all votes is sufficient. With a tie or `last_man_standing`, the partition must also be the successor of
 * the last quorate one. votequorum lacks this rule, and can give quorum to two partitions.
 */
function decide(options: QuorumOptions, count: Count): Quorum {
  const { partition, totalVotes, expectedVotes, memory } = count;
  const quorum = options.twoNode && partition.members.length <= 2 ? 1 : majority(expectedVotes);
  const isTie = options.autoTieBreaker !== undefined && totalVotes * 2 === expectedVotes;
  const isExclusive = count.succeeds || !(isTie || options.lastManStanding);
  const quorate = (totalVotes >= quorum || isTie) && isExclusive && (!count.waiting || totalVotes >= expectedVotes);
  const waiting = options.waitForAll && !quorate;
  if (!quorate) return { ...count, quorate, quorum, waiting };
  return { ...count, quorate, quorum, waiting, succeeds: true, memory: { ...memory, last: partition, uncertain: [] } };
}

/** Merge the quorum histories of a configuration's members. */
function mergeHistories(sequence: number, voters: readonly Voter[]): QuorumHistory {
  const last = voters.reduce((latest, { memory }) => laterOf(latest, memory.last), NO_PARTITION);
  const uncertain = new Map<string, Partition>();
  for (const { memory } of voters) {
    for (const partition of memory.uncertain) {
      if (partition.sequence <= last.sequence || voters.some((voter) => knowsOutcome(voter, partition))) continue;
      const key = partition.members.join(' ');
      uncertain.set(key, laterOf(uncertain.get(key) ?? NO_PARTITION, partition));
    }
  }
  return { seen: sequence, last, uncertain: [...uncertain.values()] };
}

const laterOf = (a: Partition, b: Partition): Partition => (b.sequence > a.sequence ? b : a);

/** Whether the voter was in the partition, and has not restarted since. */
const wasIn = ({ node, memory }: Voter, { sequence, members }: Partition): boolean =>
  members.includes(node) && memory.seen >= sequence;

/** Whether the voter knows a partition's outcome. It would have reported a quorate one as `last`. */
const knowsOutcome = (voter: Voter, partition: Partition): boolean =>
  wasIn(voter, partition) && !voter.memory.uncertain.some(({ sequence }) => sequence === partition.sequence);

/** Whether the voters include a majority of a partition, or the half with the tie-breaker. */
function isSuccessor(options: QuorumOptions, voters: readonly Voter[], partition: Partition): boolean {
  const all = partition.members;
  const present = voters.filter((voter) => wasIn(voter, partition)).map(({ node }) => node);
  if (present.length * 2 !== all.length) return present.length * 2 > all.length;
  const { autoTieBreaker: tieBreaker = 'lowest' } = options;
  if (all.length === 0) return true;
  if (tieBreaker === 'lowest') return present.includes(Math.min(...all));
  if (tieBreaker === 'highest') return present.includes(Math.max(...all));
  // The tie-breaker is the first listed node that was a member of that partition.
  const first = tieBreaker.find((node) => all.includes(node));
  return first !== undefined && present.includes(first);
}
