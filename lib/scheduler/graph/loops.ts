/**
 * Stops wait for the probes of related resources, so that nothing is stopped needlessly or out of order. A probe on a
 * remote node that is not connected waits for the connection, which in turn may have to restart or move after those
 * stops. Pacemaker leaves this loop in the graph, and the cluster never recovers. We break the loop by running the
 * stops first. The same applies when the loop passes through an unfencing action. Starts always wait for the probes. A
 * stop may also wait for the connection to the resource's next node; in a loop, that input is dropped too.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Graph, Synapse } from '../../../cib/cluster/model/graph.js';
import { addInputs, dropInputs } from './inputs.js';
import { isProbe } from './probe-guards.js';

/** A cycle between a stop and one of its advisory inputs. */
interface Loop {
  readonly awaited: Synapse;
  readonly stop: Synapse;
}

const STOPPING = new Set(['stop', 'stopped', 'demote', 'demoted']);

const isConnectionStart = ({ task, resource }: Action): boolean =>
  task === 'start' && resource?.isRemoteConnection === true;

/** Whether the input serves only to avoid an unnecessary stop. */
const isAdvisoryInput = (input: Action, { node }: Action): boolean =>
  isProbe(input) || (isConnectionStart(input) && input.resource !== node?.remote);

export function breakLoops({ synapses }: Graph): void {
  if (!synapses.some(({ action }) => isProbe(action) || isConnectionStart(action))) return;
  const loops = findLoops(synapses);
  if (loops.length === 0) return;
  releaseStops(
    synapses,
    loops.filter(({ awaited }) => isProbe(awaited.action)),
  );
  releaseStops(synapses, findLoops(synapses));
}

/**
 * A guest is fenced by stopping its connection and its container. An order can make those stops wait for one that needs
 * the fencing, such as the stop on a migration's target. The fencing then comes first.
 */
export function breakGuestFencingLoops({ synapses }: Graph): void {
  const fencings = synapses.filter(({ action }) => action.task === 'stonith' && action.node?.remote?.container);
  if (fencings.length === 0 || blockedByLoops(synapses).size === 0) return;
  for (const { action: fencing } of fencings) {
    const connection = fencing.node?.remote;
    // The connection is released first, so that the container still waits for it.
    for (const resource of [connection, connection?.container])
      for (const stop of synapses)
        if (stop.action.task === 'stop' && stop.action.resource === resource)
          releaseForFencing(synapses, stop, fencing);
  }
}

function releaseForFencing(synapses: Synapse[], stop: Synapse, fencing: Action): void {
  const blocked = blockedByLoops(synapses);
  if (!waitsFor(fencing, stop.action, blocked)) return;
  const dropped = stop.inputs.filter((input) => waitsFor(input, fencing, blocked));
  dropInputs(synapses, stop, (input) => dropped.includes(input));
  // The stop's successors inherit these inputs, so that only the guest stops out of order.
  for (const { id, inputs } of synapses)
    if (inputs.includes(stop.action)) for (const input of dropped) addInputUnlessLoop(synapses, id, input);
}

function addInputUnlessLoop(synapses: Synapse[], id: number, input: Action): void {
  const synapse = synapses[id] as Synapse;
  const { action, inputs } = synapse;
  if (inputs.includes(input) || waitsFor(input, action, byAction(synapses))) return;
  addInputs(synapses, synapse, new Set([input]));
}

const byAction = (synapses: readonly Synapse[]): Map<Action, Synapse> =>
  new Map(synapses.map((synapse) => [synapse.action, synapse]));

function releaseStops(synapses: Synapse[], loops: readonly Loop[]): void {
  for (const { awaited, stop } of loops) dropInputs(synapses, stop, (input) => input === awaited.action);
}

function findLoops(synapses: readonly Synapse[]): Loop[] {
  const blocked = blockedByLoops(synapses);
  return [...blocked.values()]
    .filter(({ action }) => STOPPING.has(action.task))
    .flatMap((stop) =>
      stop.inputs
        .filter((input) => isAdvisoryInput(input, stop.action) && waitsFor(input, stop.action, blocked))
        .map((input) => ({ awaited: blocked.get(input) as Synapse, stop })),
    );
}

/** The actions that are in a loop, or wait for one. */
function blockedByLoops(synapses: readonly Synapse[]): ReadonlyMap<Action, Synapse> {
  const blocked = byAction(synapses);
  const missing = new Map<Action, number>();
  const dependants = new Map<Action, Action[]>(synapses.map(({ action }) => [action, []]));
  const ready: Action[] = [];
  for (const { action, inputs } of synapses) {
    const present = inputs.filter((input) => blocked.has(input));
    for (const input of present) dependants.get(input)?.push(action);
    missing.set(action, present.length);
    if (present.length === 0) ready.push(action);
  }
  for (const action of ready) {
    blocked.delete(action);
    for (const next of dependants.get(action) ?? []) {
      const count = (missing.get(next) ?? 0) - 1;
      missing.set(next, count);
      if (count === 0) ready.push(next);
    }
  }
  return blocked;
}

function waitsFor(action: Action, first: Action, blocked: ReadonlyMap<Action, Synapse>): boolean {
  const reached = new Set([action]);
  for (const next of reached) {
    if (next === first) return true;
    for (const input of blocked.get(next)?.inputs ?? []) reached.add(input);
  }
  return false;
}
