/** Which resources have to run after a change, and which of those do not. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import { Role } from '../../cib/cluster/model/role.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { instancesWithin } from '../../cib/cluster/placement/instances.js';
import { wantedRole } from '../../cib/cluster/placement/services.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { isRelocation } from '../../cib/references/relocation.js';
import { configuredPrimitives } from '../../cib/view/view.js';
import type { Impact } from '../editing/impact.js';
import type { Edits } from '../editing/workspace.js';
import { causeLines, flattened } from '../services/cause.js';
import { causesOf } from '../services/causes.js';
import { dependsOnAgents, hasRoom, isHeld, startDeferredBy } from '../services/wanted.js';
import { type Goal, instancesNamed, missedGoal } from '../waiting/waiting.js';
import { MAX_NAMED } from './outcome.js';
import { type Need, nodesOf, placesIn } from './placement.js';

/** Whether a resource may be down, or have no primary. */
export type Excuse = (cluster: Cluster, need: Need) => boolean;

/** Somebody has stopped or deleted the resource, or what it depends on. */
const isStoppedOnPurpose: Excuse = (cluster, { name, asPrimary }) => {
  const [primitive] = primitivesIn(instancesNamed(cluster, name));
  if (!primitive || primitive.removed) return true;
  return (
    wantedRole(primitive) < (asPrimary ? Role.promoted : Role.started) || startDeferredBy(cluster, name).length > 0
  );
};

/** The cluster also stops managing a resource whose stop has failed. */
const isUnmanaged = (cluster: Cluster, name: string): boolean =>
  !instancesNamed(cluster, name).some(({ managed, blocked, failed }) => managed || (blocked && failed));

/** The configuration wants it down for now. */
export const isExempt: Excuse = (cluster, need) =>
  isStoppedOnPurpose(cluster, need) || isUnmanaged(cluster, need.name) || isHeld(cluster, need.name);

/** For what a change stops. A standby, ban or move asks for that, unless no other node would do anyway. */
export function excuseOfChange(before: Cluster, after: Cluster): Excuse {
  const exclusionsOf = ({ nodes, locations }: Cluster): string[] => [
    ...nodes.flatMap(({ name, standby }) => (standby ? name : [])),
    ...locations.flatMap(({ id, constraint = id }) => (isRelocation({ id: constraint }) ? constraint : [])),
  ];
  const earlier = new Set(exclusionsOf(before));
  const isEvacuation = exclusionsOf(after).some((each) => !earlier.has(each));
  return (cluster, need) => isExempt(cluster, need) || (isEvacuation && hasRoom(cluster, need.name));
}

/** For what ran on a node that a command takes away. A fence device is no service. */
export const excuseOfAbsence: Excuse = (cluster, need) =>
  isExempt(cluster, need) ||
  instancesNamed(cluster, need.name).every((each) => each.fenceDevice) ||
  flattened(causesOf(cluster, need.name)).some(({ kind }) => kind === 'lock');

export const leftDownBy = ({ effects }: Impact): string[] =>
  effects.flatMap(({ staysDown, subject }) => (staysDown ? withoutInstance(subject) : []));

export function unmet(needs: readonly Need[], cluster: Cluster, isExcused = isStoppedOnPurpose): Need[] {
  const places = placesIn(cluster);
  return needs
    .filter(({ name, asPrimary }) => nodesOf(places, name, asPrimary).length === 0)
    .map(({ name }) => ({ name, asPrimary: places.has(name), blockedOn: blockedNodes(cluster, name) }))
    .filter((need) => !isExcused(cluster, need));
}

/** The running resources whose promotion the constraints forbid. An agent may have its reasons to set no score. */
export const barredAmong = (names: readonly string[], cluster: Cluster): Need[] =>
  unmet(
    names.map((name) => ({ name, asPrimary: true })),
    cluster,
    (_, need) => !need.asPrimary || isStoppedOnPurpose(cluster, need) || hasRoom(cluster, need.name),
  );

export const toRun = (name: string): Need => ({ name, asPrimary: false });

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
  const isExcused = excuseOfChange(before, after);
  const startsAgent = effects.some(({ what, to }) => to !== undefined && what !== 'Stop' && what !== 'Demote');
  const stopped = effects
    .filter(({ staysDown }) => staysDown)
    .map(({ what, subject }) => ({ name: withoutInstance(subject), asPrimary: what !== 'Stop' }))
    .flatMap((need) => (isExcused(after, need) || causesOf(after, need.name).length === 0 ? [] : need.name));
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
  return unmet(unplanned.map(toRun), after, isExempt).flatMap(({ name }) => (wasWanted(formerId(name)) ? [] : name));
}

/** How a command has missed its goal. A start that only waits for an operator's next step is deferred. */
export function missOf(cluster: Cluster, goal: Goal): { text: string; isDeferred: boolean } | undefined {
  const problem = missedGoal(cluster, goal);
  if (problem === undefined) return undefined;
  const reasons = goal.kind === 'start' ? startDeferredBy(cluster, goal.id) : [];
  if (reasons.length > 0) return { text: `${problem} yet: ${reasons.join('; ')}`, isDeferred: true };
  const target = goal.kind === 'move' && findNode(cluster, goal.node);
  const [cause] = target ? causeLines(causesOf(cluster, goal.id, target.name).filter(({ node }) => node)) : [];
  return { text: cause ? `${problem}; ${cause}` : problem, isDeferred: false };
}

const blockedNodes = (cluster: Cluster, name: string): string[] =>
  instancesNamed(cluster, name)
    .flatMap(instancesWithin)
    .flatMap(({ primitive, place }) => (primitive.blocked ? place.name : []));

function stateText({ asPrimary, blockedOn = [] }: Need): string {
  if (blockedOn.length > 0) return `blocked on ${blockedOn.join(', ')}, and may still run`;
  return asPrimary ? 'not promoted' : 'not running';
}

export const outageLines = (needs: readonly Need[]): string[] =>
  [...groupBy(needs, stateText)].map(([state, same]) => {
    const names = [...new Set(same.map(({ name }) => name))];
    return `${state}: ${firstOf(names, MAX_NAMED)} (see \`crm resource why ${names[0]}\`)`;
  });
