/** Which resources have to run after a change, and which of those do not. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import { Role } from '../../cib/cluster/model/role.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { instancesWithin } from '../../cib/cluster/placement/instances.js';
import { wantedRole } from '../../cib/cluster/placement/services.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { memoized } from '../../cib/order/memo.js';
import { isRelocation } from '../../cib/references/relocation.js';
import { configuredPrimitives } from '../../cib/view/view.js';
import type { Impact } from '../editing/impact.js';
import type { Edits } from '../editing/workspace.js';
import { excessText } from '../services/account.js';
import { causeLines, flattened } from '../services/cause.js';
import { causesOf, withoutNodes } from '../services/causes.js';
import { lastingExcess } from '../services/excess.js';
import {
  instancesNamed,
  isMet,
  nodesByRole,
  type ResourceExpectation,
  servingNodes,
  started,
} from '../services/presence.js';
import { dependsOnAgents, hasRoom, isHeld, runsOnlyWithout, startDeferredBy } from '../services/wanted.js';
import { type Goal, missedGoal } from '../waiting/waiting.js';
import { MAX_NAMED } from './outcome.js';

/** An expectation that is not met. */
export interface Outage extends ResourceExpectation {
  /** Such as `not running`. */
  readonly state: string;
}

/** Whether a resource may be down, or have no primary. */
export type Excuse = (cluster: Cluster, need: ResourceExpectation) => boolean;

/** Somebody has stopped or deleted the resource, or what it depends on. */
export const isStoppedOnPurpose: Excuse = (cluster, { id, role }) => {
  const [primitive] = primitivesIn(instancesNamed(cluster, id));
  if (!primitive || primitive.removed) return true;
  return (
    wantedRole(primitive) < (role === 'promoted' ? Role.promoted : Role.started) ||
    startDeferredBy(cluster, id).length > 0
  );
};

/** The cluster also stops managing a resource whose stop has failed. */
const isUnmanaged = (cluster: Cluster, name: string): boolean =>
  !instancesNamed(cluster, name).some(({ managed, blocked, failed }) => managed || (blocked && failed));

/** The configuration wants it down for now. */
export const isExempt: Excuse = (cluster, need) =>
  isStoppedOnPurpose(cluster, need) || isUnmanaged(cluster, need.id) || isHeld(cluster, need.id);

/** A resource that ran does not wait for a remote or guest node that was down already, as a disabled one is. */
export function withoutDormantNodes(before: Cluster, isExcused: Excuse): Excuse {
  const dormant = new Set(before.nodes.flatMap(({ name, remote, online }) => (remote && !online ? name : [])));
  if (dormant.size === 0) return isExcused;
  const viewOf = memoized((cluster: Cluster) => withoutNodes(cluster, dormant));
  return (cluster, need) => isExcused(viewOf(cluster), need);
}

/** For what a change stops. A standby, ban or move asks for that, unless no other node would do anyway. */
export function excuseOfChange(before: Cluster, after: Cluster): Excuse {
  const exclusionsOf = ({ nodes, locations }: Cluster): string[] => [
    ...nodes.flatMap(({ name, standby }) => (standby ? name : [])),
    ...locations.flatMap(({ id, constraint = id }) => (isRelocation({ id: constraint }) ? constraint : [])),
  ];
  const earlier = new Set(exclusionsOf(before));
  const isEvacuation = exclusionsOf(after).some((each) => !earlier.has(each));
  return (cluster, need) => isExempt(cluster, need) || (isEvacuation && hasRoom(cluster, need.id));
}

/** For what ran on a node that a command takes away. A fence device is no service. */
export const excuseOfAbsence: Excuse = (cluster, need) =>
  isExempt(cluster, need) ||
  instancesNamed(cluster, need.id).every((each) => each.fenceDevice) ||
  flattened(causesOf(cluster, need.id)).some(({ kind }) => kind === 'lock');

/** For what a stopped cluster should start. It may need a node that is still down, but not quorum. */
export const excuseOfStart: Excuse = (cluster, need) =>
  isExempt(cluster, need) || runsOnlyWithout(cluster, need.id, ({ kind }) => kind === 'node' || kind === 'lock');

export const leftDownBy = ({ effects }: Impact): string[] =>
  effects.flatMap(({ staysDown, subject }) => (staysDown ? withoutInstance(subject) : []));

