import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { candidate } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isCollective, primitivesIn } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { addScores, INFINITY_SCORE } from '../../../cib/number/score.js';
import { sortAsList } from '../../../cib/order/sort.js';
import { kindOf } from '../kinds/kind.js';
import { Walk } from './colocation/walk.js';
import { destinationOf, isUnderway, underwayTo } from './kept.js';
import { sortCandidates } from './nodes.js';

/** Scores by node index; -INFINITY where the resource is not allowed. */
type Scores = Int32Array;

/** The assignment order under utilization: by priority, then score on the current node, then other scores. */
export function sortForAssignment(cluster: Cluster): void {
  const nodes = sortCandidates(
    cluster,
    cluster.nodes.map((node) => candidate(node)),
  ).map(({ node }) => node);
  const known = new Map<Resource, Scores>();
  sortAsList(cluster.resources, (a, b) => {
    if (a.priority !== b.priority) return a.priority > b.priority ? -1 : 1;
    const scoresA = scoresOf(a, known);
    const scoresB = scoresOf(b, known);
    const here = current(a, scoresA) - current(b, scoresB);
    return here === 0 ? compareOn(nodes, scoresA, scoresB) : -here;
  });
}

/** Scores including those of the resource's primaries. They are constant during the sort. */
function scoresOf(resource: Resource, known: Map<Resource, Scores>): Scores {
  let scores = known.get(resource);
  if (scores) return scores;
  scores = new Int32Array(resource.cluster.nodes.length).fill(-INFINITY_SCORE);
  const table = kindOf(resource).addScores(resource, undefined, undefined, undefined, 1, {
    thisWith: true,
    walk: new Walk(resource),
  });
  for (let i = 0; i < (table?.nodes.length ?? 0); i++) {
    scores[table?.nodes[i]?.index ?? 0] = table?.scores[i] ?? -INFINITY_SCORE;
  }
  // A group has the scores of its last member, with those of the members before it.
  for (const part of isCollective(resource) ? [] : primitivesIn([resource])) {
    const index = isUnderway(part) ? destinationOf(part)?.index : undefined;
    if (index !== undefined) scores[index] = addScores(scores[index] as number, Math.max(0, part.stickiness));
  }
  known.set(resource, scores);
  return scores;
}

function current(resource: Resource, scores: Scores): number {
  const node = underwayTo(resource) ?? whereActive(resource).node;
  return node ? (scores[node.index] ?? -INFINITY_SCORE) : -INFINITY_SCORE;
}

function compareOn(nodes: readonly Node[], a: Scores, b: Scores): number {
  for (const { index } of nodes) {
    const difference = (a[index] as number) - (b[index] as number);
    if (difference !== 0) return -difference;
  }
  return 0;
}
