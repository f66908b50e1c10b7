/**
 * After the first transition of a change, only the parts that it has set in motion are scheduled again. The others count
 * as load. See docs/design/prediction.md.
 */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesIn, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import type { PredictedCib, PredictedCluster } from '../../cib/cluster/model/tense.js';
import { Parts } from '../../cib/cluster/parts.js';
import { memoized } from '../../cib/order/memo.js';
import { stallOf } from '../scheduler/graph/stall.js';
import { schedule } from '../scheduler/schedule.js';
import { isMobile, recordedAssignment, withOmittedLoad } from './loads.js';
import type { PartialRun } from './world.js';

/** The resources that have an action, even a blocked one. */
const actingIn = ({ graph, changes, resourcesById }: Cluster): Resource[] => [
  ...(graph?.synapses ?? []).flatMap(({ action }) => action.resource ?? []),
  ...changes.flatMap((change) => (change.kind === 'resource' && resourcesById.get(change.resource)) || []),
];

/** Whether a transition leaves alone the nodes, and whatever all parts rely on. */
const isConfined = (cluster: Cluster, parts: Parts): boolean =>
  !stallOf(cluster) &&
  !cluster.changes.some(({ kind }) => kind === 'node') &&
  primitivesIn(actingIn(cluster).filter(({ xml }) => parts.partOf(xml.id) === parts.shared)).every(
    ({ fenceDevice }) => fenceDevice,
  );

/** Undefined unless `first` was scheduled with its loads, and some part is at rest. */
export const movingParts = memoized((first: Cluster): PartialRun | undefined => {
  const { cib, options, recheckBy, enableUnfencing, graph } = first;
  const loads = recordedAssignment(first)?.loads;
  // A part at rest may have set the timer, or await a probe.
  if (!loads || options.placementStrategy !== 'default' || recheckBy || enableUnfencing || graph?.reprobes)
    return undefined;
  const parts = new Parts(cib);
  if (!isConfined(first, parts)) return undefined;
  const restless = primitivesOf(first).filter((each) => each.pendingAction !== undefined || isMobile(each));
  const ids = [...actingIn(first), ...restless].map(({ xml }) => xml.id);
  const moving = new Set(
    [...ids, ...(graph?.destinations ?? []).map(({ resource }) => resource)].map((id) => parts.partOf(id)),
  );
  if (parts.independent.every((part) => moving.has(part))) return undefined;
  return (present, run): PredictedCluster | undefined => {
    const view = parts.view(moving, present) as PredictedCib;
    const cluster = schedule(view, { ...run, beforeAssignment: withOmittedLoad(loads) });
    return isConfined(cluster, parts) ? cluster : undefined;
  };
});
