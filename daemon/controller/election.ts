import type { GroupMember } from '../clients/membership/membership.js';

/** What a controller says of itself when the group changes. */
export interface Candidate {
  readonly node: number;
  readonly name: string;
  readonly featureSet: string;
  /** Milliseconds that it has run. */
  readonly uptime: number;
  /** It coordinates the cluster, or its part of it, under this name. */
  readonly coordinates?: string | undefined;
  /** It has joined the cluster of that coordinator. */
  readonly follows?: string | undefined;
  readonly isLeaving: boolean;
}

function compareVersions(a: string, b: string): number {
  const [left, right] = [a.split('.').map(Number), b.split('.').map(Number)];
  for (let at = 0; at < Math.max(left.length, right.length); at++) {
    const difference = (left[at] ?? 0) - (right[at] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/**
 * Who coordinates the cluster. All controllers ask this about the same candidates, and so agree
 * without a vote. Who does it goes on; else Pacemaker's order counts: the oldest version, since it
 * cannot know what newer ones want; who has run longest; the name.
 */
export function elect(candidates: readonly Candidate[]): Candidate | undefined {
  const coordinating = candidates.filter(({ coordinates }) => coordinates !== undefined);
  const staying = candidates.filter(({ isLeaving }) => !isLeaving);
  const pool = [coordinating, staying, candidates].find(({ length }) => length > 0) ?? [];
  const [best] = [...pool].sort(
    (a, b) =>
      compareVersions(a.featureSet, b.featureSet) ||
      b.uptime - a.uptime ||
      (a.name < b.name ? -1 : 1) ||
      a.node - b.node,
  );
  return best;
}

/** Names a group by its members, so that what is said of one is never taken for another. */
const groupName = (members: readonly GroupMember[]): string =>
  members
    .map(({ node, pid }) => `${node}.${pid}`)
    .sort()
    .join(' ');

/** The controllers of a group, and what they have said of themselves since it last changed. */
export class Electorate {
  private members: readonly GroupMember[] = [];
  private readonly candidates = new Map<number, Candidate>();

  get nodes(): readonly number[] {
    return this.members.map(({ node }) => node);
  }

  /** The group has changed: all its members say anew who they are. @returns its name */
  begin(members: readonly GroupMember[]): string {
    this.members = members;
    this.candidates.clear();
    return groupName(members);
  }

  /** @returns all candidates once everybody has spoken; undefined before, and for what was said to another group */
  hear(group: string, from: number, candidate: Candidate): readonly Candidate[] | undefined {
    if (group !== groupName(this.members)) return undefined;
    this.candidates.set(from, candidate);
    return this.members.every(({ node }) => this.candidates.has(node)) ? [...this.candidates.values()] : undefined;
  }
}
