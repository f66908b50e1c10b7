/** Distinguishes a start that waits for the administrator's next step from one that has failed. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { colocationsOf } from '../../services/explain/chain.js';
import { obstaclesOf, requiredBefore } from '../../services/explain/obstacles.js';
import { subjectNamed } from '../../services/explain/subject.js';
import { isRunning, placementOf } from './goals.js';

/**
 * The missing tickets and disabled dependencies that keep a resource of a scheduled cluster stopped.
 * @returns nothing if the resource or a dependency is stopped for another reason
 */
export function startDeferredBy(cluster: Cluster, id: string): string[] {
  const reasons = new Set<string>();
  const own = subjectNamed(cluster, id)?.primitives ?? [];
  const pending = new Set<Primitive>(own.filter((part) => !isDisabled(part) && isAbsent(part)));
  for (const part of pending) {
    if (isDisabled(part)) {
      reasons.add(`${part.xml.id} is disabled`);
      continue;
    }
    const obstacles = obstaclesOf({ id: part.id, resource: part, primitives: [part] });
    const tickets = obstacles.filter(({ kind }) => kind === 'ticket');
    const dependencies = missingDependencies(part);
    if (part.failed || !part.managed || tickets.length + dependencies.length === 0) return [];
    for (const { text } of tickets) reasons.add(text);
    for (const each of dependencies) pending.add(each);
  }
  return [...reasons];
}

const isAbsent = ({ cluster, xml }: Resource): boolean => !isRunning(placementOf(cluster, xml.id ?? ''));

function missingDependencies(part: Primitive): Primitive[] {
  const colocations = colocationsOf(part).filter(({ score }) => score >= INFINITY_SCORE);
  const needed = [...colocations.map(({ primary }) => primary), ...requiredBefore(part)];
  return needed
    .flatMap((resource) => [...within(resource)].filter(isPrimitive))
    .filter((each) => each !== part && (isAbsent(each) || isDisabled(each)));
}
