/** Enumerates the splits of a cluster, to find those in which both sides have quorum. */

import { isQuorate } from '../../corosync/quorum.js';
import { entryOf, hasHalfOfVotes, type NodeState, type NodeVotes, votesOf } from './nodes.js';

/** Nodes that differ at most in their own number of votes. */
interface Group {
  readonly votes: NodeVotes;
  readonly nodes: [NodeState, ...NodeState[]];
}

interface Side {
  readonly groups: readonly Group[];
  /** Identifies `groups`. */
  readonly key: string;
  readonly names: readonly string[];
  readonly total: number;
}

type Member = { readonly group: Group; readonly node: NodeState };
type Split = readonly [Side, Side];

/** Two nodes that can be on different sides, both with quorum. */
export interface Rivalry {
  readonly nodes: readonly [string, string];
  readonly sides: readonly [readonly string[], readonly string[]];
  readonly risk: number;
}

/** Two nodes that list only each other settle a split by a fencing race, unless they are apart already. */
const RISK = { settledByRace: 0, apartButWaiting: 1, apart: 2, unsettled: 3 };

function groupsOf(nodes: readonly NodeState[]): Group[] {
  const voters = nodes.map((node) => ({ node, votes: node.running ?? votesOf(node.file) }));
  const groups = new Map<string, Group>();
  for (const { node, votes } of voters.filter((each) => entryOf(each.votes, each.node))) {
    const roles = voters.map((other) => entryOf(other.votes, node) && breaksTie(other.votes, node));
    const key = JSON.stringify([votes, roles, node.access === 'unknown']);
    if (!groups.get(key)?.nodes.push(node)) groups.set(key, { votes, nodes: [node] });
  }
  return [...groups.values()];
}

const breaksTie = (votes: NodeVotes, node: NodeState): boolean =>
  votes.tieBreaker !== undefined && votes.tieBreaker === entryOf(votes, node)?.name;

/** Corosync ignores a node that its list lacks. */
const areConnected = (a: Group, b: Group): boolean =>
  Boolean(entryOf(a.votes, b.nodes[0]) && entryOf(b.votes, a.nodes[0]));

/** Each node joins either side, or is down. Splits with the same groups and votes count once. */
function splitsOf(groups: readonly Group[]): Split[] {
  const empty: Side = { groups: [], key: '', names: [], total: 0 };
  let splits: Split[] = [[empty, empty]];
  for (const [at, group] of groups.entries()) {
    const peers = groups.filter((other) => areConnected(group, other));
    for (const node of group.nodes) {
      const own = entryOf(group.votes, node)?.votes ?? 0;
      const joined = (side: Side): Side => {
        if (!side.groups.every((other) => peers.includes(other))) return side;
        const added = side.groups.includes(group)
          ? side
          : { groups: [...side.groups, group], key: `${side.key}${at},` };
        return { ...added, names: [...side.names, node.name], total: side.total + own };
      };
      const best = new Map<string, Split>();
      for (const [a, b] of splits)
        for (const split of [
          [a, joined(b)],
          [joined(a), b],
          [a, b],
        ] satisfies Split[]) {
          const key = `${split[0].key} ${split[1].key} ${split[0].total}`;
          if (split[1].total > (best.get(key)?.[1].total ?? -1)) best.set(key, split);
        }
      splits = [...best.values()];
    }
  }
  return splits;
}

/** Each member counts by its own settings, but the highest expected votes apply to all. */
function hasQuorum({ groups, names, total }: Side, hasDeviceVote: (votes: NodeVotes) => boolean): boolean {
  const expected = Math.max(...groups.map((each) => each.votes.expected));
  return groups.some(({ votes }) =>
    isQuorate({
      members: [{ votes: total, hasDeviceVote: hasDeviceVote(votes) }],
      expected,
      deviceVotes: votes.device,
      isTwoNode: votes.twoNode && votes.nodes.length <= 2 && votes.tieBreaker === undefined,
      winsTie: groups.some(({ nodes }) => breaksTie(votes, nodes[0])),
      lostNodes: votes.nodes.length - names.length,
    }),
  );
}

const membersOf = ({ groups }: Side): Member[] =>
  groups.flatMap((group) => group.nodes.map((node) => ({ group, node })));

function riskOf(pair: readonly [Member, Member]): number {
  if (!areConnected(pair[0].group, pair[1].group) || pair.some(({ group }) => group.votes.nodes.length > 2))
    return RISK.unsettled;
  const partitions = new Set(pair.flatMap(({ node }) => node.partition ?? []));
  if (partitions.size < 2 && pair.every(({ node }) => node.access !== 'unknown')) return RISK.settledByRace;
  return pair.some(({ group, node }) => !node.running && group.votes.waitForAll) ? RISK.apartButWaiting : RISK.apart;
}

/**
 * By the names of the two nodes. A stopped node counts as if it had started with its file.
 * @param assumesWorst half of the nodes' votes give unknown nodes quorum, as they may with an older file
 */
export function rivalriesIn(nodes: readonly NodeState[], assumesWorst = false): Map<string, Rivalry> {
  const found = new Map<string, Rivalry>();
  const seen = new Set<string>();
  const sizeOf = ([a, b]: Split): number => a.names.length + b.names.length;
  // The splits are symmetric, so the first side always gets the vote of its quorum device.
  for (const [a, b] of splitsOf(groupsOf(nodes)).sort((x, y) => sizeOf(y) - sizeOf(x))) {
    const hasOwnServer = ({ server }: NodeVotes): boolean =>
      a.groups.every(({ votes }) => votes.device === 0 || votes.server !== server);
    if (seen.has(`${a.key} ${b.key}`) || !hasQuorum(a, () => true)) continue;
    const unknown = nodes.filter(({ name, access }) => access === 'unknown' && b.names.includes(name));
    if (!hasQuorum(b, hasOwnServer) && !(assumesWorst && unknown.length === b.names.length && hasHalfOfVotes(unknown)))
      continue;
    seen.add(`${a.key} ${b.key}`);
    for (const one of membersOf(a))
      for (const other of membersOf(b)) {
        const names = [one.node.name, other.node.name] as const;
        const key = names.toSorted().join(' ');
        if (one.node !== other.node && !found.has(key))
          found.set(key, { nodes: names, sides: [a.names, b.names], risk: riskOf([one, other]) });
      }
  }
  return found;
}
