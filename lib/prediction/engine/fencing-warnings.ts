/** Warnings for a CIB that contradicts the assumption that fencing works. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';

export function fencingWarnings(cluster: Cluster): string[] {
  if (!cluster.options.fencingEnabled)
    return ['fencing is disabled: a hung or partitioned node can leave resources active twice'];
  const devices = new Set(
    primitivesOf(cluster).flatMap(({ fenceDevice, removed, xml }) => (fenceDevice && !removed ? xml.id : [])),
  );
  return [...devices].flatMap((device) => {
    const isFailedStart = ([name, value]: [string, string]): boolean =>
      value !== '0' && withoutInstance(/^fail-count-(.+)#start_0$/.exec(name)?.[1] ?? '') === device;
    const nodes = cluster.nodes.filter(({ attributes }) => [...attributes].some(isFailedStart)).map(({ name }) => name);
    return nodes.length > 0
      ? `the fence device ${device} has failed to start on ${nodes.join(', ')}, but the prediction assumes that it works`
      : [];
  });
}
