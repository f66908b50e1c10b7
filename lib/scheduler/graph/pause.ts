/** Which resources are down only until a hold ends, or an agent sets a promotion score. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, primitivesIn, withAncestors } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { holdsIn, keepsPlaces } from '../../../cib/merge/holds.js';
import { dependencyGraph } from '../dependencies/dependencies.js';
import { relationsIn } from '../dependencies/relations.js';

export interface Pause {
  /** Nothing but a hold disables the resource. */
  mayRun(resource: Resource): boolean;
  /** The resource is held or lacks its score, or it depends on one that is or does. */
  stops(resource: Resource): boolean;
}

const isAmong = (resource: Resource, ids: ReadonlySet<string | undefined>): boolean =>
  [...withAncestors(resource)].some(({ xml }) => ids.has(xml.id));

/** @param unscored the instances whose promotion score is awaited */
export function pauseIn(cluster: Cluster, unscored: readonly Resource[]): Pause | undefined {
  const held = new Set(holdsIn(cluster.cib).flatMap((pair) => (keepsPlaces(pair) && pair.parent?.parent?.id) || []));
  const causes = new Set([...held, ...unscored.flatMap(({ xml }) => xml.id ?? [])]);
  if (causes.size === 0) return undefined;
  const relationsOf = relationsIn(dependencyGraph(cluster));
  const stopped = new Set([...causes].flatMap((id) => [id, ...relationsOf(id).stopsWith]));
  return {
    mayRun: (resource) => !isDisabled(resource) || isAmong(resource, held),
    // The primitive of a bundle stands for its containers.
    stops: (resource) => primitivesIn([bundleOf(resource) ?? resource]).some((each) => isAmong(each, stopped)),
  };
}
