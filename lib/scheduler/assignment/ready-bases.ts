/** A resource that has to start prefers a node on which the clones that it needs are running. */
import type { Candidate, Node } from '../../../cib/cluster/model/node.js';
import { isClone, outermost, primitivesIn, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { bestCandidate, isUp } from './nodes.js';

/** The clones with which the resource, or one that must share its node, has a mandatory colocation. */
function basesOf(primitive: Primitive): Resource[] {
  const together = new Set([outermost(primitive)]);
  const bases = new Set<Resource>();
  for (const service of together)
    for (const { thisWithColocations, withThisColocations } of within(service))
      for (const { dependent, primary, score } of [...thisWithColocations, ...withThisColocations]) {
        if (score < INFINITY_SCORE || isClone(outermost(dependent))) continue;
        together.add(outermost(dependent));
        (isClone(outermost(primary)) ? bases : together).add(outermost(primary));
      }
  return [...bases];
}

const partsOn = (base: Resource, node: Node): Primitive[] =>
  primitivesIn([base]).filter(({ assigned }) => assigned === node);

function isReadyOn(base: Resource, node: Node): boolean {
  const parts = partsOn(base, node);
  return parts.every(({ activeNodes, startPending, failed }) => activeNodes.includes(node) && !startPending && !failed);
}

/**
 * Applies to a failover, and to a start that would wait for a running action. A lower score is enough for the ready
 * node only while a base is starting on the chosen one. The end of that start brings the next calculation.
 * @returns a ready candidate, or else the chosen one
 */
export function preferReadyBases(primitive: Primitive, chosen: Candidate, destination: Node | undefined): Candidate {
  const { cluster, candidates, activeNodes, failed } = primitive;
  if (!cluster.safeguards || activeNodes.includes(chosen.node) || isClone(outermost(primitive))) return chosen;
  const isFailover = failed || activeNodes.some(({ unclean }) => unclean);
  const starts = cluster.inFlight.filter(({ task, node }) => task === 'start' && node === chosen.node);
  if (!isFailover && starts.length === 0) return chosen;
  const bases = basesOf(primitive);
  const isReady = (node: Node): boolean => bases.every((base) => isReadyOn(base, node));
  if (isReady(chosen.node)) return chosen;
  const current = destination ?? (isFailover ? undefined : activeNodes[0]);
  // The scores do not exclude a node that lacks the base of a dependant.
  const hasBases = (node: Node): boolean => bases.every((base) => partsOn(base, node).length > 0);
  const ready = bestCandidate(cluster, candidates, current, (node) => isUp(node) && hasBases(node) && isReady(node));
  if (!ready || ready.score === chosen.score) return ready ?? chosen;
  // Later transitions keep the node of the failover, so that its dependants start too.
  const mayYield = (isFailover || ready.node === current) && chosen.score < INFINITY_SCORE;
  const waits = starts.some(({ resource }) => resource && bases.includes(outermost(resource)));
  return mayYield && waits && ready.score >= 0 ? ready : chosen;
}
