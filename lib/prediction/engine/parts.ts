/**
 * Predicts a resource failure by simulating only the related part of the configuration, so that an audit takes
 * linear instead of quadratic time. Unrelated resources contribute only to the nodes' load.
 */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { schedule } from '../../scheduler/schedule.js';
import { type Prediction, predict } from './predict.js';
import { independentParts, restrictedTo } from './related.js';

/** Up to this many primitives, the whole cluster is simulated if a failure could rebalance unrelated resources. */
const MAX_REBALANCED = 200;
const NO_REBALANCING =
  'the failure of a resource moves no unrelated one, although some have no stickiness and may be rebalanced';

export const failPermanently = (start: Prediction, primitive: Primitive): Prediction =>
  predict(start, [{ kind: 'crash', primitive, isPermanent: true }]);

/** @returns a faster `failPermanently` for the primitives of `start`. Its prediction may omit unaffected resources. */
export function failureByParts(start: Prediction): (primitive: Primitive) => Prediction {
  const cluster = start.cluster;
  const all = primitivesOf(cluster);
  const mayRebalance = all.some((each) => !each.fenceDevice && isPlacedByLoad(each));
  const isSettled = cluster.changes.length === 0 && start.stalled === undefined;
  if (cluster.options.placementStrategy !== 'default' || !isSettled || (mayRebalance && all.length <= MAX_REBALANCED))
    return (primitive) => failPermanently(start, primitive);
  const { shared, parts } = independentParts(start.cib);
  const partOf = new Map(parts.flatMap((part) => [...part].map((id) => [id, part] as const)));
  const loads = loadsOf(start);
  const assumptions = [...start.assumptions, ...(mayRebalance ? [NO_REBALANCING] : [])];
  const starts = new Map<ReadonlySet<string>, Prediction>();
  return (primitive) => {
    const part = partOf.get(primitive.xml.id ?? '');
    if (!part) return failPermanently(start, primitive);
    const restricted = starts.get(part) ?? restrict({ ...start, assumptions }, new Set([...shared, ...part]), loads);
    starts.set(part, restricted);
    const counterpart = primitivesOf(restricted.cluster).find(({ id }) => id === primitive.id);
    const prediction = counterpart && restricted.transitions.length === 0 && failPermanently(restricted, counterpart);
    return prediction && staysWithin(prediction, part, cluster) ? prediction : failPermanently(start, primitive);
  };
}

/** Whether the primitive's node scores are tied, so that a change in the nodes' load could move it. */
function isPlacedByLoad(primitive: Primitive): boolean {
  const { assigned, candidates } = primitive;
  const score = assigned && candidates.scoreOn(assigned);
  if (score === undefined || (score > 0 && !cloneOf(primitive)?.unique)) return false;
  return candidates.scores.filter((other) => other === score).length > 1;
}

interface Load {
  /** Resource counts per node: assigned before a top-level resource, and added by assigning it. */
  readonly before: readonly number[];
  readonly added: readonly number[];
}

function loadsOf({ cib, run }: Prediction): ReadonlyMap<string, Load> {
  const counts: number[][] = [];
  const count = ({ nodes }: Cluster): void => void counts.push(nodes.map(({ assigned }) => assigned.length));
  const cluster = schedule(cib, { ...run, beforeAssignment: (resource) => count(resource.cluster) });
  count(cluster);
  const between = (from: number, to: number): number[] =>
    (counts[to] ?? []).map((load, node) => load - (counts[from]?.[node] ?? 0));
  return new Map(cluster.resources.map(({ id }, at) => [id, { before: between(0, at), added: between(at, at + 1) }]));
}

function restrict(start: Prediction, ids: ReadonlySet<string>, loads: ReadonlyMap<string, Load>): Prediction {
  let included: number[] = [];
  const beforeAssignment = (resource: Resource): void => {
    const { nodes, resources } = resource.cluster;
    if (resource === resources[0]) included = nodes.map(() => 0);
    const load = loads.get(resource.id);
    if (!load) return;
    for (const [at, node] of nodes.entries()) node.omittedLoad = (load.before[at] ?? 0) - (included[at] ?? 0);
    included = included.map((sum, at) => sum + (load.added[at] ?? 0));
  };
  return predict(
    { ...start, cib: restrictedTo(start.cib, ids), run: { ...start.run, beforeAssignment }, placement: new Map() },
    [],
  );
}

/** False if the failure affects a node's state, or a resource outside the part other than a fence device. */
function staysWithin(
  { transitions, unfenced, cluster }: Prediction,
  part: ReadonlySet<string>,
  before: Cluster,
): boolean {
  const keepsNodes = ({ nodes }: Cluster): boolean =>
    nodes.every(
      ({ standby, unclean }, at) => standby === before.nodes[at]?.standby && unclean === before.nodes[at].unclean,
    );
  return (
    unfenced.length === 0 &&
    keepsNodes(cluster) &&
    transitions.every(
      (played) =>
        !played.changesNodes &&
        keepsNodes(played.cluster) &&
        played.operations.every(({ primitive }) => part.has(primitive.xml.id ?? '') || primitive.fenceDevice),
    )
  );
}
