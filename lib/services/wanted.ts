/** Whether a resource that is down should run, by the causes that the scheduler has recorded. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import { Role } from '../../cib/cluster/model/role.js';
import { instancesWithin, isInService } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import { isDisabled } from '../../cib/cluster/target-role.js';
import { groupBy } from '../../cib/order/lists.js';
import { type Cause, flattened, runsWithout } from './cause.js';
import { causesOf, recordOf } from './causes.js';
import { destinationOf, subjectNamed } from './explain/subject.js';
import { laterStates } from './later.js';
import { instancesNamed, type ResourceExpectation } from './presence.js';

type Kinds = readonly Cause['kind'][];

/** An operator's next step ends these. */
const DEFERRALS: Kinds = ['target-role', 'ticket'];
/** The configuration wants a resource to wait for the end of these. */
const HOLDS: Kinds = [
  ...DEFERRALS,
  'stop-all-resources',
  'standby',
  'maintenance',
  'unmanaged',
  'time-rule',
  'unfinished',
];
/** These end by themselves, or follow from another cause. */
const PASSING: Kinds = ['safeguard', 'joining', 'fencing', 'unpromoted', 'removed'];
/** What is neither a rule nor a capacity nor a failure. */
const CIRCUMSTANCES: Kinds = [...HOLDS, ...PASSING, 'node', 'relocation'];

/** A time rule is gone only if it does leave the resource a node at some later time. */
function runsWithoutKinds(cluster: Cluster, id: string, kinds: Kinds): boolean {
  const causes = causesOf(cluster, id);
  if (!runsWithout(cluster, causes, ({ kind }) => kinds.includes(kind))) return false;
  const isGone = ({ kind }: Cause): boolean => kind !== 'time-rule' && kinds.includes(kind);
  if (runsWithout(cluster, causes, isGone)) return true;
  const record = recordOf(cluster);
  const involved = flattened(causes).flatMap(({ resource }) => subjectNamed(record, resource)?.copies ?? []);
  for (const later of laterStates(record, involved)) if (runsWithout(later, causesOf(later, id), isGone)) return true;
  return false;
}

/** Whether it only waits for the end of a hold. One that has failed on all other nodes is not held by a standby. */
export function isHeld(cluster: Cluster, id: string): boolean {
  const faults: Kinds = [...PASSING, 'failure'];
  return runsWithoutKinds(cluster, id, [...HOLDS, ...faults]) && !runsWithoutKinds(cluster, id, faults);
}

/** Whether it has causes, and would run if the selected ones were gone. */
export function runsOnlyWithout(cluster: Cluster, id: string, isGone: (cause: Cause) => boolean): boolean {
  const causes = causesOf(cluster, id);
  return flattened(causes).some(isGone) && runsWithout(cluster, causes, isGone);
}

/** Whether it only waits for a time rule. */
export const awaitsTime = (cluster: Cluster, id: string): boolean =>
  runsOnlyWithout(cluster, id, ({ kind }) => kind === 'time-rule') && runsWithoutKinds(cluster, id, ['time-rule']);

/** Whether the rules and capacities leave it a node, be that in standby or banned by a command. */
export const hasRoom = (cluster: Cluster, id: string): boolean =>
  runsWithoutKinds(cluster, id, [...CIRCUMSTANCES, 'failure']);

/** Whether it would run with other node attributes, which agents can set. */
export const dependsOnAgents = (cluster: Cluster, id: string): boolean =>
  runsWithoutKinds(cluster, id, [...PASSING, 'attribute-rule', 'health']);

/** Whether the scheduler keeps a primitive in a role, or has the actions that take it there. */
export const willRun = (scheduled: Cluster, { id, role }: Pick<ResourceExpectation, 'id' | 'role'>): boolean =>
  primitivesIn(instancesNamed(scheduled, id)).some((primitive) => {
    const next = primitive.managed || !primitive.failed ? destinationOf(primitive) : undefined;
    return next !== undefined && (role !== 'promoted' || next.role === Role.promoted);
  });

/** The missing tickets and disabled dependencies for which a resource waits. Empty if a part of it has another fault. */
export function startDeferredBy(cluster: Cluster, id: string): string[] {
  const copies = subjectNamed(cluster, id)?.copies ?? [];
  const enabled = primitivesIn(copies).filter((each) => !isDisabled(each));
  const waiting = [...groupBy(enabled, configuredIdOf)].filter(
    ([, same]) => !same.flatMap(instancesWithin).some(isInService),
  );
  const reasons = waiting.map(([member]) => {
    const deferrals = runsWithoutKinds(cluster, member, CIRCUMSTANCES) ? flattened(causesOf(cluster, member)) : [];
    return deferrals
      .filter(({ kind }) => DEFERRALS.includes(kind))
      .map(({ kind, resource, text }) => (kind === 'ticket' ? text : `${withoutInstance(resource)} is disabled`));
  });
  return reasons.some((own) => own.length === 0) ? [] : [...new Set(reasons.flat())];
}
