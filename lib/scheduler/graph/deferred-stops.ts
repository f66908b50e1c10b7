/**
 * A resource without history counts as stopped, as after a cleanup. So the transition restarts its dependants, and may
 * move others. Those stops wait for its probes: one that finds the resource aborts the transition. Pacemaker lets only
 * some of them wait. Stops that have a cause of their own do not wait.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph, Synapse } from '../../../cib/cluster/model/graph.js';
import { cloneOf, isPrimitive, outermost, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { pseudoAction } from '../actions/cluster-action.js';
import { addInputs } from './inputs.js';
import { isProbe } from './probe-guards.js';

const INTERRUPTIONS: ReadonlySet<string> = new Set(['stop', 'demote', 'migrate_to']);

const interrupts = ({ task, resource }: Action): boolean => INTERRUPTIONS.has(task) && isPrimitive(resource);

/** A probe with inputs does not count: it may never run, or wait for one of the stops. */
function mayChangePlan({ action, inputs }: Synapse): boolean {
  const { resource } = action;
  if (inputs.length > 0 || !resource || !isProbe(action)) return false;
  return resource.activeNodes.length === 0 || cloneOf(resource) !== undefined;
}

export function deferStops(cluster: Cluster, { synapses }: Graph): void {
  if (!cluster.safeguards || !synapses.some(({ action }) => interrupts(action))) return;
  const probes = new Set(synapses.filter(mayChangePlan).map(({ action }) => action));
  if (probes.size === 0) return;
  const urgent = urgentActions(cluster, synapses);
  const stops = synapses.filter(({ action }) => interrupts(action) && !action.pseudo && !urgent.has(action));
  if (stops.length === 0) return;
  // One action between them keeps the number of inputs linear.
  const barrier = pseudoAction(cluster, 'probes_complete');
  barrier.optional = false;
  barrier.inGraph = true;
  const own = { id: synapses.length, priority: 0, action: barrier, inputs: [] };
  synapses.push(own);
  addInputs(synapses, own, probes);
  const deferred = new Set(stops.flatMap(({ action }) => [action, ...announcementsOf(action)]));
  for (const synapse of synapses)
    if (deferred.has(synapse.action) && !urgent.has(synapse.action)) addInputs(synapses, synapse, new Set([barrier]));
}

/** Agents act on the notification of a stop or demotion, so that waits too. */
function announcementsOf({ resource, task }: Action): Action[] {
  const announcement = resource && cloneOf(resource)?.notifications.get(task)?.pre;
  return announcement ? [announcement] : [];
}

/** The stops that are necessary whatever the probes find, and all that they wait for. */
function urgentActions(cluster: Cluster, synapses: readonly Synapse[]): Set<Action> {
  const stops = synapses.map(({ action }) => action).filter(interrupts);
  if (!cluster.quorate && cluster.options.noQuorumPolicy !== 'ignore') return new Set(stops);
  const services = withColocated(stops.filter(hasOwnCause).map(({ resource }) => outermost(resource as Resource)));
  const urgent = new Set(stops.filter(({ resource }) => services.has(outermost(resource as Resource))));
  const inputs = new Map(synapses.map(({ action, inputs }) => [action, inputs]));
  for (const action of urgent) for (const input of inputs.get(action) ?? []) urgent.add(input);
  return urgent;
}

function hasOwnCause({ resource, node }: Action): boolean {
  if (!resource || !node) return false;
  if (node.unclean || node.shutdown || node.standby) return true;
  if (resource.failed || resource.removed || resource.activeNodes.length > 1) return true;
  return resource.banned || resource.meta.get('target-role')?.toLowerCase() === 'stopped';
}

/** Adds the resources that must move together with these. */
function withColocated(resources: readonly Resource[]): Set<Resource> {
  const reached = new Set(resources);
  for (const resource of reached)
    for (const { thisWithColocations, withThisColocations } of within(resource))
      for (const { dependent, primary, score } of [...thisWithColocations, ...withThisColocations])
        if (score >= INFINITY_SCORE) reached.add(outermost(dependent)).add(outermost(primary));
  return reached;
}
