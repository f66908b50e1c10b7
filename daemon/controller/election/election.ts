import type { GroupMember } from '../../../lib/clients/membership/membership.js';
import { isSameName } from '../../../lib/clients/membership/registry.js';
import { flag, listOf, maybe, number, object, text, type ValueOf } from '../../../lib/shape/shape.js';

/** The state that a controller announces in an election. */
export const CANDIDATE = object({
  node: number(),
  name: text(),
  boot: text(),
  featureSet: text(),
  /** Milliseconds. */
  uptime: number(),
  /** The controller's own term if it is the DC, otherwise the term in which it last joined a DC. */
  term: maybe(text()),
  isDc: flag(),
  /** The node has had quorum ever since it joined, so it has missed no fencing. */
  isEstablished: flag(),
  /** The node may be running resources. */
  hasServed: flag(),
  isLeaving: flag(),
  /** The controller is exiting, is being fenced, has just resigned as DC, or is a DC whose daemons hang. */
  isUnfit: flag(),
  /** Nodes with pending fencing, which may not know that they are targets. */
  fencingTargets: listOf(text()),
  /** The remote nodes that it is connected to, if any. */
  connections: maybe(listOf(text())),
});
export type Candidate = ValueOf<typeof CANDIDATE>;

function compareVersions(a: string, b: string): number {
  const left = a.split('.').map(Number);
  const right = b.split('.').map(Number);
  for (let at = 0; at < Math.max(left.length, right.length); at++) {
    const difference = (left[at] ?? 0) - (right[at] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/**
 * Choose the DC. All controllers apply this to the same candidates, and so agree without a vote. A node that
 * elected itself while it booted alone is no incumbent. Ties follow Pacemaker's order: the oldest feature set, the
 * longest uptime, the name.
 */
export function elect(candidates: readonly Candidate[]): Candidate | undefined {
  const hasFollowers = ({ term }: Candidate) => candidates.some((other) => !other.isDc && other.term === term);
  const targets = candidates.flatMap(({ fencingTargets }) => fencingTargets);
  const preferences: readonly ((candidate: Candidate) => boolean)[] = [
    ({ isUnfit, name }) => !isUnfit && !targets.some((target) => isSameName(target, name)),
    (candidate) => candidate.isEstablished,
    (candidate) => candidate.isDc && (candidate.hasServed || hasFollowers(candidate)),
    (candidate) => !candidate.isLeaving,
  ];
  const pool = preferences.reduce((rest, prefers) => (rest.some(prefers) ? rest.filter(prefers) : rest), candidates);
  const [best] = [...pool].sort(
    (a, b) =>
      compareVersions(a.featureSet, b.featureSet) ||
      b.uptime - a.uptime ||
      (a.name < b.name ? -1 : 1) ||
      a.node - b.node,
  );
  return best;
}

/** Identifies a group by its members, so that candidacies from an earlier membership are recognised. */
export const groupName = (members: readonly GroupMember[]): string =>
  members
    .map(({ node, pid }) => `${node}.${pid}`)
    .sort()
    .join(' ');
