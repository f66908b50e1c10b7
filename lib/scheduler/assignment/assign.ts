import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { note } from '../../../cib/cluster/log.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Candidate, Node } from '../../../cib/cluster/model/node.js';
import { isClone } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { INFINITY_SCORE, scoreText } from '../../../cib/number/score.js';
import { consume, release } from './capacity.js';
import { destinationOf } from './kept.js';
import { bestCandidate, isAvailable, isUp } from './nodes.js';
import { preferReadyBases } from './ready-bases.js';
import { recordUse } from './score-output.js';
import { forbidFullNodes } from './utilization.js';

/**
 * Assign a resource, or all primitives in it, to a node.
 * @param force even if the node is not available
 * @param stopIfFail whether to stop the resource if no node is available
 * @returns whether the assignment changed
 */
export function assign(
  resource: Resource,
  chosen: Candidate | undefined,
  force: boolean,
  stopIfFail: boolean,
): boolean {
  if (resource.children.length > 0) {
    let changed = false;
    for (const child of resource.children) if (assign(child, chosen, force, stopIfFail)) changed = true;
    return changed;
  }
  const candidate = force || (chosen && isUsable(chosen)) ? chosen : undefined;
  if (chosen && !candidate && stopIfFail) resource.nextRole = Role.stopped;
  const changed = resource.assigned !== candidate?.node;
  unassign(resource);
  resource.unassigned = false;
  if (!candidate) {
    if (stopIfFail) stop(resource);
    return changed;
  }
  const { node } = candidate;
  resource.assigned = node;
  resource.assignedScore = candidate.score;
  node.assigned.push(resource);
  candidate.count++;
  if (resource.utilization.size > 0) consume(node.utilization, resource);
  recordUse(resource, node);
  return changed;
}

/** An offline guest node is usable, because it comes online with its container. */
const isUsable = (candidate: Candidate): boolean =>
  candidate.score >= 0 && (isUp(candidate.node) || candidate.node.kind === 'guest');

function stop(resource: Resource): void {
  resource.nextRole = Role.stopped;
  for (const action of resource.actions) {
    if (action.task === 'stop') action.optional = false;
    else if (action.task === 'start' || isForActive(action)) action.runnable = false;
  }
}

/** Whether this is a recurring action for an active role. */
function isForActive({ intervalMs, meta }: Action): boolean {
  return intervalMs > 0 && meta.get('op_target_rc') !== '7';
}

/** Reverts the assignment of a resource and its descendants. */
export function unassign(resource: Resource): void {
  resource.unassigned = true;
  for (const child of resource.children) unassign(child);
  const { assigned: node } = resource;
  if (!node || resource.children.length > 0) return;
  resource.assigned = undefined;
  const position = node.assigned.lastIndexOf(resource);
  if (position >= 0) node.assigned.splice(position, 1);
  if (resource.utilization.size > 0) release(node.utilization, resource);
}

/** A candidate for a forced assignment, which ignores the resource's scores. */
export const asCandidate = (node: Node): Candidate => ({ node, score: node.score, count: 0, probe: node.probe });

/** Assign a primitive to its best node, if it has one. */
export function assignBest(primitive: Primitive, preferred: Node | undefined, stopIfFail: boolean): void {
  const mostCapable = forbidFullNodes(primitive);
  const wanted = preferred ?? migrationTargetOf(primitive) ?? mostCapable;
  if (!primitive.unassigned) return;
  const active = whereActive(primitive).node;
  const choose = (current: Node | undefined, tie = wanted): Candidate | undefined => {
    const best = bestCandidate(primitive.cluster, primitive.candidates, current);
    return best && (halfwayTo(primitive) ?? usable(primitive, tie, best) ?? preferCurrent(primitive, best, current));
  };
  let chosen = choose(active);
  const destination = destinationOf(primitive);
  // Without stickiness, the load decides a tie, as it would after the arrival.
  if (destination && chosen?.node !== active)
    chosen = choose(destination, primitive.stickiness > 0 ? (preferred ?? destination) : wanted);
  if (chosen && halfwayTo(primitive)) keptOnTarget.add(primitive);
  else if (chosen && chosen.node !== destination) chosen = preferReadyBases(primitive, chosen, destination);
  assign(primitive, chosen, false, stopIfFail);
}

/** Those that `halfwayTo` has placed. An abandoned migration no longer has a `migrationTarget`. */
const keptOnTarget = new WeakSet<Resource>();

/** Whether a resource stays on the target of its migration for now, although another node has a higher score. */
export const movesOn = (resource: Resource): boolean =>
  (resource.migrationTarget !== undefined || keptOnTarget.has(resource)) &&
  resource.candidates.scores.some((score) => score > resource.assignedScore);

/** A migration that is half done ends on its target if that is allowed, and the resource moves on from there. */
function halfwayTo({ cluster, candidates, migrationTarget }: Primitive): Candidate | undefined {
  const target = cluster.safeguards && migrationTarget ? candidates.get(migrationTarget) : undefined;
  return target && isAvailable(target) ? target : undefined;
}

/** The target of a migration in flight wins a tie, so that the rest of the plan stays as it was. */
function migrationTargetOf(primitive: Primitive): Node | undefined {
  return primitive.cluster.inFlight.find(({ resource }) => resource === primitive)?.target;
}

/** The preferred node's candidate, if it is available and has the best score. */
function usable({ candidates }: Primitive, wanted: Node | undefined, best: Candidate): Candidate | undefined {
  const candidate = wanted && candidates.get(wanted);
  return candidate && candidate.score >= best.score && isAvailable(candidate) ? candidate : undefined;
}

/** Breaks a tie in favour of the current node. */
function preferCurrent(primitive: Primitive, best: Candidate, active: Node | undefined): Candidate {
  const { parent, candidates } = primitive;
  // Instances of unique clones are spread by load instead
  if (isClone(parent) && parent.unique) return best;
  if (best.score <= 0 || !isUp(best.node) || !active || active.score < 0 || !isUp(active)) return best;
  let ties = 0;
  const { nodes, scores } = candidates;
  for (let i = 0; i < nodes.length; i++) if (scores[i] === best.score && isUp(nodes[i] as Node)) ties++;
  if (ties < 2) return best;
  const here = candidates.get(active);
  const chosen = here?.score === best.score ? here : best;
  const text = `Chose ${chosen.node.name} for ${primitive.id} from ${ties} nodes with score ${scoreText(best.score)}`;
  note(primitive.cluster, best.score >= INFINITY_SCORE ? 'warning' : 'info', 'assign_best_node', text);
  return chosen;
}
