/** Checks that a network split leaves exactly one partition active. */
import { afterAllJoined, defaultVotes, disklessSbdResets, type QuorumVotes, totalVotes } from '../../corosync/votes.js';
import type { FencingPlan } from '../fencing-plan.js';
import { finding, type ProtectionFinding } from '../findings.js';
import { crm, setCorosync } from '../fixes.js';
import { membersOf, type Protection, setupsOf } from '../protection.js';

export function* checkVotes(protection: Protection, plans: readonly FencingPlan[]): Iterable<ProtectionFinding> {
  const { cluster, votes, configuredVotes, sbd } = protection;
  if (configuredVotes) yield* checkExpected(configuredVotes);
  if (configuredVotes) yield* checkTieBreaker(afterAllJoined(configuredVotes));
  const names = membersOf(cluster).map(({ name }) => name);
  const isDiskless = (setups: (node: string) => readonly ({ disks: readonly string[] } | undefined)[]): boolean =>
    names.some((node) =>
      sbd.has(node)
        ? setups(node).some((setup) => setup?.disks.length === 0)
        : plans.some(({ target, watchdog }) => target === node && watchdog !== undefined),
    );
  // sbd and the tie breaker both change only when Corosync restarts.
  if (isDiskless((node) => (configuredVotes ? [sbd.get(node)?.running] : setupsOf(sbd.get(node))))) {
    const assumed = cluster.options.noQuorumPolicy === 'ignore' && names.length === 2 ? defaultVotes(names) : undefined;
    yield* checkDiskless(votes ?? assumed);
  }
  if (configuredVotes && isDiskless((node) => [sbd.get(node)?.configured]))
    yield* checkDiskless(afterAllJoined(configuredVotes));
}

/** The possible vote totals of a partition with at least `minNodes` nodes. */
function possibleSums(nodes: QuorumVotes['nodes'], minNodes = 0): number[] {
  const maxNodesBySum = new Map([[0, 0]]);
  for (const { votes } of nodes)
    for (const [sum, count] of [...maxNodesBySum])
      maxNodesBySum.set(sum + votes, Math.max(count + 1, maxNodesBySum.get(sum + votes) ?? 0));
  return [...maxNodesBySum].flatMap(([sum, count]) => (count >= minNodes ? sum : []));
}

/** Nodes that start during a split have never seen the other side's votes. */
function* checkExpected({ nodes, expected, device, twoNode }: QuorumVotes): Iterable<ProtectionFinding> {
  const total = totalVotes(nodes);
  if (twoNode && nodes.length > 2) {
    const text = `two_node is set for ${nodes.length} nodes: both sides of a split can have quorum`;
    yield finding('quorum-on-both-sides', text, { fix: setCorosync('quorum.two_node', 0) });
  } else if (!twoNode && possibleSums(nodes).some((sum) => 2 * Math.min(sum, total - sum) > expected)) {
    const text = `expected_votes is ${expected}, but the nodes have ${total}: if they start during a split, both sides can have quorum`;
    yield finding('quorum-on-both-sides', text, { fix: setCorosync('quorum.expected_votes', total + device) });
  }
}

/** Corosync rounds half of the votes down, and judges the other partition's quorum by its node count, not its votes. */
function* checkTieBreaker({ nodes, expected, tieBreaker }: QuorumVotes): Iterable<ProtectionFinding> {
  const winner = nodes.find(({ name }) => name === tieBreaker);
  if (!winner || expected % 2 === 0 || expected !== totalVotes(nodes)) return;
  const half = Math.floor(expected / 2);
  const others = nodes.filter((node) => node !== winner);
  if (!possibleSums(others, others.length - half).includes(half - winner.votes)) return;
  const text = `auto_tie_breaker gives quorum to ${half} of ${expected} weighted votes, so both sides of a split can have it: turn it off while the cluster is stopped`;
  yield finding('quorum-on-both-sides', text, { inspect: crm('corosync', 'status', 'quorum') });
}

function* checkDiskless(votes: QuorumVotes | undefined): Iterable<ProtectionFinding> {
  if (!votes) return;
  const { nodes, device, tieBreaker, expected } = votes;
  const inspect = crm('corosync', 'status', 'quorum');
  if (nodes.length === 2 && nodes.every(({ name }) => disklessSbdResets(votes, [name]))) {
    const text =
      'with diskless SBD on two nodes, the loss or stop of either resets the other: add a qdevice, a disk or a node';
    yield finding('sbd-two-node', text, { inspect });
  } else if (nodes.length > 2 && device === 0 && !tieBreaker && possibleSums(nodes).includes(expected / 2)) {
    const text =
      'with diskless SBD, a split into equal halves resets all nodes: add a qdevice, or set auto_tie_breaker';
    yield finding('sbd-even-split', text, { inspect });
  } else if (device > 0 && possibleSums(nodes, nodes.length / 2).includes(expected / 2 - device)) {
    const text =
      'with diskless SBD, a split can reset all nodes, since the qdevice counts nodes and not votes: give each node one vote';
    yield finding('sbd-even-split', text, { inspect });
  }
}