/** Nothing excuses a resource that is active too often, and that the cluster leaves so. */
export const unmet = (
  needs: readonly ResourceExpectation[],
  cluster: Cluster,
  isExcused = isStoppedOnPurpose,
): Outage[] =>
  needs.flatMap((need) => {
    const { id } = need;
    const excess = lastingExcess(instancesNamed(cluster, id));
    if (excess.length > 0) return { ...need, state: excessText(excess) };
    if (isMet(cluster, need)) return [];
    const lacking = started(id, isMet(cluster, started(id)));
    return isExcused(cluster, lacking) ? [] : { ...lacking, state: stateText(cluster, lacking) };
  });

/** The running resources whose promotion the constraints forbid. An agent may have its reasons to set no score. */
export const barredAmong = (ids: readonly string[], cluster: Cluster): Outage[] =>
  unmet(
    ids.map((id) => started(id, true)),
    cluster,
    (_, need) => need.role !== 'promoted' || isStoppedOnPurpose(cluster, need) || hasRoom(cluster, need.id),
  );

export const toRun = (id: string): ResourceExpectation => started(id);

/**
 * The outages that a plan shows, and that no agent can prevent by setting an attribute.
 * @param after the scheduler's result for the new configuration
 */
export function plannedOutages(
  before: Cluster,
  after: Cluster,
  edits: Edits | undefined,
  { effects }: Impact,
): string[] {
  const isExcused = withoutDormantNodes(before, excuseOfChange(before, after));
  const startsAgent = effects.some(({ what, to }) => to !== undefined && what !== 'Stop' && what !== 'Demote');
  const stopped = effects
    .filter(({ staysDown }) => staysDown)
    .map(({ what, subject }) => started(withoutInstance(subject), what !== 'Stop'))
    .flatMap((need) => (isExcused(after, need) || causesOf(after, need.id).length === 0 ? [] : need.id));
  const planned = new Set(effects.map(({ subject }) => withoutInstance(subject)));
  const homeless = newlyWanted(before, after, edits, planned).filter((name) => !hasRoom(after, name));
  return [...new Set([...stopped, ...homeless])].filter((name) => !(startsAgent && dependsOnAgents(after, name)));
}

/** The primitives that a change adds or enables, but does not start. */
export function newlyWanted(
  before: Cluster,
  after: Cluster,
  edits: Edits | undefined,
  planned: ReadonlySet<string>,
): string[] {
  if (!edits) return [];
  const unplanned = configuredPrimitives(after.cib).flatMap(({ id }) => (planned.has(id) ? [] : id));
  const formerId = (id: string): string => edits.renames?.find(([from, to]) => from && to === id)?.[0] ?? id;
  const wasWanted = (id: string): boolean =>
    !isStoppedOnPurpose(before, toRun(id)) &&
    !flattened(causesOf(before, id)).some(({ kind }) => kind === 'unfinished');
  return unmet(unplanned.map(toRun), after, isExempt).flatMap(({ id }) => (wasWanted(formerId(id)) ? [] : id));
}

/** How a command has missed its goal. A start that only waits for an operator's next step is deferred. */
export function missOf(cluster: Cluster, goal: Goal): { text: string; isDeferred: boolean } | undefined {
  const problem = missedGoal(cluster, goal);
  if (problem === undefined) return undefined;
  // A ban from the last node asks for the stop.
  if (goal.kind === 'ban' && servingNodes(nodesByRole(cluster, goal.id)).length === 0) return undefined;
  const reasons = goal.kind === 'start' ? startDeferredBy(cluster, goal.id) : [];
  if (reasons.length > 0) return { text: `${problem} yet: ${reasons.join('; ')}`, isDeferred: true };
  const target = goal.kind === 'move' && findNode(cluster, goal.node);
  const [cause] = target ? causeLines(causesOf(cluster, goal.id, target.name).filter(({ node }) => node)) : [];
  return { text: cause ? `${problem}; ${cause}` : problem, isDeferred: false };
}

function stateText(cluster: Cluster, { id, role }: ResourceExpectation): string {
  const blockedOn = instancesNamed(cluster, id)
    .flatMap(instancesWithin)
    .flatMap(({ primitive, place }) => (primitive.blocked ? place.name : []));
  if (blockedOn.length > 0) return `blocked on ${blockedOn.join(', ')}, and may still run`;
  return role === 'promoted' ? 'not promoted' : 'not running';
}

export const outageLines = (outages: readonly Outage[]): string[] =>
  [...groupBy(outages, ({ state }) => state)].map(([state, same]) => {
    const ids = [...new Set(same.map(({ id }) => id))];
    return `${state}: ${firstOf(ids, MAX_NAMED)} (see \`crm resource why ${ids[0]}\`)`;
  });
