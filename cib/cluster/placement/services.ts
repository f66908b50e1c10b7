/** Where each configured primitive serves its clients. All instances of a cloned primitive or bundle count as one. */

import type { Cluster } from '../model/cluster.js';
import { bundleOf, cloneOf, groupOf, primitivesOf } from '../model/relations.js';
import type { Primitive, Resource } from '../model/resource.js';
import { Role } from '../model/role.js';
import { isDisabled, targetRole } from '../target-role.js';
import { type Instance, instancesWithin, isInService } from './instances.js';

/** Instances by `configuredIdOf`, sorted by node. */
export type Placement = ReadonlyMap<string, readonly Instance[]>;

/**
 * The id that all instances of a primitive share. A bundled primitive has its bundle's id, as do the containers of a
 * bundle without a primitive. Other parts of a bundle have none.
 */
export function configuredIdOf(primitive: Resource): string | undefined {
  const bundle = bundleOf(primitive);
  if (!bundle) return primitive.xml.id ?? primitive.id;
  return (bundle.child ? cloneOf(primitive) : primitive.isReplicaContainer) ? bundle.id : undefined;
}

/**
 * Excludes fence devices, which work even while their resource is stopped, and remote connections, which matter only to
 * the resources on the remote node.
 */
export const servesClients = ({ fenceDevice, isRemoteConnection }: Resource): boolean =>
  !fenceDevice && !isRemoteConnection;

/** @param instancesOf selects the instances of a primitive; by default those in service */
export function placementOf(
  cluster: Cluster,
  instancesOf = (primitive: Primitive): readonly Instance[] => instancesWithin(primitive).filter(isInService),
): Placement {
  const placement = new Map<string, Instance[]>();
  for (const primitive of primitivesOf(cluster)) {
    const id = configuredIdOf(primitive);
    if (id === undefined || primitive.removed) continue;
    const instances = placement.get(id) ?? [];
    placement.set(id, instances);
    instances.push(...instancesOf(primitive));
  }
  for (const instances of placement.values())
    if (instances.length > 1) instances.sort((a, b) => (a.node < b.node ? -1 : 1));
  return placement;
}

export const nodesOf = (instances: readonly Instance[] = []): string[] => instances.map(({ node }) => node);

export const promotedOf = (instances: readonly Instance[] = []): Instance[] =>
  instances.filter(({ isPromoted }) => isPromoted);

/** The resources whose settings restrict a primitive: itself, the preceding group members, and its ancestors. */
export function governorsOf(primitive: Resource): Resource[] {
  const group = groupOf(primitive);
  const found = group?.colocated ? group.children.slice(0, group.children.indexOf(primitive)) : [];
  for (let each: Resource | undefined = primitive; each; each = each.parent) found.push(each);
  return found;
}

export interface Outages {
  /** Primitives without an active instance. */
  readonly down: readonly string[];
  /** Primitives that are active, but have no promoted instance. */
  readonly unpromoted: readonly string[];
}

export const outagesIn = ({
  down,
  unpromoted,
  unwritable = [],
}: Outages & { readonly unwritable?: readonly string[] }): string[] => [...down, ...unpromoted, ...unwritable];

/** The primitives that do not reach the role which `target-role` and tickets allow them. */
export function outagesOf(cluster: Cluster, placement: Placement): Outages {
  const down = new Set<string>();
  const unpromoted = new Set<string>();
  for (const primitive of primitivesOf(cluster)) {
    const id = configuredIdOf(primitive);
    if (id === undefined || primitive.removed || !servesClients(primitive)) continue;
    const instances = placement.get(id) ?? [];
    const wanted = wantedRole(primitive);
    if (instances.length === 0 && wanted !== Role.stopped) down.add(id);
    else if (wanted === Role.promoted && promotedOf(instances).length === 0) unpromoted.add(id);
  }
  return { down: [...down], unpromoted: [...unpromoted] };
}

/** Its constraints on tickets that are not granted, or in standby. */
export const missingTickets = ({ tickets }: Resource) =>
  tickets.filter(({ ticket }) => !ticket.granted || ticket.standby);

export function wantedRole(primitive: Primitive): Role {
  const group = groupOf(primitive);
  // A primitive's target-role is inherited from its containers, or overrides theirs.
  const members: readonly Resource[] = group?.children ?? [primitive];
  const needed = group?.ordered || group?.colocated ? members.slice(0, members.indexOf(primitive) + 1) : [primitive];
  const roles = needed.map(targetRole);
  const missing = governorsOf(primitive).flatMap(missingTickets);
  const clone = cloneOf(primitive);
  if (clone?.cloneMax === 0 || roles.includes(Role.stopped) || missing.some(({ role }) => role !== Role.promoted))
    return Role.stopped;
  // A group is promoted as a whole.
  const mayPromote = clone?.promotable && clone.promotedMax > 0 && !members.some(isDisabled);
  return mayPromote && missing.length === 0 ? Role.promoted : Role.started;
}
