import type { Candidates } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Candidate, Node } from '../../../cib/cluster/model/node.js';
import { isGuest } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { inHashOrder } from '../../../cib/order/hash.js';
import { sortAsList } from '../../../cib/order/sort.js';
import { compareCapacities } from './capacity.js';
import { assignedNode } from './destination.js';

/** Whether a node's state lets it run resources. */
export const isUp = (node: Node): boolean =>
  node.online && !node.shutdown && !node.unclean && !node.standby && !node.maintenance;

interface States {
  readonly nodes: readonly Node[];
  readonly up: readonly boolean[];
}

/** Caches the last node list of each cluster, since nearly all resources share it. */
const states = new WeakMap<Cluster, States>();

/** Whether each node can run resources. Cached, because node states rarely change during assignment. */
export function statesOf(cluster: Cluster, nodes: readonly Node[]): readonly boolean[] {
  let known = states.get(cluster);
  if (known?.nodes !== nodes) {
    known = { nodes, up: nodes.map(isUp) };
    states.set(cluster, known);
  }
  return known.up;
}

/** Must be called when a node's state changes. */
export const invalidateNodeStates = (cluster: Cluster): boolean => states.delete(cluster);

/** A guest node is available only if its container is assigned. */
export const hasHost = (node: Node): boolean => !isGuest(node) || assignedNode(node.remote.container) !== undefined;

export const isAvailable = (candidate: Candidate | undefined): candidate is Candidate =>
  candidate !== undefined && candidate.score >= 0 && isUp(candidate.node);

export function anyCandidateAvailable({ nodes, scores }: Candidates): boolean {
  for (let i = 0; i < nodes.length; i++) if ((scores[i] as number) >= 0 && isUp(nodes[i] as Node)) return true;
  return false;
}

type Ranked = Pick<Candidate, 'node' | 'score'>;

/** Compares by score, free capacity, load and name. Negative if the first is better. */
function compareCandidates(cluster: Cluster, a: Ranked, b: Ranked, active: Node | undefined): number {
  const scoreA = isUp(a.node) ? a.score : -INFINITY_SCORE;
  const scoreB = isUp(b.node) ? b.score : -INFINITY_SCORE;
  if (scoreA !== scoreB) return scoreA > scoreB ? -1 : 1;
  return compareEqual(cluster, a.node, b.node, active);
}

/** Breaks a tie by free capacity, load, current node and name. */
function compareEqual({ options }: Cluster, a: Node, b: Node, active: Node | undefined): number {
  const { placementStrategy } = options;
  if (placementStrategy !== 'minimal') {
    const room = placementStrategy === 'balanced' ? compareCapacities(a, b) : 0;
    if (room !== 0) return room;
    const load = a.assigned.length + a.omittedLoad - b.assigned.length - b.omittedLoad;
    if (load !== 0) return load;
    if (a === active) return -1;
    if (b === active) return 1;
  }
  return a.name < b.name ? -1 : Number(a.name > b.name);
}

/** Sorts the best candidates first. The current node wins among nodes of equal load. */
export function sortCandidates<T extends Ranked>(cluster: Cluster, candidates: T[], active?: Node): T[] {
  return sortAsList(candidates, (a, b) => compareCandidates(cluster, a, b, active));
}

/**
 * Sorts a resource's candidates, best first. With several utilization attributes the comparison is not
 * transitive, so the result matches Pacemaker's only if the initial order does.
 */
export function rankCandidates(cluster: Cluster, candidates: Candidates, active?: Node): Candidate[] {
  if (cluster.options.placementStrategy !== 'balanced') {
    return sortCandidates(cluster, candidates.values(), active);
  }
  return sortCandidates(cluster, candidatesInHashOrder(cluster, candidates).reverse(), active);
}

/** Caches the last order of each cluster, since nearly all resources share a node list. */
const orders = new WeakMap<Cluster, { readonly nodes: readonly Node[]; readonly order: readonly number[] }>();

/** Candidates in the iteration order of Pacemaker's hash table. */
export function candidatesInHashOrder(cluster: Cluster, candidates: Candidates): Candidate[] {
  const { nodes } = candidates;
  let known = orders.get(cluster);
  if (known?.nodes !== nodes) {
    known = { nodes, order: inHashOrder(nodes.map(({ id }, i) => [id, i] as const)).map(([, i]) => i) };
    orders.set(cluster, known);
  }
  return known.order.map((place) => candidates.at(place));
}

/** The best suitable candidate. */
export function bestCandidate(
  cluster: Cluster,
  candidates: Candidates,
  active?: Node,
  isSuitable: (node: Node) => boolean = () => true,
): Candidate | undefined {
  if (cluster.options.placementStrategy === 'balanced') {
    return rankCandidates(cluster, candidates, active).find(({ node }) => isSuitable(node));
  }
  const { nodes, scores } = candidates;
  let best = -1;
  let highest = 0;
  for (let i = 0; i < nodes.length; i++) {
    const node = nodes[i] as Node;
    const score = isUp(node) ? (scores[i] as number) : -INFINITY_SCORE;
    if (best >= 0 && score <= highest) {
      if (score < highest || compareEqual(cluster, node, nodes[best] as Node, active) >= 0) continue;
    }
    if (!isSuitable(node)) continue;
    best = i;
    highest = score;
  }
  return best < 0 ? undefined : candidates.at(best);
}

/** The parent's candidate for a node, or the resource's own if it has no parent. */
export const parentCandidate = ({ parent, candidates }: Resource, node: Node): Candidate | undefined =>
  (parent?.candidates ?? candidates).get(node);
