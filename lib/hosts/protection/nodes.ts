/** What is known of each node's Corosync. Nodes can have different files, and run with other votes than their file. */

import { parseLeniently } from '../../corosync/document.js';
import { afterAllJoined, type QuorumVotes, quorumOption, totalVotes, votersIn, votesIn } from '../../corosync/votes.js';

export type NodeEntry = ReturnType<typeof votersIn>[number];

export interface NodeVotes extends QuorumVotes {
  readonly nodes: readonly NodeEntry[];
  /** The qnetd host. Each gives its vote to one side. */
  readonly server: string | undefined;
}

export interface NodeState extends Pick<NodeEntry, 'id' | 'name'> {
  /**
   * A `member` does not answer, but another node's Corosync sees it. An `unknown` node may be off, or run in another
   * partition. The file and the votes of both are presumed to be the cluster's, and no step changes them.
   */
  readonly access: 'reachable' | 'member' | 'unknown';
  /** corosync.conf; undefined if there is none. */
  readonly file?: string | undefined;
  /** The file that it had when an earlier change skipped it. An operator may have replaced that since. */
  readonly recordedFile?: string | undefined;
  /** Undefined if Corosync is stopped. */
  readonly running?: NodeVotes | undefined;
  /** The lowest id among the members that it sees. */
  readonly partition?: number | undefined;
}

/** The nodes that are known to run Corosync. */
export const runningIn = ({ nodes }: { readonly nodes: readonly NodeState[] }): string[] =>
  nodes.flatMap(({ name, access, running }) => (running && access === 'reachable' ? name : []));

/** A renamed node keeps its id, and a file need not have ids. */
export const isSameNode = (a: Pick<NodeEntry, 'id' | 'name'>, b: Pick<NodeEntry, 'id' | 'name'>): boolean =>
  a.id === b.id || a.name === b.name;

export const entryOf = (votes: NodeVotes | undefined, node: Pick<NodeEntry, 'id' | 'name'>): NodeEntry | undefined =>
  votes?.nodes.find((entry) => isSameNode(entry, node));

/** By the node list that these nodes run with, and without a quorum device. */
export function hasHalfOfVotes(nodes: readonly NodeState[]): boolean {
  const votes = nodes[0]?.running;
  const own = totalVotes(nodes.flatMap((node) => entryOf(votes, node) ?? []));
  return votes !== undefined && 2 * own >= totalVotes(votes.nodes);
}

/** @param hasTieBreaker as for `votesIn` */
export function votesOf(file: string | undefined, hasTieBreaker?: boolean): NodeVotes {
  const root = parseLeniently(file);
  const votes = votesIn(root, hasTieBreaker);
  return {
    ...(quorumOption(root, 'expected_votes') ? votes : afterAllJoined(votes)),
    nodes: votersIn(root),
    server: quorumOption(root, 'device.net.host'),
  };
}
