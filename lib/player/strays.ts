/** Tracks strays: instances that run without the cluster's knowledge. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { hostOf, type Instance, instancesWithin } from '../../cib/cluster/placement/instances.js';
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
