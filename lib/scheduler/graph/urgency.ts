/** Which actions must not wait for a probe or for an operation in flight. */

import { epoch } from '../../../cib/cluster/context.js';
import { lacksSecretOn } from '../../../cib/cluster/history/missing-secret.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { outermost, withAncestors, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { lacksQuorum } from '../../../cib/cluster/quorum.js';
import { int } from '../../../cib/number/int.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { tryInterval } from '../../../cib/time/interval.js';
import { actionsWithin, activates, interrupts, ownerOf } from './deferral.js';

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
 * @param forced actions that are known to be among them, with all that they need
 */
export function recoveryActions(synapses: readonly Synapse[], forced: ReadonlySet<Action> = new Set()): Set<Action> {
  const causes = necessaryInterruptions(synapses);
  const resources = new Set([...causes].map(({ resource }) => resource));
  const starts = synapses.map(({ action }) => action).filter((each) => activates(each) && resources.has(each.resource));
  const others = [...causes, ...starts].filter((action) => !forced.has(action));
  return new Set([...forced, ...withInputs(synapses, others)]);
}

/** The interruptions that have such a cause, or a mandatory colocation with one that has. */
export function necessaryInterruptions(synapses: readonly Synapse[]): Set<Action> {
  const actions = synapses.map(({ action }) => action);
  const causes = new Set(actions.filter((action) => interrupts(action) && mustStop(action)));
  const inGraph = new Set(actions);
  for (const cause of causes)
    for (const follower of boundInterruptions(cause, 'dependent')) if (inGraph.has(follower)) causes.add(follower);
  return causes;
}

/** The interruptions on the same node of the resources that a mandatory colocation binds to this one, on that side. */
export function boundInterruptions({ resource, node }: Action, side: 'dependent' | 'primary'): Action[] {
  return [...withAncestors(resource as Resource)]
    .flatMap((each) => (side === 'dependent' ? each.withThisColocations : each.thisWithColocations))
    .flatMap((colocation) => (colocation.score >= INFINITY_SCORE ? actionsWithin(colocation[side]) : []))
    .filter((action) => interrupts(action) && action.node === node);
}

/**
 * From when on the stops for a node's shutdown wait no longer, in seconds since 1970-01-01 UTC. That leaves them half of
 * `shutdown-escalation`, after which the node would be fenced.
 */
export function shutdownDeadline({ options }: Cluster, { attributes }: Node): number {
  const escalationMs = tryInterval(options.text.get('shutdown-escalation') ?? '20min') ?? 0;
  return int(attributes.get('shutdown'), 0) + Math.floor(escalationMs / 2000);
}

export function withInputs(synapses: readonly Synapse[], actions: readonly Action[]): Set<Action> {
  const found = new Set(actions);
  const inputs = new Map(synapses.map(({ action, inputs }) => [action, inputs]));
  for (const action of found) for (const input of inputs.get(action) ?? []) found.add(input);
  return found;
}

export const isOverdue = (cluster: Cluster, node: Node): boolean =>
  node.shutdown && epoch(cluster) >= shutdownDeadline(cluster, node);

/** A remote or guest node also shuts down when its connection must stop, but is not fenced for a delay. */
const hasRequestedShutdown = ({ attributes }: Node): boolean => int(attributes.get('shutdown'), 0) > 0;

/** Whether the delay of an interruption would get a node fenced, or leave a service where it must not run. */
export function isForced({ resource, node }: Action): boolean {
  if (!resource || !node) return false;
  if (lacksQuorum(resource.cluster)) return true;
  if (node.unclean || node.staysFenced || (isOverdue(resource.cluster, node) && hasRequestedShutdown(node)))
    return true;
  const tickets = [...withAncestors(resource)].flatMap((each) => each.tickets);
  return resource.banned && tickets.some(({ ticket }) => !ticket.granted || ticket.standby);
}

function mustStop(action: Action): boolean {
  const { resource, node } = action;
  if (!resource || !node) return false;
  if (isForced(action) || node.standbyOnFail || isOverdue(resource.cluster, node)) return true;
  if (resource.removed || ((resource.failed || resource.activeNodes.length > 1) && !isUnseen(resource))) return true;
  return resource.meta.get('target-role')?.toLowerCase() === 'stopped';
}

/** It counts as active only for want of a secret. A probe may yet find it elsewhere, which makes the stop a precaution. */
const isUnseen = (resource: Resource): boolean =>
  resource.activeNodes.length > 0 && resource.activeNodes.every((node) => lacksSecretOn(resource, node));

export const hasOwnCause = (action: Action): boolean =>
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
