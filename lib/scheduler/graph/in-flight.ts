/**
 * Removes from the graph what must wait for an operation in flight. The result of that operation starts the next
 * transition. docs/design/controller.md has the rule, and why it is safe.
 */
import { recheckBy } from '../../../cib/cluster/context.js';
import { awaitedOperations, describeOperation } from '../../../cib/cluster/history/in-flight.js';
import { note } from '../../../cib/cluster/log.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import { isPrimitive, outermost } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { mayRunOnGuest } from '../actions/fence-order.js';
import { activates, interrupts } from './deferral.js';
import { changesPrimitive, Flow } from './flow.js';
import { causesOfRestart, colocatedOn, displacedBy, tiedTo } from './ties.js';
import { boundInterruptions, recoveryActions, shutdownDeadline } from './urgency.js';

export function withoutWaiting(cluster: Cluster, graph: Graph): Graph {
  const operations = awaitedOperations(cluster);
  if (operations.length === 0) return graph;
  for (const operation of operations)
    note(cluster, 'notice', 'withoutWaiting', `Waiting for the ${describeOperation(operation)}, which is in progress`);
  const waiting = waitingActions(cluster, graph, operations);
  for (const action of waiting.keys()) {
    action.runnable = false;
    action.inGraph = false;
  }
  markChanges(cluster, waiting);
  for (const node of cluster.nodes) if (node.shutdown) recheckBy(cluster, shutdownDeadline(cluster, node));
  const synapses = graph.synapses
    .filter(({ action }) => !waiting.has(action))
    .map((synapse, id) => ({ ...synapse, id, inputs: synapse.inputs.filter((input) => !waiting.has(input)) }));
  return { synapses, waiting };
}

/** The actions of a whole graph that wait, each with one operation that it waits for. */
function waitingActions(
  cluster: Cluster,
  { synapses }: Graph,
  operations: readonly OperationInFlight[],
): Map<Action, OperationInFlight> {
  const flow = new Flow(synapses);
  // What the plan has for a busy resource rests on a state that is about to change, so it makes nothing urgent.
  const busy = new Set(operations.flatMap(({ resource, changesState }) => (changesState ? [resource] : [])));
  const urgent = recoveryActions(
    cluster,
    synapses.filter(({ action }) => !busy.has(action.resource)),
  );
  const waiting = new Map<Action, OperationInFlight>();
  const hold = (actions: readonly Action[], operation: OperationInFlight): void => {
    for (const action of actions) if (flow.has(action) && !waiting.has(action)) waiting.set(action, operation);
  };
  const displaced = operations.some(({ task }) => task === 'probe') ? displacedBy(cluster, synapses) : () => [];
  const whole = { cluster, actions: flow.actions, urgent, displaced };
  for (const operation of operations) {
    const tied = tiedTo(operation, whole);
    const held = tied.filter((action) => !reportsFencing(action, flow));
    hold(held, operation);
  }
  for (const [action, operation] of waiting) {
    const following = flow.after(action).filter((next) => needs(next, action, flow));
    hold([...following, ...flow.preparationsOf(action, urgent)], operation);
    if (!changesPrimitive(action) || action.pseudo) continue;
    const resource = action.resource as Resource;
    hold(colocatedOn(resource, action.node), operation);
    if (!interrupts(action)) continue;
    hold(causesOfRestart(resource), operation);
    const primaries = boundInterruptions(action, 'primary').filter((each) => !urgent.has(each));
    hold(primaries, operation);
  }
  return waiting;
}

/** Whether it begins the notifications of a stop that a fencing implies. */
const isFencingMarker = ({ task, pseudo, resource }: Action): boolean =>
  task === 'notify' && pseudo && isPrimitive(resource);

/** Such notifications wait only for the fencing, not for their clone, because no later transition would send them. */
const reportsFencing = (action: Action, flow: Flow): boolean =>
  isFencingMarker(action) || flow.before(action).some(isFencingMarker);

/** Whether an action must wait with one of its inputs. */
function needs(action: Action, input: Action, flow: Flow): boolean {
  const { task, pseudo, node } = input;
  if (task === 'notify' && pseudo) return isFencingMarker(input) || !reportsFencing(action, flow);
  // Every start follows the fencing of a guest, which takes as long as the stop of its container.
  if (task === 'stonith' && pseudo && node && activates(action) && action.node !== node) {
    const resource = action.resource as Resource;
    return outermost(resource).activeNodes.includes(node) || mayRunOnGuest(resource, node);
  }
  return true;
}

function markChanges(cluster: Cluster, waiting: ReadonlyMap<Action, OperationInFlight>): void {
  const reasons = new Map<string | undefined, string>();
  for (const [action, operation] of waiting) {
    action.reason = `${describeOperation(operation)} in progress`;
    if (changesPrimitive(action) || action.task === 'reload-agent') reasons.set(action.resource?.id, action.reason);
  }
  cluster.changes = cluster.changes.map((change) =>
    change.kind === 'resource' && reasons.has(change.resource)
      ? { ...change, blocked: true, reason: reasons.get(change.resource) }
      : change,
  );
}
