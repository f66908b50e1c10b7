/** What the deferred stops, starts and moves share: the kinds of actions, the probes that count, and the wait. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import { cloneOf, isPrimitive, outermost, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { pseudoAction } from '../actions/cluster-action.js';
import { isReprobe } from '../actions/reprobes.js';
import { usesSecret } from '../actions/secrets.js';
import { addInputs } from './inputs.js';
import { isProbe } from './probe-guards.js';

const INTERRUPTIONS: ReadonlySet<string> = new Set(['stop', 'demote', 'migrate_to']);

export const interrupts = ({ task, resource }: Action): boolean => INTERRUPTIONS.has(task) && isPrimitive(resource);

export const activates = ({ task, resource, pseudo }: Action): boolean =>
  (task === 'start' || task === 'promote') && isPrimitive(resource) && !pseudo;

/** The instances of an anonymous clone have other numbers in each transition. */
const isNamesake = ({ resource }: OperationInFlight, action: Action): boolean =>
  resource !== undefined && withoutInstance(action.resource?.id ?? '') === withoutInstance(resource.id);

/** Whether an action would repeat an operation in flight, or act on what that is changing. */
export const overlaps = (operation: OperationInFlight, action: Action): boolean =>
  isNamesake(operation, action) &&
  (action.node === operation.node || (operation.changesState && action.resource === operation.resource));

export const ownerOf = ({ resource }: Action): Resource => outermost(resource as Resource);

/** A probe with inputs does not count: it may never run, or wait for a deferred action. */
export function mayChangePlan({ action, inputs }: Synapse): boolean {
  const { resource, node } = action;
  if (inputs.length > 0 || !resource || !isProbe(action)) return false;
  if (resource.activeNodes.length === 0 || cloneOf(resource) || resource.multipleActive === 'block') return true;
  if (isReprobe(action)) return true;
  // Without its secret, the probe bans the resource from the node.
  return usesSecret(resource, node);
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

export const actionsWithin = (resource: Resource | undefined): Action[] =>
  resource ? [...within(resource)].flatMap(({ actions }) => actions) : [];
