/** Tracks strays (instances that run without the cluster's knowledge), and detects multiply active resources. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { hostOf, type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { type Placement, promotedOf } from '../../../cib/cluster/placement/services.js';
import { excessOf } from '../../services/excess.js';
import { instanceKey, machineOf, type World } from './world.js';

/** Records a node's instances as strays, when the cluster loses contact with a node that keeps running. */
export function recordStrays({ facts }: World, cluster: Cluster, node: Node): void {
  const running = primitivesOf(cluster)
    .flatMap(instancesWithin)
    .filter(
      ({ primitive, place }) =>
        machineOf(place).name === node.name && !facts.crashed.has(instanceKey(primitive, place)),
    );
  facts.strays = [...facts.strays, ...running];
}

/** After a failed stop, promotion or demotion, the instance keeps its role. */
export function keepActive({ facts }: World, primitive: Primitive, node: Node, isPromoted: boolean): void {
  if (facts.crashed.has(instanceKey(primitive, node))) return;
  const instance: Instance = {
    primitive,
    place: node,
    node: hostOf(node, 'current').name,
    state: 'failed',
    isPromoted,
  };
  facts.strays = [...facts.strays, instance];
}

/** @returns whether the instance was a stray */
export function endStray({ facts }: World, primitive: Primitive, node: Node): boolean {
  const { length } = facts.strays;
  facts.strays = facts.strays.filter(
    (each) => instanceKey(each.primitive, each.place) !== instanceKey(primitive, node),
  );
  return facts.strays.length < length;
}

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
