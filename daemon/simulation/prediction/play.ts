/**
 * Executes one transition as the DC, the fencer and the executors would. `crm_simulate` (../transition.ts) has to
 * write what Pacemaker's does instead: there, all fencing succeeds, and cancellations and cleanups have no effect.
 */

import { UNFENCED } from '../../../cib/cluster/attributes.js';
import { intervalOf } from '../../../cib/cluster/history/operation.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import { hostOf } from '../../../cib/cluster/placement/instances.js';
import { servesClients } from '../../../cib/cluster/placement/services.js';
import { int } from '../../../cib/number/int.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import type { Element } from '../../../cib/xml/element.js';
import { eventKind } from '../../scheduler/graph/graph-xml.js';
import { type ActionResult, execute } from '../execute.js';
import {
  clearFailures,
  eraseHistory,
  isFailureEntry,
  type Operation,
  raiseFailCount,
  record,
  recordReload,
} from './history.js';
import { type Fault, instanceKey, type World } from './world.js';

const OCF_ERR_GENERIC = 1;

export interface PlayedOperation extends Operation {
  readonly action: Action;
  /** The reason why it failed. */
  readonly fault: Fault | undefined;
}

export interface PlayedTransition {
  /** As the scheduler saw it before the transition. */
  readonly cluster: Cluster;
  readonly operations: PlayedOperation[];
  /** A node was fenced, unfenced or shut down. */
  changesNodes: boolean;
  /** No action was left waiting. */
  isComplete: boolean;
}

export function play(world: World, cluster: Cluster): PlayedTransition {
  const played: PlayedTransition = { cluster, operations: [], changesNodes: false, isComplete: false };
  if (world.members.length === 0) return played;
  const all = cluster.graph?.synapses ?? [];
  // The DC retries failed fencing, and meanwhile completes the actions that do not depend on it.
  const synapses = all.filter(({ action }) => !isImpossibleFencing(world, action));
  played.isComplete =
    execute({ synapses }, ({ action }) => perform(world, action, played)) && synapses.length === all.length;
  return played;
}

function isImpossibleFencing(world: World, { task, pseudo, node, meta }: Action): boolean {
  if (task !== 'stonith' || pseudo || !node || meta.get('stonith_action') === 'on') return false;
  const survivors = world.members.map(({ name }) => name).filter((name) => name !== node.name);
  // Only the last member may fence itself.
  if (survivors.length === 0) return false;
  const { isPossible, assumption } = world.infrastructure.fencing(node.name, survivors);
  if (assumption !== undefined) world.assumptions.add(assumption);
  return !isPossible;
}

function perform(world: World, action: Action, played: PlayedTransition): ActionResult {
  const { task, node, resource, meta } = action;
  if (!node) return 'done';
  if (task === 'stonith' || task === 'do_shutdown') {
    played.changesNodes = true;
    const quorum = world.cib.get('have-quorum');
    changeNode(world, node, action);
    // The loss of quorum aborts the transition.
    return world.cib.get('have-quorum') === '0' && quorum !== '0' ? 'failed' : 'done';
  }
  if (eventKind(action) === 'pseudo_event' || !isPrimitive(resource) || task === 'notify') return 'done';
  const operation = { primitive: resource, node, task, intervalMs: int(meta.get('interval'), 0) };
  const fault = faultOf(world, operation);
  played.operations.push({ ...operation, action, fault });
  if (fault) fail(world, operation);
  else succeed(world, operation, Math.max(0, int(meta.get('op_target_rc'), 0)));
  return fault ? 'failed' : 'done';
}

function changeNode(world: World, node: Node, { task, meta }: Action): void {
  if (meta.get('stonith_action') === 'on') {
    world.setAttribute(node, UNFENCED, String(world.simulated.now));
    for (const name of ['digests-all', 'digests-secure']) world.setAttribute(node, `#${name}`, meta.get(name) ?? '');
    return;
  }
  if (task === 'stonith' && hostOf(node, 'current') === node) world.fenced.add(node.name);
  world.confirmDown(node);
  // A guest is fenced by the stop of its container, and returns with the next start.
  if (node.kind === 'guest') world.powerOn(node);
}

function faultOf({ facts }: World, { primitive, node, task }: Operation): Fault | undefined {
  const starts = task === 'start' || task === 'migrate_from';
  if (starts && primitive.isRemoteConnection && facts.off.has(primitive.id))
    return { resource: primitive.id, task, node: undefined };
  const places = [undefined, node.name, hostOf(node, starts ? 'assigned' : 'current').name];
  return facts.faults.find(
    (fault) =>
      fault.resource === primitive.xml.id && fault.task === (starts ? 'start' : task) && places.includes(fault.node),
  );
}

function fail(world: World, given: Operation): void {
  const operation = given.task === 'migrate_from' ? { ...given, task: 'start' } : given;
  const { task, primitive, node } = operation;
  const { migrationThreshold, cluster } = primitive;
  record(world, operation, OCF_ERR_GENERIC, 0);
  if (task === 'start') world.facts.crashed.add(instanceKey(primitive, node));
  // Endless attempts to start a connection or a fence device keep no service down.
  const isFatal =
    task === 'stop' || (task === 'start' && (cluster.options.startFailureIsFatal || !servesClients(primitive)));
  // Each retry would fail too, until the threshold is reached.
  raiseFailCount(
    world,
    operation,
    isFatal ? INFINITY_SCORE : migrationThreshold < INFINITY_SCORE ? migrationThreshold : 1,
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
    // The scheduler orders the halves of a migration by time, which stands still here. A start and a stop say the same.
    case 'migrate_to':
      break;
    case 'migrate_from':
    case 'start':
      record(world, { ...operation, task: 'start' }, expected, expected);
      noteStart(world, operation);
      break;
    case 'stop':
      // It supersedes all earlier results but a failure, which counts until it is cleaned up.
      eraseHistory(world, primitive, node, (entry) => !isFailureEntry(entry));
      record(world, operation, expected, expected);
      break;
    default:
      if (intervalMs > 0) eraseHistory(world, primitive, node, isSameRecurring);
      record(world, operation, expected, expected);
  }
}

function noteStart(world: World, { primitive, node }: Operation): void {
  world.facts.crashed.delete(instanceKey(primitive, node));
  const remote = primitive.isRemoteConnection && world.nodes.find(({ name }) => name === primitive.id);
  if (remote) world.stateOf(remote).set('in_ccm', 'true').set('node_fenced', '0');
}
