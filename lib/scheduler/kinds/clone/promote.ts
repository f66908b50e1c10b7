import { mayHidePromotion } from '../../../../cib/cluster/blocks.js';
import { currentRole } from '../../../../cib/cluster/kinds/status.js';
import { configError, note } from '../../../../cib/cluster/log.js';
import { forbidEverywhere } from '../../../../cib/cluster/model/candidates.js';
import type { Location, Ticket } from '../../../../cib/cluster/model/constraint.js';
import type { Candidate, Node } from '../../../../cib/cluster/model/node.js';
import { cloneOf, groupOf, isPrimitive, topResource, within } from '../../../../cib/cluster/model/relations.js';
import type { Clone, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import type { Cause } from '../../../../cib/cluster/model/score-trace.js';
import { addScores, INFINITY_SCORE } from '../../../../cib/number/score.js';
import { sortAsList } from '../../../../cib/order/sort.js';
import { addTo } from '../../assignment/colocation/colocated-scores.js';
import { colocationsOf, colocationsWithThis, influences } from '../../assignment/colocation/lists.js';
import { byInstance } from '../../assignment/compare-instances.js';
import { assignedNode, assignedNodes } from '../../assignment/destination.js';
import { isIntendedPrimary } from '../../assignment/kept.js';
import { hasHost, isUp } from '../../assignment/nodes.js';
import { recordPromotion } from '../../assignment/score-output.js';
import { kindOf } from '../kind.js';
import { orphanedPrimaryNodes } from './orphans.js';
import { promotionScores } from './promotion-score.js';

/** Prefer nodes where instances would be promoted. */
export function addPromotionScores(clone: Clone): void {
  if (clone.promotionAdded) return;
  clone.promotionAdded = true;
  for (const instance of clone.children) {
    const { nodes, scores } = instance.candidates;
    const scoreOn = promotionScores(instance);
    nodes.forEach((node, i) => {
      if (!isUp(node)) return;
      const { score } = scoreOn(node);
      if (score > 0) {
        scores[i] = addScores(scores[i] as number, score);
        clone.cluster.scoreTrace?.add(instance, node, score, { source: 'promotion' });
      }
      if (score > instance.priority) instance.priority = score;
    });
  }
}

/** Choose which of the assigned instances are promoted. */
export function chooseRoles(clone: Clone): void {
  for (const candidate of clone.candidates.values()) candidate.count = 0;
  for (const instance of clone.children) setPriority(instance, clone);
  rankInstances(clone);
  const uncounted = new Set(
    clone.children.filter((each) => mayHidePromotion(each) || hasUnmanagedPrimary(each) || isAwaitedPrimary(each)),
  );
  const orphans = orphanedPrimaryNodes(clone).length;
  let promoted = 0;
  for (const instance of clone.children) {
    // These instances prevent new promotions, but cause no demotion.
    const usedSlots = promoted + (currentRole(instance) === Role.promoted ? 0 : uncounted.size + orphans);
    if (!setRole(instance, clone, usedSlots)) continue;
    promoted++;
    uncounted.delete(instance);
  }
}

/** An intended primary that has yet to start. Its agent may set the promotion score only then. */
function isAwaitedPrimary(instance: Resource): boolean {
  const node = isIntendedPrimary(instance) ? assignedNode(instance) : undefined;
  if (!node || promotionScores(instance)(node).known) return false;
  return [...within(instance)].some(
    (each) => isPrimitive(each) && (each.startPending || each.activeNodes.length === 0),
  );
}

/** Whether another instance may be promoted once this primitive has started, even if its agent sets no score. */
export function delaysPromotion(primitive: Resource): boolean {
  const instance = groupOf(primitive) ?? primitive;
  const isEligible = (each: Resource): boolean =>
    each.promotionPriority >= 0 && kindOf(each).nextRole(each) === Role.unpromoted;
  return isAwaitedPrimary(instance) && cloneOf(primitive)?.children.some(isEligible) === true;
}

const isUnmanagedPrimary = (resource: Resource): boolean =>
  resource.cluster.safeguards && isPrimitive(resource) && !resource.managed && resource.role === Role.promoted;

/**
 * The cluster cannot demote such an instance, so it counts against `promoted-max` even if it is not eligible for
 * promotion. Pacemaker promotes an additional instance.
 */
const hasUnmanagedPrimary = (instance: Resource): boolean => [...within(instance)].some(isUnmanagedPrimary);

/** Node maintenance makes only the members unmanaged. The group must keep its role too, for its dependents. */
const isUnmanagedPromotedGroup = ({ children }: Resource): boolean =>
  children.length > 0 && children.every(isUnmanagedPrimary);

/** Calculates an assigned instance's promotion priority. */
function setPriority(instance: Resource, clone: Clone): void {
  const kind = kindOf(instance);
  if (currentRole(instance) === Role.started) markStartedAsUnpromoted(instance);
  const nodes = assignedNodes(instance);
  const [node] = nodes;
  if (nodes.length > 1) {
    configError(clone.cluster, 'set_instance_priority', `Cannot promote non-colocated child ${instance.id}`, {
      code: 'constraint-ignored',
      id: clone.xml.id,
    });
    return;
  }
  if (!node) return;
  const role = kind.nextRole(instance);
  if (role === Role.started || role === Role.unknown) {
    const { score, known } = promotionScores(instance)(node);
    instance.priority = known ? score : -1;
    const cause = { source: 'promotion', detail: known ? undefined : 'the agent has set no promotion score' } as const;
    instance.cluster.scoreTrace?.add(instance, node, instance.priority, cause, 'promotion');
  } else if (role !== Role.promoted) instance.priority = -INFINITY_SCORE;
  addPromotedLocations(instance, instance.locations, node);
  addPromotedLocations(instance, clone.locations, node);
  for (const colocation of colocationsOf(instance)) {
    const { id, primary } = colocation;
    const delta = kind.applyAsDependent(instance, primary, colocation);
    clone.cluster.scoreTrace?.add(instance, node, delta, { source: 'colocation', id, other: primary.id }, 'promotion');
  }
  instance.promotionPriority = role === Role.promoted ? INFINITY_SCORE : instance.priority;
}

function markStartedAsUnpromoted(resource: Resource): void {
  if (resource.role === Role.started) resource.role = Role.unpromoted;
  for (const child of resource.children) markStartedAsUnpromoted(child);
}

function addPromotedLocations(instance: Resource, locations: readonly Location[], node: Node): void {
  for (const { id, constraint, role, nodes } of locations) {
    if (role !== Role.promoted) continue;
    const found = nodes.find((candidate) => candidate.node === node);
    if (!found) continue;
    if (found.score <= -INFINITY_SCORE) notePromotionBan(instance);
    instance.priority = addScores(instance.priority, found.score);
    instance.cluster.scoreTrace?.add(instance, node, found.score, { source: 'location', id, constraint }, 'promotion');
  }
}

function notePromotionBan(resource: Resource): void {
  for (const each of within(resource)) if (isPrimitive(each) && each.role === Role.promoted) each.banned = true;
}

/** Sorts instances by promotion priority, including the preferences of the Promoted role's dependents. */
function rankInstances(clone: Clone): void {
  if (clone.promotionConstrained) return;
  clone.promotionConstrained = true;
  clone.updatingCandidates = true;
  for (const instance of clone.children) {
    if (instance.promotionPriority < 0) continue;
    const candidate = candidateOf(instance, clone);
    if (candidate) candidate.score = addScores(instance.promotionPriority, candidate.score);
  }
  const { scoreTrace } = clone.cluster;
  const position = scoreTrace?.position ?? 0;
  const scoreOptions = { active: true, nonNegative: true };
  for (const colocation of colocationsWithThis(clone)) {
    if (colocation.primaryRole !== Role.promoted || !influences(colocation)) continue;
    addTo(clone, colocation.dependent, colocation, scoreOptions);
  }
  const ticket = missingTicket(clone);
  const cause: Cause = ticket ? { source: 'ticket', other: ticket.id } : { source: 'dependent' };
  if (ticket) {
    forbidEverywhere(clone, cause);
    notePromotionBan(clone);
  }
  scoreTrace?.rewind(position, new Set([clone]));
  for (const instance of clone.children) {
    const before = instance.promotionPriority;
    instance.promotionPriority = finalPriority(instance, clone);
    const node = assignedNode(instance);
    const gained = instance.promotionPriority - before;
    if (node) scoreTrace?.add(instance, node, gained, cause, 'promotion');
  }
  const byPlace = byInstance();
  sortAsList(clone.children, (a, b) => comparePromotion(a, b) || byPlace(a, b));
  clone.updatingCandidates = false;
}

function candidateOf(instance: Resource, clone: Clone): Candidate | undefined {
  const node = assignedNode(instance);
  return node && clone.candidates.get(node);
}

/** A ticket that the Promoted role requires, and that is revoked or in standby. */
export function missingTicket(clone: Clone): Ticket | undefined {
  // Pacemaker ignores a bundle's ticket constraints here, and promotes it at every site.
  const bundle = clone.cluster.safeguards ? clone.parent : undefined;
  const constraints = [...clone.tickets, ...(bundle?.tickets ?? [])];
  return constraints.find(({ role, ticket }) => role === Role.promoted && (!ticket.granted || ticket.standby))?.ticket;
}

function finalPriority(instance: Resource, clone: Clone): number {
  if ((!instance.managed && instance.nextRole === Role.promoted) || isUnmanagedPromotedGroup(instance))
    return INFINITY_SCORE;
  if (!assignedNode(instance)) return -INFINITY_SCORE;
  const candidate = candidateOf(instance, clone);
  return instance.promotionPriority < 0 || !candidate ? instance.promotionPriority : candidate.score;
}

function comparePromotion(a: Resource, b: Resource): number {
  if (a.promotionPriority !== b.promotionPriority) return a.promotionPriority > b.promotionPriority ? -1 : 1;
  const byRole = currentRole(b) - currentRole(a);
  if (currentRole(a) === Role.promoted || currentRole(b) === Role.promoted) return byRole;
  return (
    Number(isIntendedPrimary(b)) - Number(isIntendedPrimary(a)) ||
    byRole ||
    Number(isStarting(a)) - Number(isStarting(b))
  );
}

/** An instance counts as active during its start, but ranks behind one that can be promoted at once. */
const isStarting = (instance: Resource): boolean =>
  instance.cluster.inFlight.some(
    ({ task, resource }) => task === 'start' && [resource, resource?.parent].includes(instance),
  );

/** Sets an instance's next role. Returns whether it is Promoted. */
function setRole(instance: Resource, clone: Clone, promoted: number): boolean {
  recordPromotion(instance, assignedNode(instance));
  // An unmanaged clone keeps its surplus primaries. Pacemaker also promotes all its managed instances.
  const ignoresLimit = !clone.managed && (!clone.cluster.safeguards || currentRole(instance) === Role.promoted);
  const isEligible = instance.promotionPriority >= 0 && (promoted < clone.promotedMax || ignoresLimit);
  const chosen = isEligible ? promotionCandidate(instance) : undefined;
  if (!chosen) {
    setUnpromoted(instance);
    return false;
  }
  const { cluster } = instance;
  if (instance.role < Role.promoted && !cluster.quorate && cluster.options.noQuorumPolicy === 'freeze') {
    note(cluster, 'notice', 'set_instance_role', `Clone instance ${instance.id} cannot be promoted without quorum`);
    setUnpromoted(instance);
    return false;
  }
  chosen.count++;
  setPromoted(instance);
  return true;
}

function setUnpromoted(resource: Resource): void {
  resource.nextRole = assignedNodes(resource).length === 0 ? Role.stopped : Role.unpromoted;
  for (const child of resource.children) setUnpromoted(child);
}

function setPromoted(resource: Resource): void {
  if (resource.nextRole === Role.unknown) resource.nextRole = Role.promoted;
  for (const child of resource.children) setPromoted(child);
}

/** The clone's candidate for the instance's node, if the instance and all its members can be promoted there. */
function promotionCandidate(instance: Resource): Candidate | undefined {
  for (const child of instance.children) if (!promotionCandidate(child)) return undefined;
  const node = assignedNode(instance);
  if (!node) return undefined;
  const { cluster } = instance;
  const managed = instance.managed && !isUnmanagedPromotedGroup(instance);
  if (!managed) {
    if (currentRole(instance) !== Role.promoted) return undefined;
    const text = `Unmanaged instance ${instance.id} will be left promoted on ${node.name}`;
    note(cluster, 'notice', 'node_to_be_promoted_on', text);
  } else if (instance.priority < 0 || !isUp(node) || !hasHost(node)) return undefined;

  const clone = topResource(instance);
  const candidate = clone.candidates.get(node);
  if (!candidate) {
    const text = `${instance.id} can't be promoted because ${clone.id} is not allowed on ${node.name} (scheduler bug?)`;
    if (managed) note(cluster, 'error', 'node_to_be_promoted_on', text);
    return undefined;
  }
  const nodeLimit = clone.kind === 'clone' ? clone.promotedNodeMax : 0;
  return managed && candidate.count >= nodeLimit ? undefined : candidate;
}
