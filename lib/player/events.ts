/** The events of a prediction, and their effects on the status section. */

import { Exit, isFailureEntry } from '../../cib/cluster/history/operation.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { isGuest, isPrimitive } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { parseRole, Role } from '../../cib/cluster/model/role.js';
import { configuredOperations, isRecurringMonitor, type OperationConfig } from '../../cib/cluster/operations/config.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import type { Element } from '../../cib/xml/element.js';
import { withdrawAttributes } from './attributes.js';
import { clearFailures, eraseHistory, raiseFailCount, record } from './history.js';
import { assumeScores } from './promotion.js';
import type { QuorumState } from './quorum.js';
import { probeFinds } from './reconnection.js';
import { recordStrays } from './strays.js';
import { type Fault, instanceKey, type World } from './world.js';

export type TicketChange = 'grant' | 'revoke' | 'standby' | 'activate';

/** An event's nodes and primitives must belong to the cluster to which it is applied. */
export type ClusterEvent =
  | { readonly kind: 'node-fails' | 'node-returns' | 'shutdown'; readonly node: Node }
  /** A node is down, and the DC knows it without a transition. */
  | { readonly kind: 'node-fenced'; readonly node: Node }
  /** Corosync starts again on a node, and Pacemaker has not yet. */
  | { readonly kind: 'node-votes'; readonly node: Node }
  /** The cluster starts again on a node that has kept its strays. */
  | { readonly kind: 'node-rejoins'; readonly node: Node }
  /** A remote node loses or regains its network. */
  | { readonly kind: 'remote-isolated' | 'remote-reachable'; readonly node: Node }
  /** A node joins from another partition, bringing its `node_state` from that partition. */
  | { readonly kind: 'node-merges'; readonly node: Node; readonly state: Element }
  /** Another partition has stopped an instance on a remote node. */
  | { readonly kind: 'stopped'; readonly primitive: Primitive; readonly node: Node }
  | { readonly kind: 'quorum'; readonly change: Partial<QuorumState> }
  | { readonly kind: 'configuration'; readonly configuration: Element }
  /** A transient attribute is set or deleted. */
  | { readonly kind: 'attribute'; readonly node: Node; readonly name: string; readonly value: string | undefined }
  /** An instance crashes, and its monitor fails. With `isPermanent`, later starts on that node fail too. */
  | { readonly kind: 'crash'; readonly primitive: Primitive; readonly isPermanent: boolean }
  | { readonly kind: 'fault'; readonly fault: Fault }
  /** `repair` removes a primitive's injected faults; `cleanup` clears its recorded failures. */
  | { readonly kind: 'repair' | 'cleanup'; readonly primitive: Primitive }
  | { readonly kind: 'ticket'; readonly ticket: string; readonly change: TicketChange }
  /** `now` is in milliseconds since 1970. */
  | { readonly kind: 'time'; readonly now: number };

const ASSUMED_MONITOR_INTERVAL_MS = 10_000;

export function applyEvent(world: World, cluster: Cluster, event: ClusterEvent): void {
  switch (event.kind) {
    case 'node-fails':
      world.facts.held = world.facts.held.filter((name) => name !== event.node.name);
      world.endStrays(event.node);
      failNode(world, event.node);
      if (event.node.kind === 'remote' && !cluster.options.fencingEnabled) failStops(world, event.node);
      break;
    case 'node-fenced':
      recordFencing(world, event.node);
      break;
    case 'shutdown':
      requestShutdown(world, event.node);
      break;
    case 'remote-isolated':
      recordStrays(world, cluster, event.node);
      world.facts.isolated = [...world.facts.isolated, event.node.name];
      failNode(world, event.node);
      break;
    case 'node-votes':
      world.startVoting(event.node);
      break;
    case 'remote-reachable':
    case 'node-rejoins':
      reconnect(world, event.node);
      break;
    case 'node-merges':
      merge(world, event.node, event.state);
      break;
    case 'stopped':
      recordStopped(world, event.primitive, event.node);
      break;
    case 'quorum':
      world.changeQuorum(event.change);
      break;
    case 'configuration':
      world.setConfiguration(event.configuration);
      break;
    case 'node-returns':
      world.powerOn(event.node);
      withdrawAttributes(world, cluster, event.node);
      restoreConnection(world, event.node);
      break;
    case 'attribute':
      setAttribute(world, event.node, event.name, event.value);
      break;
    case 'crash':
      crash(world, event.primitive, event.isPermanent);
      break;
    case 'fault':
      world.facts.faults = [...world.facts.faults, event.fault];
      break;
    case 'repair':
      repair(world, event.primitive);
      break;
    case 'cleanup':
      cleanUp(world, event.primitive);
      break;
    case 'ticket':
      changeTicket(world, cluster, event.ticket, event.change);
      break;
    case 'time':
      world.setTime(event.now);
  }
}

/** A remote node in maintenance mode is not drained: its connection is recorded as stopped, and it leaves at once. */
function requestShutdown(world: World, node: Node): void {
  const { remote, maintenance, online } = node;
  if (!isPrimitive(remote) || !maintenance || !online) {
    world.setAttribute(node, 'shutdown', String(world.simulated.now));
    return;
  }
  for (const host of remote.activeNodes) recordStopped(world, remote, host);
  world.endStrays(node);
  world.powerOff(node);
  world.stateOf(node).set('in_ccm', 'false');
}

function failNode(world: World, node: Node): void {
  if (isGuest(node)) crash(world, node.remote.container, false);
  else world.powerOff(node);
  if (node.kind === 'remote' && node.remote) crash(world, node.remote, false);
}

