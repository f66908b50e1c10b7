/** How many instances of a primitive have to run, and how many do. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { type Instance, instancesWithin, isInService } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import { isDisabled, targetRole } from '../../cib/cluster/target-role.js';
import { addTo } from '../../cib/order/lists.js';
import { memoized } from '../../cib/order/memo.js';
import { lastingExcess } from './excess.js';
import { destinationOf } from './explain/subject.js';

export interface Requirement {
  /** A configured primitive, an instance of a unique clone, or a bundle without a primitive. */
  readonly id: string;
  readonly count: number;
  readonly isPromoted?: boolean;
  /** It did not run before. */
  readonly isNew?: boolean;
  /** ACLs may hide its definition, so that it looks deleted. */
  readonly isHidden?: boolean;
}

export const toRun = (id: string): Requirement => ({ id, count: 1, isPromoted: false });
export const toPromote = (id: string): Requirement => ({ id, count: 1, isPromoted: true });
export const toStart = (id: string): Requirement => ({ id, count: 1, isNew: true });

/** The name of its operations' results. */
export const nameOf = ({ id }: Requirement): string => withoutInstance(id);

/** Anonymous instances are interchangeable. The other parts of a bundle serve only its replicas. */
const idsOf = (primitive: Primitive): string[] =>
  cloneOf(primitive)
    ? [primitive.xml.id ?? '', ...(primitive.unique ? [primitive.id] : [])]
    : [configuredIdOf(primitive) ?? []].flat();

const indexOf = memoized((cluster: Cluster) => {
  const index = new Map<string, Primitive[]>();
  for (const each of primitivesOf(cluster))
    for (const id of new Set([each.xml.id ?? '', ...idsOf(each)])) addTo(index, id, each);
  return index;
});

export const copiesOf = (cluster: Cluster, { id }: Pick<Requirement, 'id'>): Primitive[] =>
  indexOf(cluster).get(id) ?? [];

export const instancesFor = (cluster: Cluster, requirement: Requirement): Instance[] =>
  copiesOf(cluster, requirement)
    .flatMap(instancesWithin)
    .filter(({ isPromoted }) => isPromoted || !requirement.isPromoted);

export const workingCount = (cluster: Cluster, requirement: Requirement): number =>
  instancesFor(cluster, requirement).filter(({ state }) => state === 'active').length;

/** The instances that the scheduler keeps, or has the actions for. */
export const scheduledCount = (scheduled: Cluster, requirement: Requirement): number =>
  copiesOf(scheduled, requirement).filter((primitive) => {
    const next = primitive.managed || !primitive.failed ? destinationOf(primitive) : undefined;
    return next !== undefined && (!requirement.isPromoted || next.role === Role.promoted);
  }).length;

export const willRun = (scheduled: Cluster, requirement: Requirement): boolean =>
  scheduledCount(scheduled, requirement) >= requirement.count;

/** A requirement without the instances that the configuration itself stops, demotes or no longer has. */
export function allowedBy(cluster: Cluster, requirement: Requirement): Requirement {
  const copies = copiesOf(cluster, requirement).filter(({ removed }) => !removed);
  if (requirement.isHidden && copies.length === 0) return requirement;
  const enabled = copies.filter((each) =>
    requirement.isPromoted ? !isDisabled(each) : targetRole(each) !== Role.stopped,
  );
  const clone = copies[0] && cloneOf(copies[0]);
  const limit = requirement.isPromoted ? (clone?.promotable ? clone.promotedMax : 0) : enabled.length;
  return { ...requirement, count: Math.min(requirement.count, enabled.length, limit) };
}

/** What is in service, for each role, unless it stays active too often. */
export const requirementsMetBy = (cluster: Cluster): Requirement[] =>
  [...new Set(primitivesOf(cluster).flatMap(idsOf))]
    .filter((id) => lastingExcess(copiesOf(cluster, { id })).length === 0)
    .flatMap((id) => [toRun(id), toPromote(id)])
    .map((requirement) => ({ ...requirement, count: instancesFor(cluster, requirement).filter(isInService).length }))
    .filter(({ count }) => count > 0);

/** What is in service, and is not about to stop anyway. */
export const requirementsKeptBy = (scheduled: Cluster): Requirement[] =>
  requirementsMetBy(scheduled)
    .map((requirement) => ({
      ...requirement,
      count: Math.min(requirement.count, scheduledCount(scheduled, requirement)),
    }))
    .filter(({ count }) => count > 0);
