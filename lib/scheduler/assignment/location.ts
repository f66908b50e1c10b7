import type { Location } from '../../../cib/cluster/model/constraint.js';
import type { Candidate } from '../../../cib/cluster/model/node.js';
import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { addScores, INFINITY_SCORE } from '../../../cib/number/score.js';

const PROBE_ORDER = { always: 0, never: 1, exclusive: 2 } as const;

/** Applies a location to the resource, but not its children, if it matches the next role. */
export function applyLocation(
  resource: Resource,
  location: Location,
  nodes: readonly Candidate[] = location.nodes,
): void {
  addLocationScores(resource, location, nodes);
  const { scoreTrace, options } = resource.cluster;
  if (!applies(resource, location)) return;
  if (isPrimitive(resource) && bansActiveNode(resource, location)) resource.banned = true;
  if (!scoreTrace) return;
  const { id, constraint } = location;
  const source =
    options.healthStrategy !== 'none' && id === options.text.get('node-health-strategy') ? 'health' : 'location';
  for (const { node, score } of nodes) scoreTrace.add(resource, node, score, { source, id, constraint });
}

const applies = ({ nextRole }: Resource, { role }: Location): boolean => role === Role.unknown || role === nextRole;

const bansActiveNode = ({ activeNodes }: Resource, { nodes }: Location): boolean =>
  nodes.some(({ node, score }) => score <= -INFINITY_SCORE && activeNodes.includes(node));

/** Like `applyLocation`, without recording a score trace. */
export function addLocationScores(
  resource: Resource,
  location: Location,
  nodes: readonly Candidate[] = location.nodes,
): void {
  const { probe } = location;
  if (!applies(resource, location)) return;
  const { candidates } = resource;
  for (const candidate of nodes) {
    let index = candidates.placeOf(candidate.node);
    if (index !== undefined) candidates.scores[index] = addScores(candidates.scores[index] as number, candidate.score);
    else {
      index = candidates.size;
      candidates.set(candidate.node, candidate);
    }
    if (PROBE_ORDER[candidates.probeAt(index)] >= PROBE_ORDER[probe]) continue;
    if (probe === 'exclusive') resource.exclusiveProbes = true;
    candidates.setProbe(index, probe);
  }
}
