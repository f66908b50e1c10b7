import { whereActive } from '../../../cib/cluster/kinds/status.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { sortAsList } from '../../../cib/order/sort.js';
import { addToTable } from './colocation/colocated-scores.js';
import { colocationsOf, colocationsWithThis, influences } from './colocation/lists.js';
import { isUp, parentCandidate } from './nodes.js';
import type { ScoreTable } from './score-table.js';

type Compare = (a: Resource, b: Resource) => number;

/** Sorts first the instances that are most likely to keep their nodes. */
export const sortInstances = (instances: Resource[]): Resource[] => sortAsList(instances, byInstance());

/** A comparator for a single sort. It caches the colocation scores, which are expensive. */
export function byInstance(): Compare {
  const cache = new Map<Resource, number>();
  const score = (instance: Resource, node: Node): number => {
    let found = cache.get(instance);
    if (found === undefined) {
      found = colocatedScore(instance, node);
      cache.set(instance, found);
    }
    return found;
  };
  return (a, b) => compareInstances(a, b, score);
}

/** Which of two instances is assigned first (negative: the first). */
function compareInstances(a: Resource, b: Resource, score: (instance: Resource, node: Node) => number): number {
  const activeA = whereActive(a);
  const activeB = whereActive(b);
  if (activeA.all > 0 && activeB.all > 0 && activeA.all !== activeB.all) return activeA.all - activeB.all;
  const allowedA = !activeA.node || isAllowed(a, activeA.node);
  const allowedB = !activeB.node || isAllowed(b, activeB.node);
  if (allowedA !== allowedB) return allowedA ? -1 : 1;
  if (a.priority !== b.priority) return a.priority > b.priority ? -1 : 1;
  const nodeA = allowedA ? activeA.node : undefined;
  const nodeB = allowedB ? activeB.node : undefined;
  if (!nodeA || !nodeB) return Number(!nodeA) - Number(!nodeB);
  if (isUp(nodeA) !== isUp(nodeB)) return isUp(nodeA) ? -1 : 1;
  const parentA = parentCandidate(a, nodeA);
  const parentB = parentCandidate(b, nodeB);
  if (!parentA || !parentB) return Number(!parentA) - Number(!parentB);
  if (parentA.count !== parentB.count) return parentA.count - parentB.count;
  const failedA = hasFailed(a);
  const failedB = hasFailed(b);
  if (failedA !== failedB) return failedA ? 1 : -1;
  return score(b, nodeB) - score(a, nodeA) || compareNumbers(a, b);
}

/** Compares clone instances or bundle replicas by their number. */
export const compareNumbers = (a: Resource, b: Resource): number => instanceNumber(a) - instanceNumber(b);

function instanceNumber({ id }: Resource): number {
  const colon = id.lastIndexOf(':');
  return Number.parseInt(id.slice((colon < 0 ? id.lastIndexOf('-') : colon) + 1), 10) || 0;
}

function isAllowed({ candidates }: Resource, node: Node): boolean {
  const score = candidates.scoreOn(node);
  return score !== undefined && score >= 0;
}

function hasFailed(resource: Resource): boolean {
  return resource.failed || resource.children.some(hasFailed);
}

/** Score that an instance would have on its node by colocations alone. */
function colocatedScore(instance: Resource, node: Node): number {
  const table: ScoreTable = { nodes: [node], up: [isUp(node)], scores: [node.score] };
  for (const colocation of colocationsOf(instance)) {
    const { primary } = colocation;
    addToTable(table, instance, primary, colocation, {});
  }
  for (const colocation of colocationsWithThis(instance)) {
    if (!influences(colocation, instance)) continue;
    const { dependent } = colocation;
    const options = { nonNegative: true };
    addToTable(table, instance, dependent, colocation, options);
  }
  return table.scores[0] ?? 0;
}
