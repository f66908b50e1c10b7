import type { Candidates } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import type { CommonEffect } from './colocation/common-effect.js';
import { statesOf } from './nodes.js';

/** A working copy of node scores, which is later committed or discarded. */
export interface ScoreTable {
  readonly nodes: readonly Node[];
  /** Indexed like `nodes`: whether the node can run resources. */
  readonly up: readonly boolean[];
  /** Indexed like `nodes`. Updates replace the array, so that a caller can roll back. */
  scores: readonly number[];
  /** If set, additions are recorded here instead of being applied. */
  readonly effect?: CommonEffect;
}

/** Marks a node that became unusable while scores were summed. */
export const UNUSABLE = INFINITY_SCORE * -100;

export function tableOf(cluster: Cluster, { nodes, scores }: Candidates): ScoreTable {
  return { nodes, up: statesOf(cluster, nodes), scores: scores.slice() };
}

/** Whether any of the nodes can run resources, by its state and score. */
export function anyAvailable({ up, scores }: ScoreTable): boolean {
  for (let i = 0; i < scores.length; i++) if ((scores[i] as number) >= 0 && up[i]) return true;
  return false;
}

/** Copies a table's scores back to the candidates. */
export function commitScores(candidates: Candidates, { nodes, scores }: ScoreTable): void {
  if (nodes === candidates.nodes) {
    candidates.scores = scores.slice();
    return;
  }
  for (let i = 0; i < scores.length; i++) {
    const place = candidates.placeOf(nodes[i] as Node);
    if (place !== undefined) candidates.scores[place] = scores[i] as number;
  }
}