/** A guest counts as fenced only when its container has stopped. */
function recordFencing(world: World, node: Node): void {
  world.endStrays(node);
  if (!node.remote?.failed) failNode(world, node);
  if (!isGuest(node)) world.confirmDown(node);
}

/** Without fencing, the cluster may try to stop the resources of a lost remote node, which blocks them. */
function failStops(world: World, node: Node): void {
  for (const primitive of node.running.filter(isPrimitive).filter(({ managed }) => managed)) {
    const stop = { primitive, node, task: 'stop', intervalMs: 0 };
    record(world, stop, Exit.error, Exit.ok);
    raiseFailCount(world, stop, INFINITY_SCORE);
    world.assumptions.add(`without fencing, the cluster tries to stop the resources on ${node.name}, and fails`);
  }
}

function merge(world: World, node: Node, state: Element): void {
  // The order of the states decides which of two copies of a clone instance is kept.
  const old = world.stateOf(node);
  old.parent?.insert(state.clone(), old.parent.children.indexOf(old));
  old.remove();
  world.facts.off.delete(node.name);
}

/** Reconnects a node, and probes the instances that kept running on it. */
function reconnect(world: World, node: Node): void {
  const strays = world.facts.strays.filter(({ place }) => place.name === node.name);
  world.powerOn(node);
  restoreConnection(world, node);
  world.facts.strays = [...world.facts.strays, ...strays];
  for (const { primitive } of strays) probeFinds(world, { primitive, node, task: 'monitor', intervalMs: 0 });
}

function recordStopped(world: World, primitive: Primitive, node: Node): void {
  eraseHistory(world, primitive, node, (entry) => !isFailureEntry(entry));
  record(world, { primitive, node, task: 'stop', intervalMs: 0 }, Exit.ok, Exit.ok);
}

function setAttribute(world: World, node: Node, name: string, value: string | undefined): void {
  const saved = world.facts.off.get(node.name);
  if (value === undefined) world.deleteAttributes(node, (each) => each === name);
  else if (saved) world.facts.off.set(node.name, new Map([...saved, [name, value]]));
  else world.setAttribute(node, name, value);
}

/** The recurring monitor for the current role of an instance. The scheduler ignores monitors that share an interval. */
export function monitorOf(primitive: Resource): OperationConfig | undefined {
  const monitors = configuredOperations(primitive).filter(isRecurringMonitor);
  return monitors.find(
    (each) =>
      (each.role === undefined ? primitive.role !== Role.promoted : parseRole(each.role) === primitive.role) &&
      !monitors.some((other) => other !== each && other.intervalMs === each.intervalMs),
  );
}

export function crash(world: World, primitive: Resource, isPermanent: boolean): void {
  const [node] = primitive.activeNodes;
  if (!node || !isPrimitive(primitive)) return;
  world.facts.crashed.add(instanceKey(primitive, node));
  const { nodesByName, options } = primitive.cluster;
  const remote = primitive.isRemoteConnection && nodesByName.get(primitive.id.toLowerCase());
  if (remote && !options.fencingEnabled && !world.facts.off.has(remote.name))
    recordStrays(world, primitive.cluster, remote);
  // No monitor runs in maintenance mode, but a lost connection is noticed anyway.
  if ((primitive.maintenance || node.maintenance) && !remote) return;
  const intervalMs = monitorOf(primitive)?.intervalMs ?? ASSUMED_MONITOR_INTERVAL_MS;
  const monitor = { primitive, node, task: 'monitor', intervalMs };
  if (!monitorOf(primitive)) world.assumptions.add('the cluster notices the failure of a resource that has no monitor');
  record(world, monitor, Exit.notRunning, primitive.role === Role.promoted ? Exit.runningPromoted : Exit.ok);
  raiseFailCount(world, monitor);
  if (primitive.role === Role.promoted) assumeScores(world, primitive, 'crash');
  if (isPermanent)
    world.facts.faults = [...world.facts.faults, { resource: primitive.xml.id ?? '', task: 'start', node: node.name }];
}

function restoreConnection(world: World, { remote }: Node): void {
  if (!isPrimitive(remote)) return;
  repair(world, remote);
  cleanUp(world, remote);
}

export const faultsAfterRepair = (faults: readonly Fault[], { xml }: Primitive): readonly Fault[] =>
  faults.filter(({ resource, exit }) => resource !== xml.id || exit !== undefined);

function repair({ facts }: World, primitive: Primitive): void {
  facts.faults = faultsAfterRepair(facts.faults, primitive);
}

function cleanUp(world: World, primitive: Primitive): void {
  const { facts, nodes } = world;
  for (const node of nodes.filter(({ online }) => online)) {
    clearFailures(world, primitive, node);
    // The probe after the cleanup finds its real state.
    probeFinds(world, { primitive, node, task: 'monitor', intervalMs: 0 });
    if (facts.crashed.delete(instanceKey(primitive, node))) recordStopped(world, primitive, node);
  }
}

function changeTicket({ simulated, cib }: World, cluster: Cluster, ticket: string, change: TicketChange): void {
  if (change === 'grant' || change === 'revoke') simulated.setTicket(ticket, 'granted', change === 'grant');
  else simulated.setTicket(ticket, 'standby', change === 'standby');
  if (change !== 'grant' || cluster.tickets.get(ticket)?.granted) return;
  cib.child('status')?.child('tickets')?.child('ticket_state', ticket)?.set('last-granted', String(simulated.now));
}
