/** What the scheduler knows when it begins to assign resources, and how the nodes' load then grows. */
import type { Cluster, RunOptions } from '../../cib/cluster/model/cluster.js';
import { cloneOf, withinAll } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import type { PredictedCib, PredictedCluster, PresentCluster } from '../../cib/cluster/model/tense.js';
import type { Element } from '../../cib/xml/element.js';
import { schedule } from '../scheduler/schedule.js';

interface Load {
  /** Resource counts per node: assigned before a top-level resource, and added by assigning it. */
  readonly before: readonly number[];
  readonly added: readonly number[];
}

export interface Assignment {
  readonly cluster: Cluster;
  /** By the id of a top-level resource. */
  readonly loads: ReadonlyMap<string, Load>;
  /** By node, the scores from all but colocations. A node that is no candidate has none. */
  readonly scores: ReadonlyMap<Resource, readonly (number | undefined)[]>;
}

const recorded = new WeakMap<Cluster, Assignment>();

/** As `schedule`. It saves `assignmentOf` a run of its own. */
export function scheduleWithLoads(cib: PredictedCib, run: RunOptions): PredictedCluster;
export function scheduleWithLoads(cib: Element, run: RunOptions): PresentCluster;
export function scheduleWithLoads(cib: Element, run: RunOptions): Cluster {
  const assignment = record(cib, run);
  recorded.set(assignment.cluster, assignment);
  return assignment.cluster;
}

export const recordedAssignment = (cluster: Cluster): Assignment | undefined => recorded.get(cluster);

export const assignmentOf = ({ cluster, cib, run }: { cluster: Cluster; cib: Element; run: RunOptions }): Assignment =>
  recorded.get(cluster) ?? record(cib, run);

function record(cib: Element, run: RunOptions): Assignment {
  const counts: number[][] = [];
  const scores = new Map<Resource, (number | undefined)[]>();
  const count = ({ nodes }: Cluster): void => void counts.push(nodes.map(({ assigned }) => assigned.length));
  const beforeAssignment = (resource: Resource): void => {
    const { nodes, resources } = resource.cluster;
    // The scheduler may begin again.
    if (resource === resources[0]) {
      counts.length = 0;
      for (const each of withinAll(resources))
        scores.set(
          each,
          nodes.map((node) => each.candidates.scoreOn(node)),
        );
    }
    count(resource.cluster);
  };
  const cluster = schedule(cib, { ...run, beforeAssignment });
  count(cluster);
  const between = (from: number, to: number): number[] =>
    (counts[to] ?? []).map((load, node) => load - (counts[from]?.[node] ?? 0));
  const loads = new Map(
    cluster.resources.map(({ id }, at) => [id, { before: between(0, at), added: between(at, at + 1) }]),
  );
  return { cluster, loads, scores };
}

/** A `beforeAssignment` for a part of the cluster, which counts the omitted resources where they were. */
export function withOmittedLoad(loads: Assignment['loads']): (resource: Resource) => void {
  let included: number[] = [];
  return (resource) => {
    const { nodes, resources } = resource.cluster;
    if (resource === resources[0]) included = nodes.map(() => 0);
    const load = loads.get(resource.id);
    if (!load) return;
    for (const [at, node] of nodes.entries()) node.omittedLoad = (load.before[at] ?? 0) - (included[at] ?? 0);
    included = included.map((sum, at) => sum + (load.added[at] ?? 0));
  };
}

/** Whether the primitive's node scores are tied, so that a change in the nodes' load could move it. */
export function isPlacedByLoad(primitive: Primitive): boolean {
  const { assigned, candidates } = primitive;
  const score = assigned && candidates.scoreOn(assigned);
  if (score === undefined || (score > 0 && !cloneOf(primitive)?.unique)) return false;
  return candidates.scores.filter((other) => other === score).length > 1;
}

/** A clone with several instances to a node spreads them over the nodes that remain. */
export function isMobile(primitive: Primitive): boolean {
  const clone = cloneOf(primitive);
  return (
    isPlacedByLoad(primitive) || primitive.failed || (clone !== undefined && (clone.unique || clone.cloneNodeMax > 1))
  );
}
