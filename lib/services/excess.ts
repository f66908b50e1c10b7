/** Finds a resource that is active, or promoted, more often than its configuration allows. */
import { bundleOf, cloneOf } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { type Instance, instancesWithin } from '../../cib/cluster/placement/instances.js';
import { promotedOf, servesClients } from '../../cib/cluster/placement/services.js';

/**
 * @param instances of one configured primitive
 * @returns those that conflict with each other
 */
export function excessOf(instances: readonly Instance[]): readonly Instance[] {
  const [first, second] = instances;
  if (!first || !second || !servesClients(first.primitive)) return [];
  const clone = cloneOf(first.primitive);
  const promoted = promotedOf(instances);
  if (clone && promoted.length > Math.max(1, clone.promotedMax)) return promoted;
  if (clone && !first.primitive.unique) return instances.length > clone.cloneMax ? instances : [];
  if (!clone && !bundleOf(first.primitive)) return instances;
  return instances.filter((each) =>
    instances.some((other) => other !== each && other.primitive.id === each.primitive.id),
  );
}

/** During a live migration, the status lists both nodes. */
export const excessAmong = (same: readonly Resource[]): readonly Instance[] =>
  excessOf(
    same
      .flatMap(instancesWithin)
      .filter(({ state, primitive, place }) => state === 'active' && place !== primitive.migrationTarget),
  );

/** The excess that the cluster will not end, because it is blocked or unmanaged. */
export function lastingExcess(same: readonly Resource[]): readonly Instance[] {
  const excess = excessAmong(same);
  return excess.some(({ primitive }) => !primitive.managed) ? excess : [];
}
