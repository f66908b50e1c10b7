/** Detects multiply active resources. */

import { type Placement, promotedOf } from '../../../cib/cluster/placement/services.js';
import { instanceKey } from '../../player/world.js';
import { excessOf } from '../../services/excess.js';

/** Merges placements. An instance that occurs in several counts once, in its highest role. */
export function unionOf(placements: readonly Placement[]): Placement {
  const services = new Set(placements.flatMap((placement) => [...placement.keys()]));
  return new Map(
    [...services].map((service) => {
      const all = placements.flatMap((placement) => placement.get(service) ?? []);
      const distinct = new Map(
        [...all, ...promotedOf(all)].map((each) => [`${each.node} ${instanceKey(each.primitive, each.place)}`, each]),
      );
      return [service, [...distinct.values()].sort((a, b) => (a.node < b.node ? -1 : 1))];
    }),
  );
}

export interface DoubleRun {
  readonly resource: string;
  readonly nodes: readonly string[];
}

/** The services that have more instances, or more promoted ones, than they may have. */
export function doubleRunsIn(placement: Placement): DoubleRun[] {
  return [...placement].flatMap(([resource, instances]) => {
    const nodes = excessOf(instances).map(({ node }) => node);
    return nodes.length > 0 ? { resource, nodes } : [];
  });
}
