import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Clone, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { addScores, INFINITY_SCORE } from '../../../../cib/number/score.js';
import { attributeClass, attributeClasses } from '../../assignment/attribute.js';
import { restrictToNodes } from '../../assignment/colocation/apply.js';
import { compatibleInstance } from '../../assignment/compatible.js';
import { assignedNode, assignedScore } from '../../assignment/destination.js';
import { kindOf } from '../kind.js';

/** Updates a dependent's scores from the nodes where the clone has the colocation's role. */
export function applyByRole(dependent: Resource, clone: Clone, colocation: Colocation): void {
  const nodes = new Map<Node, number>();
  for (const instance of clone.children) {
    const node = assignedNode(instance);
    if (!node || kindOf(instance).nextRole(instance) !== colocation.primaryRole) continue;
    addWhereEqual(dependent, clone, node, colocation);
    nodes.set(node, assignedScore(instance));
  }
  const bothPromoted = colocation.dependentRole === Role.promoted && colocation.primaryRole === Role.promoted;
  if (colocation.score >= INFINITY_SCORE && !bothPromoted) restrictToNodes(dependent, nodes, true, colocation);
}

function addWhereEqual(
  dependent: Resource,
  clone: Clone,
  node: Node,
  { id, attribute, score: added }: Colocation,
): void {
  if (added >= INFINITY_SCORE) return;
  const classes = attributeClasses(clone.cluster, attribute);
  const wanted = attributeClass(node, classes, clone);
  const { nodes, scores } = dependent.candidates;
  nodes.forEach((node, i) => {
    if (attributeClass(node, classes, dependent) !== wanted) return;
    scores[i] = addScores(scores[i] as number, added);
    clone.cluster.scoreTrace?.add(dependent, node, added, { source: 'colocation', id, other: clone.id });
  });
}

/**
 * Updates a dependent's promotion priority, depending on whether its node has an instance
 * in the colocation's role.
 * @returns the change in priority
 */
export function applyToPromotion(dependent: Resource, clone: Clone, colocation: Colocation): number {
  const { primaryRole: role, attribute, score } = colocation;
  if (compatibleInstance(dependent, clone.children, { role, current: false, attribute })) {
    dependent.priority = addScores(dependent.priority, score);
    return score;
  }
  if (score < INFINITY_SCORE) return 0;
  dependent.priority = -INFINITY_SCORE;
  return -INFINITY_SCORE;
}
