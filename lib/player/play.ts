/**
 * Executes one transition as the DC, the fencer and the executors would. This is separate from `crm_simulate`
 * (../simulation/transition.ts), which must match Pacemaker's output: there, all fencing succeeds, and
 * cancellations and cleanups have no effect.
 */

import { Exit, intervalOf, isFailureEntry } from '../../cib/cluster/history/operation.js';
import { type Action, changesRole } from '../../cib/cluster/model/action.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Synapse } from '../../cib/cluster/model/graph.js';
import { isPrimitive, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { hostOf } from '../../cib/cluster/placement/instances.js';
import { servesClients } from '../../cib/cluster/placement/services.js';
import { setReprobes } from '../../cib/document/reprobes.js';
import { int } from '../../cib/number/int.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import type { Element } from '../../cib/xml/element.js';
import { reprobeOf } from '../scheduler/actions/reprobes.js';
import { eventKind } from '../scheduler/graph/graph-xml.js';
import { type ActionResult, execute, executeTimed } from '../simulation/execute.js';
import { CLEANUP_TASKS } from './agent-model.js';
import { updateAttribute } from './attributes.js';
import {
  clearFailures,
  eraseHistory,
  eraseMigrationsTo,
  type Operation,
  raiseFailCount,
  record,
  recordReload,
  setShutdownLock,
} from './history.js';
import { isAborted } from './idle.js';
import { isImpossibleFencing, performOnNode } from './node-actions.js';
import { updateScores } from './promotion.js';
import { disconnect, eraseRemoteHistory, probeFinds, reconnects } from './reconnection.js';
import { endReprobes, playReprobe } from './reprobes.js';
import { endStray, keepActive } from './strays.js';
import { type Fault, instanceKey, type World } from './world.js';

export interface PlayedOperation extends Operation {
  readonly action: Action;
  /** The reason why it failed. */
  readonly fault: Fault | undefined;
}

export interface PlayedTransition {
  /** As the scheduler saw it before the transition. */
  readonly cluster: Cluster;
  readonly operations: PlayedOperation[];
  /** The actions of any kind that ran. After an abort, the graph has more. */
  readonly performed: Action[];
  /** Those of `performed` that complete an interrupted live migration. The DC runs them in its next transition. */
  resumed?: readonly Action[];
  /** A node was fenced, unfenced or shut down. */
  changesNodes: boolean;
  /** It stands for the wait until the held nodes have joined. */
  readonly callsHeld?: true;
  /** A probe has found an instance, or a promotion score has changed. */
  hasNewState?: boolean;
  /** The fenced nodes, each with its minimum and maximum fencing delay in seconds. */
  readonly fencings: { readonly target: string; readonly min: number; readonly max: number }[];
}

interface Aborts {
  /** Whether an outside event aborts the transition when an action ends. */
  abortsAfter?(action: Action): boolean;
  /** Nothing aborts it. */
  readonly isWhole?: boolean;
}

/** @param origin the cluster before the events */
export function play(
  world: World,
  origin: Cluster,
  cluster: Cluster,
  { abortsAfter, isWhole = false }: Aborts = {},
): PlayedTransition {
  const played: PlayedTransition = { cluster, operations: [], performed: [], changesNodes: false, fencings: [] };
  if (world.controllers.length === 0) return played;
  const all = cluster.graph?.synapses ?? [];
  // The DC retries failed fencing, and meanwhile completes the actions that do not depend on it.
  const synapses = all.filter(({ action }) => !isImpossibleFencing(world, action));
  if (cluster.graph?.reprobes) setReprobes(world.cib.child('status'), cluster.graph.reprobes);
  let unwritten = cluster.graph?.destinations;
  const resultOf = deferringAborts(world.agents ? all.map(({ action }) => action).filter(reconnects) : [], played);
  const run = ({ action }: Synapse): ActionResult => {
    if (unwritten && !action.pseudo && changesRole(action.task)) {
      world.setDestinations(unwritten);
      unwritten = undefined;
    }
    const result = perform(world, origin, action, played);
    return isWhole ? 'done' : resultOf(action, abortsAfter?.(action) ? 'failed' : result);
  };
  if (world.times) executeTimed({ synapses }, run, world.times);
  else execute({ synapses }, run, true);
  endReprobes(
    world,
    played.operations.flatMap(({ action }) => reprobeOf(action) ?? []),
  );
  const { length } = played.performed;
  resumeMigrations(world, origin, played);
  played.resumed = played.performed.slice(length);
  const { destinations } = cluster.graph ?? {};
  if (destinations && played.performed.length === all.length && !isAborted(played))
    world.setDestinations(destinations.filter(({ waits }) => waits));
  return played;
}

/**
 * While a connection is down, the status does not tell its move from the loss of the node and its running resources. So
 * an abort waits until the connections are back, unless an operation has failed.
 */
function deferringAborts(reconnections: readonly Action[], { operations }: PlayedTransition) {
  const pending = new Set(reconnections);
  let isAbortDue = false;
  return (action: Action, result: ActionResult): ActionResult => {
    const wasLast = pending.delete(action) && pending.size === 0;
    if (pending.size === 0 || operations.at(-1)?.fault) return wasLast && isAbortDue ? 'failed' : result;
    isAbortDue ||= result === 'failed';
    return 'done';
  };
}

/**
 * A live migration that an abort has interrupted completes if the scheduler keeps its target, and neither node is to
 * be fenced. Otherwise the resource stays recorded on both nodes, so the next transition restarts it.
 */
function resumeMigrations(world: World, origin: Cluster, played: PlayedTransition): void {
  const { operations } = played;
  const remaining = ({ actions }: Primitive, task: string): Action[] =>
    actions.filter((each) => each.task === task && !each.optional && !operations.some(({ action }) => action === each));
  const interrupted = operations.flatMap(({ task, primitive }) =>
    task === 'migrate_to' && remaining(primitive, 'stop').length > 0 ? primitive : [],
  );
  if (interrupted.length === 0) return;
  for (const action of interrupted.flatMap((each) => remaining(each, 'migrate_from')))
    perform(world, origin, action, played);
  const next = primitivesOf(world.schedule());
  const completes = ({ id, assigned }: Primitive): boolean =>
    next.some(
      (each) =>
        each.id === id &&
        !each.failed &&
        each.assigned?.name === assigned?.name &&
        !each.activeNodes.some(({ unclean }) => unclean),
    );
  for (const stop of interrupted.filter(completes).flatMap((each) => remaining(each, 'stop')))
    perform(world, origin, stop, played);
}

function perform(world: World, origin: Cluster, action: Action, played: PlayedTransition): ActionResult {
  const { task, node, resource, meta } = action;
  played.performed.push(action);
  if (!node) return 'done';
  if (task === 'stonith' || task === 'do_shutdown') return performOnNode(world, node, action, played);
  if (eventKind(action) === 'pseudo_event' || !isPrimitive(resource) || task === 'notify') return 'done';
  if (node.kind === 'cluster' && world.facts.off.has(node.name)) return 'failed';
  const operation = { primitive: resource, node, task, intervalMs: int(meta.get('interval'), 0) };
  const expected = Math.max(0, int(meta.get('op_target_rc'), 0));
  const fault = faultOf(world, operation, expected);
  played.operations.push({ ...operation, action, fault });
  if (fault?.exit)
    world.assumptions.add(`${fault.resource} fails on ${node.name} with status ${fault.exit} again, as it did before`);
  const { recorded, mustReplace, isBlocked } = reprobeOf(action) ?? {};
  if (!fault && recorded !== undefined) {
    const result = isBlocked ? 'done' : playReprobe(world, operation, recorded, mustReplace);
    if (result !== 'done') played.hasNewState = true;
    return result;
  }
  if (!fault && probeFinds(world, operation)) {
    played.hasNewState = true;
    return 'failed';
  }
  if (!fault) succeed(world, operation, expected);
  else if (task === 'monitor' && operation.intervalMs === 0)
    record(world, operation, fault.exit ?? Exit.error, expected);
  else fail(world, operation, fault);
  if (fault) return 'failed';
  disconnect(world, operation, played.operations);
  const hasNewScore = updateScores(world, origin, operation);
  if (hasNewScore) played.hasNewState = true;
  if (updateAttribute(world, operation) || eraseRemoteHistory(world, operation, played.operations)) return 'failed';
  // After the abort, the promotion may go to another node.
  return hasNewScore || (world.agents && CLEANUP_TASKS.includes(task)) ? 'failed' : 'done';
}

function faultOf(
  { facts }: World,
  { primitive, node, task, intervalMs }: Operation,
  expected: number,
): Fault | undefined {
  if (intervalMs > 0) {
    // On Pacemaker, a monitor that resumes after maintenance mode finds what has crashed meanwhile.
    const isDown = task === 'monitor' && facts.crashed.has(instanceKey(primitive, node));
    return isDown && expected !== Exit.notRunning ? { resource: primitive.id, task, node: node.name } : undefined;
  }
  // With `on-fail=demote`, the cluster promotes a crashed instance without restarting it.
  if (task === 'promote' && facts.crashed.has(instanceKey(primitive, node)))
    return { resource: primitive.id, task, node: node.name };
  const starts = task === 'start' || task === 'migrate_from';
  if (starts && primitive.isRemoteConnection && facts.off.has(primitive.id))
    return { resource: primitive.id, task, node: undefined };
  const places = [undefined, node.name, hostOf(node, starts ? 'assigned' : 'current').name];
  return facts.faults.find(
    (fault) =>
      fault.resource === primitive.xml.id && fault.task === (starts ? 'start' : task) && places.includes(fault.node),
  );
}

function fail(world: World, attempted: Operation, fault: Fault): void {
  const operation = attempted.task === 'migrate_from' ? { ...attempted, task: 'start' } : attempted;
  const { task, primitive, node } = operation;
  const { migrationThreshold, cluster } = primitive;
  record(world, operation, fault.exit ?? Exit.error, 0);
  if (task === 'start') world.facts.crashed.add(instanceKey(primitive, node));
  if (['stop', 'promote', 'demote'].includes(task)) keepActive(world, primitive, node, task === 'demote');
  // Treat a failed start of a connection or fence device as fatal: endless retries would not keep any service down.
  const isFatal =
    task === 'stop' || (task === 'start' && (cluster.options.startFailureIsFatal || !servesClients(primitive)));
  // Each retry would fail too, until the threshold is reached.
  const repeats = world.facts.faults.includes(fault);
  raiseFailCount(
    world,
    operation,
    isFatal ? INFINITY_SCORE : repeats && migrationThreshold < INFINITY_SCORE ? migrationThreshold : 1,
  );
}

function succeed(world: World, operation: Operation, expected: number): void {
  const { primitive, node, task, intervalMs } = operation;
  const isSameRecurring = (entry: Element): boolean =>
    intervalOf(entry) === intervalMs &&
    !isFailureEntry(entry) &&
    (task === 'cancel' || entry.get('operation') === task);
  switch (task) {
    case 'cancel':
      eraseHistory(world, primitive, node, isSameRecurring);
      break;
    case 'delete':
    case 'lrm_delete':
      eraseHistory(world, primitive, node);
      break;
    case 'clear_failcount':
      clearFailures(world, primitive, node);
      break;
    case 'reload':
    case 'reload-agent':
      recordReload(world, operation);
      break;
    // The scheduler orders migrate_to and migrate_from by timestamp, but simulated time does not advance. So record the
    // migration as an equivalent start and stop.
    case 'migrate_to':
      break;
    case 'migrate_from':
    case 'start':
      record(world, { ...operation, task: 'start' }, expected, expected);
      handleStart(world, operation);
      break;
    case 'stop':
      // A stop supersedes all earlier results except a failure, which counts until it is cleaned up.
      eraseHistory(world, primitive, node, (entry) => !isFailureEntry(entry));
      eraseMigrationsTo(world, primitive, node);
      record(world, operation, expected, expected);
      handleStop(world, operation);
      break;
    default:
      if (task === 'promote' || task === 'demote') endStray(world, primitive, node);
      if (intervalMs > 0) eraseHistory(world, primitive, node, isSameRecurring);
      record(world, operation, expected, expected);
  }
}

function handleStop(world: World, operation: Operation): void {
  const { primitive, node } = operation;
  endStray(world, primitive, node);
  if (primitive.lockNode === node) setShutdownLock(world, operation, primitive.lockTime);
  const remote = primitive.isRemoteConnection && world.nodes.find(({ name }) => name === primitive.id);
  if (!remote || !Number(world.simulated.attribute(world.stateOf(remote), 'shutdown'))) return;
  world.confirmDown(remote);
  world.stateOf(remote).set('node_fenced', '0');
}

function handleStart(world: World, operation: Operation): void {
  const { primitive, node } = operation;
  setShutdownLock(world, operation, 0);
  world.facts.crashed.delete(instanceKey(primitive, node));
  const remote = primitive.isRemoteConnection && world.nodes.find(({ name }) => name === primitive.id);
  if (!remote) return;
  world.stateOf(remote).set('in_ccm', 'true').set('node_fenced', '0');
  world.endStrays(remote);
}
