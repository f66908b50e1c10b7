/** A resource that is on its way to a node is placed as if it had arrived. See docs/design/destinations.md. */
import { epoch } from '../../../cib/cluster/context.js';
import { type Candidates, prefer } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import {
  bundleOf,
  cloneOf,
  groupOf,
  outermost,
  primitivesIn,
  primitivesOf,
  printableId,
  topResource,
  withAncestors,
} from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { type Destination, destinationKey, destinationsIn } from '../../../cib/document/destinations.js';
import { addScores, INFINITY_SCORE } from '../../../cib/number/score.js';
import { groupBy } from '../../../cib/order/lists.js';
import { isUp } from './nodes.js';

export interface Kept {
  readonly record: Destination;
  readonly resource: Resource;
  readonly node: Node;
  /** It is stopped, or cannot stay where it is. */
  readonly isUnderway: boolean;
  /** Its capacity on the node is kept free. */
  readonly reserves: boolean;
}

const known = new WeakMap<Cluster, ReadonlyMap<Resource, Kept>>();

const keptOf = (resource: Resource): Kept | undefined => known.get(resource.cluster)?.get(resource);

export const keptIn = (cluster: Cluster): Kept[] => [...(known.get(cluster)?.values() ?? [])];

/** What an earlier pass of the same calculation has found out about the records in the status. */
export interface Corrections {
  /** The keys of those that end. */
  readonly ended: readonly string[];
  /** The missing ones that reserve capacity, which the first transition of a hold would otherwise give away. */
  readonly added: readonly Destination[];
}

export const NO_CORRECTIONS: Corrections = { ended: [], added: [] };

/** Gives each record to its resource. Locations must have been applied. */
export function readDestinations(cluster: Cluster, { ended, added }: Corrections): void {
  const ignored = new Set(ended);
  const records = [...(destinationsIn(cluster.cib.child('status')) ?? []), ...added].filter(
    ({ resource, node, until }) => until > epoch(cluster) && !ignored.has(destinationKey(resource, node)),
  );
  if (records.length === 0) return;
  const named = groupBy(
    primitivesOf(cluster).filter(({ removed }) => !removed),
    printableId,
  );
  const kept = new Map<Resource, Kept>();
  const bound = new Map<Resource, Node>();
  for (const record of records) {
    const node = findNode(cluster, record.node);
    // A remote node comes online with its connection.
    if (!node || (node.kind === 'cluster' && !isUp(node))) continue;
    const resource = copyFor(node, named.get(record.resource) ?? [], bound);
    if (!resource?.managed || !resource.candidates.has(node) || kept.has(resource) || isBanned(resource, node))
      continue;
    const isUnderway = resource.activeNodes.every((each) => each !== node && mustLeave(resource, each));
    const reserves = needsCapacity(resource) && (isUnderway || (record.waits && resource.activeNodes.includes(node)));
    kept.set(resource, { record, resource, node, isUnderway, reserves });
  }
  known.set(cluster, kept);
}

export const needsCapacity = ({ cluster, utilization }: Resource): boolean =>
  utilization.size > 0 && cluster.options.placementStrategy !== 'default';

const isBanned = (resource: Resource, node: Node): boolean =>
  [...withAncestors(resource)].some(({ candidates }) => (candidates.scoreOn(node) ?? 0) <= -INFINITY_SCORE);

const mustLeave = (resource: Resource, node: Node): boolean => !isUp(node) || isBanned(resource, node);

/**
 * The copy of a primitive that is to run on a node. Anonymous instances have other numbers in each transition.
 * @param bound the nodes of the instances that have a record already
 */
