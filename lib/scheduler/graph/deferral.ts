/** What the deferred stops, starts and moves share: the probes that count, the actions that must not wait, and the wait. */

import { epoch } from '../../../cib/cluster/context.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { cloneOf, isPrimitive, outermost, withAncestors, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { int } from '../../../cib/number/int.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { tryInterval } from '../../../cib/time/interval.js';
import { pseudoAction } from '../actions/cluster-action.js';
import { addInputs } from './inputs.js';
import { isProbe } from './probe-guards.js';

const INTERRUPTIONS: ReadonlySet<string> = new Set(['stop', 'demote', 'migrate_to']);

export const interrupts = ({ task, resource }: Action): boolean => INTERRUPTIONS.has(task) && isPrimitive(resource);

export const activates = ({ task, resource, pseudo }: Action): boolean =>
  (task === 'start' || task === 'promote') && isPrimitive(resource) && !pseudo;

/** The instances of an anonymous clone have other numbers in each transition. */
export const isNamesake = ({ resource }: OperationInFlight, action: Action): boolean =>
  resource !== undefined && withoutInstance(action.resource?.id ?? '') === withoutInstance(resource.id);

/** Whether an action would repeat an operation in flight, or act on what that is changing. */
export const overlaps = (operation: OperationInFlight, action: Action): boolean =>
  isNamesake(operation, action) &&
  (action.node === operation.node || (operation.changesState && action.resource === operation.resource));

export const ownerOf = ({ resource }: Action): Resource => outermost(resource as Resource);

/** A probe with inputs does not count: it may never run, or wait for a deferred action. */
export function mayChangePlan({ action, inputs }: Synapse): boolean {
  const { resource } = action;
  if (inputs.length > 0 || !resource || !isProbe(action)) return false;
  return resource.activeNodes.length === 0 || cloneOf(resource) !== undefined;
}

/** Lets actions wait for others. One pseudo-action between them keeps the number of inputs linear. */
export function awaitActions(
  cluster: Cluster,
  synapses: Synapse[],
  name: string,
  awaited: readonly Action[],
  waiting: readonly Synapse[],
): void {
  const barrier = pseudoAction(cluster, name);
  barrier.optional = false;
  barrier.inGraph = true;
  const own = { id: synapses.length, priority: 0, action: barrier, inputs: [] };
  synapses.push(own);
  addInputs(synapses, own, new Set(awaited));
  for (const synapse of waiting) addInputs(synapses, synapse, new Set([barrier]));
}

/** Agents act on the notification of an action, so that waits too. */
export function withAnnouncement(action: Action): Action[] {
  const announcement = action.resource && cloneOf(action.resource)?.notifications.get(action.task)?.pre;
  return announcement ? [action, announcement] : [action];
}

/** Those of the actions that are necessary whatever the probes find, and all that they wait for. */
export function urgentActions(
  cluster: Cluster,
  synapses: readonly Synapse[],
  isKind: (action: Action) => boolean,
): Set<Action> {
  const actions = synapses.map(({ action }) => action);
  if (lacksQuorum(cluster)) return new Set(actions.filter(isKind));
  const causes = actions.filter(interrupts).filter(hasOwnCause);
  const services = withColocated(causes.map(ownerOf), INFINITY_SCORE);
  return withInputs(
    synapses,
    actions.filter((action) => isKind(action) && services.has(ownerOf(action))),
  );
}

/**
 * The interruptions that must not wait, even if the start that follows does, and the starts of the same resources; with
 * all that they wait for. A standby or a ban is no such cause: the service is better off running until it can move.
 */
export function recoveryActions(cluster: Cluster, synapses: readonly Synapse[]): Set<Action> {
  const actions = synapses.map(({ action }) => action);
  const causes = new Set(actions.filter((action) => interrupts(action) && (lacksQuorum(cluster) || mustStop(action))));
  const inGraph = new Set(actions);
  for (const cause of causes)
    for (const follower of boundInterruptions(cause, 'dependent')) if (inGraph.has(follower)) causes.add(follower);
  const resources = new Set([...causes].map(({ resource }) => resource));
  return withInputs(synapses, [
    ...causes,
    ...actions.filter((each) => activates(each) && resources.has(each.resource)),
  ]);
}

/** The interruptions on the same node of the resources that a mandatory colocation binds to this one, on that side. */
export function boundInterruptions({ resource, node }: Action, side: 'dependent' | 'primary'): Action[] {
  return [...withAncestors(resource as Resource)]
    .flatMap((each) => (side === 'dependent' ? each.withThisColocations : each.thisWithColocations))
    .flatMap((colocation) => (colocation.score >= INFINITY_SCORE ? actionsWithin(colocation[side]) : []))
    .filter((action) => interrupts(action) && action.node === node);
}

export const actionsWithin = (resource: Resource | undefined): Action[] =>
  resource ? [...within(resource)].flatMap(({ actions }) => actions) : [];

/**
 * From when on the stops for a node's shutdown wait no longer, in seconds since 1970-01-01 UTC. That leaves them half of
 * `shutdown-escalation`, after which the node would be fenced.
 */
export function shutdownDeadline({ options }: Cluster, { attributes }: Node): number {
  const escalationMs = tryInterval(options.text.get('shutdown-escalation') ?? '20min') ?? 0;
  return int(attributes.get('shutdown'), 0) + Math.floor(escalationMs / 2000);
}

const lacksQuorum = ({ quorate, options }: Cluster): boolean => !quorate && options.noQuorumPolicy !== 'ignore';

export function withInputs(synapses: readonly Synapse[], actions: readonly Action[]): Set<Action> {
  const found = new Set(actions);
  const inputs = new Map(synapses.map(({ action, inputs }) => [action, inputs]));
  for (const action of found) for (const input of inputs.get(action) ?? []) found.add(input);
  return found;
}

function mustStop({ resource, node }: Action): boolean {
  if (!resource || !node) return false;
  if (node.unclean || node.standbyOnFail || node.staysFenced) return true;
  if (resource.failed || resource.removed || resource.activeNodes.length > 1) return true;
  if (node.shutdown && epoch(resource.cluster) >= shutdownDeadline(resource.cluster, node)) return true;
  const tickets = [...withAncestors(resource)].flatMap((each) => each.tickets);
  if (resource.banned && tickets.some(({ ticket }) => !ticket.granted || ticket.standby)) return true;
  return resource.meta.get('target-role')?.toLowerCase() === 'stopped';
}

const hasOwnCause = (action: Action): boolean =>
  mustStop(action) || Boolean(action.node?.shutdown || action.node?.standby || action.resource?.banned);

/** Adds the resources that colocations of at least this score link to these, directly or not. */
export function withColocated(resources: readonly Resource[], minScore: number): Set<Resource> {
  const reached = new Set(resources);
  for (const resource of reached)
    for (const { thisWithColocations, withThisColocations } of within(resource))
      for (const { dependent, primary, score } of [...thisWithColocations, ...withThisColocations])
        if (score >= minScore) reached.add(outermost(dependent)).add(outermost(primary));
  return reached;
}
