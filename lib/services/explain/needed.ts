import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { constraintOf } from './edit.js';
import { destinationOf, isUp, subjectNamed } from './subject.js';

const reaches = (resource: Resource, role: Role): boolean =>
  primitivesIn([resource]).some((each) => (destinationOf(each)?.role ?? Role.stopped) >= role);

/**
 * Whether removing a constraint is no remedy, because a resource would then run without one that it needs, or
 * stop following the promoted instance.
 * @param after the cluster without it, in which a dependency may run that was part of a cycle
 */
export function isNeeded(id: string, before: Cluster, after: Cluster): boolean {
  const constraint = constraintOf(before.cib, id);
  const ids = new Set([...(constraint?.walk() ?? [])].flatMap((each) => each.id ?? []));
  const lacks = (resource: Resource | undefined, role: Role): boolean => {
    const subject = resource && subjectNamed(after, resource.id);
    return subject !== undefined && !(isUp(subject) && reaches(subject.resource, role));
  };
  return (
    before.colocations.some(
      (each) =>
        ids.has(each.id) &&
        each.score >= INFINITY_SCORE &&
        (each.primaryRole === Role.promoted || lacks(each.primary, Role.started)),
    ) ||
    before.orderings.some(({ constraint: origin = '', firstResource, firstTask }) => {
      const task = ids.has(origin) ? /(?:^|_)(start|running|promote)d?(?:_0)?$/.exec(firstTask)?.[1] : undefined;
      return task !== undefined && lacks(firstResource, task === 'promote' ? Role.promoted : Role.started);
    })
  );
}
