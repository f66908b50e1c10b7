/** Finds resources by their configured ids. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesIn, withinAll } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { configuredIdOf } from '../../../cib/cluster/placement/services.js';

/** A resource's primitives. For a bundle, this is the bundled primitive or, if there is none, the containers. */
const partsOf = (resource: Resource): Primitive[] =>
  primitivesIn([resource]).filter((part) => part === resource || configuredIdOf(part) !== undefined);

/** The resources with a configured id: several if it is inside a clone. */
export const resourcesNamed = ({ resources }: Cluster, id: string): Resource[] =>
  withinAll(resources).filter((each) => !each.removed && withoutInstance(each.id) === id);

export const primitivesNamed = (cluster: Cluster, id: string): Primitive[] =>
  resourcesNamed(cluster, id).flatMap(partsOf);

/** The instances to fail for a resource id. For a group, only the first member fails. */
export function failureTargets(cluster: Cluster, id: string): Primitive[] {
  const all = primitivesNamed(cluster, id);
  return all.filter((each) => all[0] && configuredIdOf(each) === configuredIdOf(all[0]));
}
