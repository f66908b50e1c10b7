import { prefer } from '../../../cib/cluster/model/candidates.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isClone } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { kindOf } from '../kinds/kind.js';
import { addNeeds, compareCapacities, hasRoom, needsOf, utilizationValue } from './capacity.js';
import { affects } from './colocation/apply.js';
import { colocationsOf, colocationsWithThis } from './colocation/lists.js';
import { reservationsAgainst } from './kept.js';
import { candidatesInHashOrder, isAvailable } from './nodes.js';

/**
 * Bans a resource from nodes without capacity for it and its colocated resources. If no node fits
 * them all, bans it only from nodes without capacity for the resource itself.
 * @returns the node with the most free capacity, if no node fits them all
 */
export function forbidFullNodes(resource: Resource): Node | undefined {
  if (resource.cluster.options.placementStrategy === 'default') return undefined;
  const together = new Set<Resource>();
  const kind = kindOf(resource);
  kind.collectTogether(resource, resource, together);
  together.add(resource);
  const needs = new Map<string, number>();
  for (const each of together) kindOf(each).addUtilization(each, resource, together, needs);

  const reservations = reservationsAgainst(resource, together);
  const withReserved = (node: Node, amounts: ReadonlyMap<string, number>): ReadonlyMap<string, number> => {
    const reserving = reservations.get(node);
    if (!reserving) return amounts;
    const reserved = new Map<string, number>();
    for (const each of reserving) addNeeds(reserved, each.resource);
    return new Map(
      [...amounts].map(([name, amount]) => [name, amount > 0 ? amount + (reserved.get(name) ?? 0) : amount]),
    );
  };
  const available = [...resource.candidates.values()].filter(isAvailable);
  const any = available.some(({ node }) => hasRoom(node, withReserved(node, needs)));
  const mostCapable = any ? undefined : nodeWithMostCapacity(resource);
  const needed = any ? needs : needsOf(resource);
  for (const { node } of available) {
    if (hasRoom(node, withReserved(node, needed))) continue;
    const reserved = (): string =>
      `the capacity is reserved for ${reservations
        .get(node)
        ?.map((each) => each.resource.id)
        .join(', ')}`;
    const detail = resource.cluster.scoreTrace && (shortageText(node, needed, needsOf(resource)) || reserved());
    prefer(resource, node, -INFINITY_SCORE, { source: 'utilization', detail });
  }
  return mostCapable;
}

/** For example `needs cpu=4, but 1 is free (used by db)`. */
function shortageText(node: Node, needed: ReadonlyMap<string, number>, own: ReadonlyMap<string, number>): string {
  const shortages = [...needed].flatMap(([name, amount]) => {
    const free = utilizationValue(node.utilization.get(name));
    if (amount <= free) return [];
    const users = node.assigned
      .filter(({ utilization }) => utilizationValue(utilization.get(name)) > 0)
      .map(({ id }) => id);
    const suffix = amount === own.get(name) ? '' : ' together with colocated resources';
    return `needs ${name}=${amount}${suffix}, but ${free} is free${users.length > 0 ? ` (used by ${users.join(', ')})` : ''}`;
  });
  return shortages.join('; ');
}

/** The node with the most free capacity. Pacemaker's hash order breaks ties. */
function nodeWithMostCapacity({ cluster, candidates }: Resource): Node | undefined {
  let mostCapable: Node | undefined;
  for (const candidate of candidatesInHashOrder(cluster, candidates)) {
    const { node } = candidate;
    if (isAvailable(candidate) && (!mostCapable || compareCapacities(node, mostCapable) < 0)) mostCapable = node;
  }
  return mostCapable;
}

/** Collects the resources that are linked to this one by mandatory colocations, in either direction. */
export function collectTogether(resource: Resource, origin: Resource, found: Set<Resource>): void {
  if (found.has(resource)) return;
  found.add(resource);
  for (const colocation of colocationsOf(resource)) {
    const { primary, score } = colocation;
    if (primary === origin || score !== INFINITY_SCORE) continue;
    if (affects(resource, primary, colocation, true) === 'location') {
      kindOf(primary).collectTogether(primary, origin, found);
    }
  }
  for (const colocation of colocationsWithThis(resource)) {
    const { dependent, score } = colocation;
    if (dependent === origin || score !== INFINITY_SCORE) continue;
    // A clone's dependent may run with any instance.
    if (isClone(resource) && !isClone(dependent)) continue;
    if (affects(dependent, resource, colocation, true) === 'location') {
      kindOf(dependent).collectTogether(dependent, origin, found);
    }
  }
}
