/**
 * Removes from the graph what must wait for an operation in flight. The result of that operation starts the next
 * transition. docs/design/running-actions.md has the rule, and why it is safe.
 */
import { recheckBy } from '../../../cib/cluster/context.js';
import { awaitedOperations, describeOperation } from '../../../cib/cluster/history/in-flight.js';
import { note } from '../../../cib/cluster/log.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isPrimitive, outermost } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { mayRunOnGuest } from '../actions/fence-order.js';
import { activates, interrupts } from './deferral.js';
import { changesPrimitive, Flow } from './flow.js';
import { forcedActions } from './forced.js';
import { dependenciesOnLostRole } from './lost-roles.js';
import { recordOwedRestarts } from './owed-restarts.js';
import { partialReports, relist } from './partial-reports.js';
import { isMarker, isWithin, type Reach, reachAfter } from './reach.js';
import { colocatedOn, tiedTo, type WholeGraph } from './ties.js';
import { boundInterruptions, necessaryInterruptions, recoveryActions, shutdownDeadline } from './urgency.js';

interface Remainder {
  readonly graph: Graph;
  /** The resources whose stop must not wait, but would wait for their live migration. The graph is void if there are any. */
  readonly stranded: readonly Resource[];
}

export function withoutWaiting(cluster: Cluster, graph: Graph): Remainder {
  const operations = awaitedOperations(cluster);
  if (operations.length === 0) return { graph, stranded: [] };
  for (const operation of operations)
    note(cluster, 'notice', 'withoutWaiting', `Waiting for the ${describeOperation(operation)}, which is in progress`);
  // What the plan has for a busy resource rests on a state that is about to change, so it makes nothing urgent.
  const busy = new Set(operations.flatMap(({ resource, changesState }) => (changesState ? [resource] : [])));
  const others = graph.synapses.filter(({ action }) => !busy.has(action.resource));
  const flow = new Flow(graph.synapses);
  const forced = forcedActions(
    flow,
    others.map(({ action }) => action),
  );
  const whole = { cluster, flow, urgent: recoveryActions(others, forced), forced };
  const waiting = waitingActions(whole, operations);
  const reports = partialReports(whole, operations, waiting);
  for (const action of reports) waiting.delete(action);
  const stranded = [...new Set([...necessaryInterruptions(others), ...forced])]
    .filter((action) => action.task === 'migrate_to' && waiting.has(action) && !busy.has(action.resource))
    .map(({ resource }) => resource as Resource);
  for (const action of waiting.keys()) {
    action.runnable = false;
    action.inGraph = false;
  }
  for (const action of reports) relist(action);
  recordOwedRestarts(waiting.keys());
  markChanges(cluster, waiting);
  for (const node of cluster.nodes) if (node.shutdown) recheckBy(cluster, shutdownDeadline(cluster, node));
  const synapses = graph.synapses
    .filter(({ action }) => !waiting.has(action))
    .map((synapse, id) => ({ ...synapse, id, inputs: synapse.inputs.filter((input) => !waiting.has(input)) }));
  return { graph: { synapses, waiting }, stranded };
}

/** The actions of a whole graph that wait, each with one operation that it waits for. */
function waitingActions(whole: WholeGraph, operations: readonly OperationInFlight[]): Map<Action, OperationInFlight> {
  const { flow, urgent, forced } = whole;
  const waiting = new Map<Action, OperationInFlight>();
  /** The markers that wait on some nodes only. They stay in the graph for the other nodes. */
  const partly = new Map<Action, ReadonlySet<Node>>();
  const hold = (actions: readonly Action[], operation: OperationInFlight): void => {
    for (const action of actions) if (flow.has(action) && !waiting.has(action)) waiting.set(action, operation);
  };
  const holdNext = (first: Action, where: Reach, next: Action, operation: OperationInFlight): void => {
    const reach = waiting.has(next) || !needs(next, first, whole) ? undefined : reachAfter(first, where, next, forced);
    if (!reach) return;
    if (reach === 'everywhere' || (!isMarker(next) && isWithin(next, reach))) hold([next], operation);
    else if (isMarker(next)) {
      const known = partly.get(next);
      const nodes = new Set([...(known ?? []), ...reach]);
      partly.set(next, nodes);
      if (nodes.size !== known?.size) holdAfter(next, nodes, operation);
    }
  };
  const holdAfter = (first: Action, where: Reach, operation: OperationInFlight): void => {
    for (const next of flow.after(first)) holdNext(first, where, next, operation);
  };
  for (const action of flow.actions) if (action.begun) hold([action], action.begun);
  for (const operation of operations) {
    const held = tiedTo(operation, whole).filter((action) => !reportsFencing(action, flow));
    hold(held, operation);
    for (const [first, where, next] of dependenciesOnLostRole(operation)) holdNext(first, where, next, operation);
  }
  for (const [action, operation] of waiting) {
    holdAfter(action, 'everywhere', operation);
    const preparations = flow.preparationsOf(action, urgent).filter((each) => !forced.has(each));
    hold(preparations, operation);
    if (!changesPrimitive(action) || action.pseudo) continue;
    hold(colocatedOn(action.resource as Resource, action.node), operation);
    if (!interrupts(action)) continue;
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
function needs(action: Action, input: Action, { flow, forced }: WholeGraph): boolean {
  const { task, pseudo, node } = input;
  // A busy instance misses the notification.
  if (task === 'notify' && !pseudo) return !forced.has(action);
  if (task === 'notify') return isFencingMarker(input) || !reportsFencing(action, flow);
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