function copyFor(node: Node, copies: readonly Resource[], bound: Map<Resource, Node>): Resource | undefined {
  const [first] = copies;
  if (!first || first.unique || !cloneOf(first)) return first;
  const replicas = bundleOf(first)?.replicas;
  if (replicas) return replicas.find((replica) => replica.node === node)?.child;
  const instanceOf = (copy: Resource): Resource => groupOf(copy) ?? copy;
  const placesOf = (copy: Resource): Node[] =>
    primitivesIn([instanceOf(copy)]).flatMap(({ activeNodes }) => activeNodes);
  const free = copies.filter((copy) => (bound.get(instanceOf(copy)) ?? node) === node);
  const chosen =
    free.find((copy) => bound.has(instanceOf(copy)) || placesOf(copy).includes(node)) ??
    free.find((copy) => placesOf(copy).every((place) => mustLeave(copy, place)));
  if (chosen) bound.set(instanceOf(chosen), node);
  return chosen;
}

export const destinationOf = (resource: Resource): Node | undefined => keptOf(resource)?.node;

export const isUnderway = (resource: Resource): boolean => keptOf(resource)?.isUnderway === true;

/** The destination of an instance whose parts are all stopped, or must leave their node. */
export function underwayTo(instance: Resource): Node | undefined {
  if (!known.has(instance.cluster)) return undefined;
  const parts = primitivesIn([instance]);
  const hasLeft = parts.every((part) => isUnderway(part) || part.activeNodes.length === 0);
  return hasLeft ? parts.map(destinationOf).find(Boolean) : undefined;
}

/** Called as the assignment of a primitive begins. Until then, its primaries ask `candidatesFor`. */
export function stickToDestination(primitive: Resource): void {
  const kept = keptOf(primitive);
  if (!kept?.isUnderway || primitive.stickiness < 1) return;
  prefer(primitive, kept.node, primitive.stickiness, { source: 'stickiness', detail: 'the node that it is moving to' });
}

/** The scores with which a resource influences the placement of another. */
export function candidatesFor(source: Resource, target: Resource, candidates: Candidates): Candidates {
  const kept = keptOf(source);
  if (!kept?.isUnderway || source.stickiness < 1 || !source.unassigned || source.assigning) return candidates;
  const clone = topResource(target);
  if (clone.promotable && !hadPrimaryOn(clone, kept.node)) return candidates;
  const copy = candidates.copy();
  const index = copy.placeOf(kept.node) as number;
  copy.scores[index] = addScores(copy.scores[index] as number, source.stickiness);
  return copy;
}

/** Elsewhere, the stickiness of a dependant must not outweigh the promotion scores that agents have set since. */
const hadPrimaryOn = (clone: Resource, node: Node): boolean =>
  primitivesIn([clone]).some(
    (each) =>
      (each.role === Role.promoted && each.activeNodes.includes(node)) ||
      (destinationOf(each) === node && primaryKindOf(each) === 'former'),
  );

/** A failure ends the claim to a promotion. */
export const primaryKindOf = (primitive: Resource): Destination['primary'] =>
  primitive.failed ? undefined : keptOf(primitive)?.record.primary;

/** Whether an instance is assigned to a node on which an earlier transition was to promote it. */
export const isIntendedPrimary = (instance: Resource): boolean =>
  known.has(instance.cluster) &&
  primitivesIn([instance]).some((each) => primaryKindOf(each) !== undefined && each.assigned === destinationOf(each));

/**
 * The unassigned resources whose capacity a resource must leave free, by node.
 * @param together the resources that are placed with it
 */
export function reservationsAgainst(resource: Resource, together: ReadonlySet<Resource>): Map<Node, Kept[]> {
  const service = outermost(resource);
  const isAtHome = (node: Node): boolean => resource.activeNodes.includes(node) || destinationOf(resource) === node;
  const reserving = keptIn(resource.cluster).filter(({ resource: other, node, reserves }) => {
    if (!reserves || other.assigned || together.has(other)) return false;
    return outermost(other) !== service && outermost(other).priority >= service.priority && !isAtHome(node);
  });
  return groupBy(reserving, ({ node }) => node);
}
