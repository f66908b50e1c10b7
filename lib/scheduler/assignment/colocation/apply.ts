import { note } from '../../../../cib/cluster/log.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { contentOf } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import type { Cause } from '../../../../cib/cluster/model/score-trace.js';
import { addScores, INFINITY_SCORE } from '../../../../cib/number/score.js';
import { attributeClass, attributeClasses } from '../attribute.js';
import { anyAvailable, commitScores, tableOf } from '../score-table.js';

/** Updates a dependent's node scores from its primary's assignment. */
export function applyToScores(dependent: Resource, primary: Resource, colocation: Colocation): void {
  const { score } = colocation;
  const { assigned } = primary;
  if (!assigned && score < 0) return;
  const work = tableOf(dependent.cluster, dependent.candidates);
  const { nodes } = work;
  const scores = [...work.scores];
  const classes = attributeClasses(dependent.cluster, colocation.attribute);
  const wanted = attributeClass(assigned, classes, primary);
  for (let i = 0; i < scores.length; i++) {
    if (!assigned) scores[i] = addScores(-score, scores[i] as number);
    else if (attributeClass(nodes[i] as Node, classes, dependent) === wanted) {
      if (score < INFINITY_SCORE) scores[i] = addScores(score, scores[i] as number);
    } else if (score >= INFINITY_SCORE) scores[i] = -INFINITY_SCORE;
  }
  work.scores = scores;
  if (Math.abs(score) >= INFINITY_SCORE || anyAvailable(work)) {
    commitScores(dependent.candidates, work);
    const { scoreTrace } = dependent.cluster;
    if (!scoreTrace) return;
    const cause: Cause = { source: 'colocation', id: colocation.id, other: primary.id };
    for (const node of nodes) {
      const together = assigned !== undefined && attributeClass(node, classes, dependent) === wanted;
      if (!assigned) scoreTrace.add(dependent, node, -score, cause);
      else if (together === score < INFINITY_SCORE)
        scoreTrace.add(dependent, node, together ? score : -INFINITY_SCORE, cause);
    }
  } else {
    const text = `${dependent.id}: Rolling back scores from ${primary.id} (no available nodes)`;
    note(dependent.cluster, 'info', 'pcmk__apply_coloc_to_scores', text);
  }
}

/**
 * Updates an assigned dependent's promotion priority from its primary's assignment.
 * @returns the change in priority
 */
export function applyToPriority(dependent: Resource, primary: Resource, colocation: Colocation): number {
  const { score, primaryRole, dependentRole } = colocation;
  if (!dependent.assigned) return 0;
  if (primary.assigned && primaryRole !== Role.unknown && primaryRole !== roleHolder(primary).nextRole) return 0;
  const classes = attributeClasses(dependent.cluster, colocation.attribute);
  const together =
    attributeClass(dependent.assigned, classes, dependent) === attributeClass(primary.assigned, classes, primary);
  let sign = 1;
  if (!together) {
    if (score !== INFINITY_SCORE || dependentRole !== Role.promoted) return 0;
    sign = -1;
  } else if (dependentRole === Role.unpromoted) sign = -1;
  const delta = sign * score;
  dependent.priority = addScores(delta, dependent.priority);
  return delta;
}

/** Bans a dependent from all but the given nodes, and optionally adds their scores. */
export function restrictToNodes(
  dependent: Resource,
  nodes: ReadonlyMap<Node, number>,
  addTheirs: boolean,
  { id, primary }: Colocation,
): void {
  const { scoreTrace } = dependent.cluster;
  const { candidates } = dependent;
  candidates.nodes.forEach((node, i) => {
    const score = nodes.get(node);
    const added = addTheirs ? (score ?? -INFINITY_SCORE) : score === undefined ? -INFINITY_SCORE : 0;
    candidates.scores[i] = score === undefined ? -INFINITY_SCORE : addScores(candidates.scores[i] as number, added);
    scoreTrace?.add(dependent, node, added, { source: 'colocation', id, other: primary.id });
  });
}

export type Affects = 'nothing' | 'location' | 'role';

/** The resource whose role applies: for a bundle's container, the bundled resource. */
export function roleHolder(resource: Resource): Resource {
  return (resource.isReplicaContainer ? contentOf(resource) : undefined) ?? resource;
}

/**
 * Whether a colocation affects the dependent's location or role, given the assignments so far.
 * @param preview as if nothing were assigned yet
 */
export function affects(dependent: Resource, primary: Resource, colocation: Colocation, preview = false): Affects {
  if (!preview && primary.unassigned) return 'nothing';
  const { dependentRole, primaryRole } = colocation;
  const holder = roleHolder(dependent);
  if (dependentRole >= Role.unpromoted && holder.parent?.promotable && !holder.unassigned) return 'role';
  if (!preview && !dependent.unassigned) return 'nothing';
  if (dependentRole !== Role.unknown && dependentRole !== holder.nextRole) return 'nothing';
  if (primaryRole !== Role.unknown && primaryRole !== roleHolder(primary).nextRole) return 'nothing';
  return 'location';
}
