import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { note } from '../../../cib/cluster/log.js';
import { type Candidates, forbidEverywhere } from '../../../cib/cluster/model/candidates.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Cause } from '../../../cib/cluster/model/score-trace.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { kindOf } from '../kinds/kind.js';
import { unassign } from './assign.js';
import { underwayTo } from './kept.js';
import { isUp, parentCandidate } from './nodes.js';

/** Maximum numbers of instances. */
export interface InstanceLimits {
  readonly total: number;
  readonly perNode: number;
}

/** Assigns clone instances or bundle containers in order, first those that can keep their current node. */
export function assignInstances(collective: Resource, instances: readonly Resource[], limits: InstanceLimits): void {
  let available = 0;
  collective.candidates.nodes.forEach((node, i) => {
    collective.candidates.setCount(i, 0);
    if (isUp(node)) available++;
  });
  const optimal = Math.max(1, available > 0 ? Math.trunc(limits.total / available) : 0);

  let assigned = 0;
  const keep = (nodeOf: (instance: Resource) => Node | undefined): void => {
    for (const instance of instances) {
      if (assigned >= limits.total) break;
      const node = instance.unassigned ? nodeOf(instance) : undefined;
      if (!node || !isBelowShare(instance, node, optimal)) continue;
      if (stayOn(instance, node, limits.perNode, limits.total - assigned)) assigned++;
    }
  };
  const place = (some: readonly Resource[]): void => {
    for (const instance of some) {
      if (!instance.unassigned) continue;
      logForbiddenNode(instance);
      if (assigned >= limits.total) forbidEverywhere(instance, { source: 'limit', id: 'total' });
      else if (assignInstance(instance, undefined, limits.perNode)) assigned++;
    }
  };
  keep(healthyOn);
  // Blocked instances come next, because they cannot leave their nodes. Pacemaker relies on the fail count to keep
  // a spare instance off such a node, but the fail count may reach the CIB later than the failed result.
  if (collective.cluster.safeguards) place(instances.filter(isBlocked));
  keep(underwayTo);
  place(instances);
}

const isBlocked = (instance: Resource): boolean => [...within(instance)].some(({ blocked }) => blocked);

const healthyOn = (instance: Resource): Node | undefined =>
  instance.activeNodes.length === 0 || instance.failed ? undefined : whereActive(instance).node;

/** Whether a node is available, and does not have its share of instances yet. */
function isBelowShare(instance: Resource, node: Node, optimal: number): boolean {
  return node.score >= 0 && isUp(node) && (parentCandidate(instance, node)?.count ?? 0) < optimal;
}

/**
 * Tries to assign an instance to its current node. If another node scores higher, reserves
 * one instance for that node and retries.
 * @param available how many instances may still be assigned
 */
function stayOn(instance: Resource, node: Node, perNode: number, available: number): boolean {
  const { parent } = instance;
  const here = instance.candidates.get(node);
  if (!parent || !here || here.score < 0 || !isUp(node)) return false;
  const saved = saveCandidates(instance);
  const { scoreTrace } = instance.cluster;
  const position = scoreTrace?.position ?? 0;
  const counts = parent.candidates;
  parent.candidates = counts.copy();
  let chosen: Node | undefined;
  for (let reserved = 0; reserved < available; reserved++) {
    chosen = assignInstance(instance, node, perNode);
    if (chosen === node) break;
    restoreCandidates(instance, saved);
    scoreTrace?.rewind(position, new Set(saved.keys()));
    if (!chosen) {
      instance.unassigned = true;
      break;
    }
    unassign(instance);
    chosen = undefined;
  }
  parent.candidates = counts;
  if (chosen) countInstance(instance, chosen);
  return chosen !== undefined;
}

/** With `preferred`, the assignment is provisional, so the instance is not stopped if no node is available. */
function assignInstance(instance: Resource, preferred: Node | undefined, perNode: number): Node | undefined {
  if (instance.assigning) return undefined;
  forbidFull(instance, perNode);
  const chosen = kindOf(instance).assign(instance, preferred, preferred === undefined);
  if (chosen) countInstance(instance, chosen);
  return chosen;
}

function countInstance(instance: Resource, node: Node): void {
  const inParent = parentCandidate(instance, node);
  if (inParent) inParent.count++;
}

/** Bans an instance from nodes that are unavailable or at their instance limit. */
function forbidFull(instance: Resource, perNode: number): void {
  const { candidates, children, cluster } = instance;
  const { nodes, scores } = candidates;
  for (let i = 0; i < nodes.length; i++) {
    const node = nodes[i] as Node;
    if (canRunInstance(instance, node, perNode)) continue;
    if (cluster.scoreTrace) {
      const cause: Cause = { source: 'limit', id: limitOf(instance, node) };
      cluster.scoreTrace.addWithin(instance, node, -INFINITY_SCORE, cause);
    }
    scores[i] = -INFINITY_SCORE;
    for (const child of children) {
      const index = child.candidates.placeOf(node);
      if (index !== undefined) child.candidates.scores[index] = -INFINITY_SCORE;
    }
  }
}

function canRunInstance(instance: Resource, node: Node, perNode: number): boolean {
  if (instance.removed || !isUp(node)) return false;
  const { candidates } = instance.parent ?? instance;
  const index = candidates.placeOf(node);
  if (index !== undefined) return (candidates.scores[index] as number) >= 0 && candidates.countAt(index) < perNode;
  note(instance.cluster, 'warning', 'can_run_instance', `${instance.id} cannot run on ${node.name}: node not allowed`);
  return false;
}

/** The limit that keeps an instance off a node. */
function limitOf(instance: Resource, node: Node): string {
  if (instance.removed || !isUp(node)) return 'node';
  const inParent = parentCandidate(instance, node);
  return inParent && inParent.score >= 0 ? 'per node' : 'collective';
}

function logForbiddenNode(instance: Resource): void {
  if (instance.activeNodes.length === 0) return;
  const { node } = whereActive(instance);
  if (!node || parentCandidate(instance, node)) return;
  const what = instance.managed ? instance.id : `Unmanaged resource ${instance.id}`;
  const text = `${what} is running on ${node.name} which is no longer allowed`;
  note(instance.cluster, 'notice', 'pcmk__assign_instances', text);
}

type Saved = Map<Resource, Candidates>;

function saveCandidates(resource: Resource, saved: Saved = new Map()): Saved {
  saved.set(resource, resource.candidates.copy());
  for (const child of resource.children) saveCandidates(child, saved);
  return saved;
}

function restoreCandidates(resource: Resource, saved: Saved): void {
  const candidates = saved.get(resource);
  if (candidates) resource.candidates = candidates.copy();
  for (const child of resource.children) restoreCandidates(child, saved);
}
