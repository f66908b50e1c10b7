/** What can happen to a cluster, and how its status section shows it. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isGuest, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import {
  configuredOperations,
  findConfig,
  isForPromoted,
  isRecurringMonitor,
  type OperationConfig,
} from '../../../cib/cluster/operations/config.js';
import { metaOf } from '../../../cib/cluster/operations/shared-meta.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { clearFailures, raiseFailCount, record } from './history.js';
import { type Fault, instanceKey, type World } from './world.js';

export type TicketChange = 'grant' | 'revoke' | 'standby' | 'activate';

/** Nodes and primitives are those of the cluster that the event happens to. */
export type ClusterEvent =
  | { readonly kind: 'node-fails' | 'node-returns'; readonly node: Node }
  | { readonly kind: 'attribute'; readonly node: Node; readonly name: string; readonly value: string }
  /** An active instance ends, and its monitor reports that. If that is permanent, it cannot start there again. */
  | { readonly kind: 'crash'; readonly primitive: Primitive; readonly isPermanent: boolean }
  | { readonly kind: 'fault'; readonly fault: Fault }
  /** The faults of a primitive are repaired, and its failures cleaned up. */
  | { readonly kind: 'cleanup'; readonly primitive: Primitive }
  | { readonly kind: 'ticket'; readonly ticket: string; readonly change: TicketChange }
  /** `now` is in milliseconds since 1970. */
  | { readonly kind: 'time'; readonly now: number };

const [OCF_SUCCESS, OCF_NOT_RUNNING, OCF_RUNNING_PROMOTED] = [0, 7, 8];
const ASSUMED_MONITOR_INTERVAL_MS = 10_000;

export function applyEvent(world: World, cluster: Cluster, event: ClusterEvent): void {
  switch (event.kind) {
    case 'node-fails':
      failNode(world, event.node);
      break;
    case 'node-returns':
      world.powerOn(event.node);
      if (isPrimitive(event.node.remote)) cleanUp(world, event.node.remote);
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

function failNode(world: World, node: Node): void {
  if (isGuest(node)) crash(world, node.remote.container, false);
  else world.powerOff(node);
  if (node.kind === 'remote' && node.remote) crash(world, node.remote, false);
}

function setAttribute(world: World, node: Node, name: string, value: string): void {
  const saved = world.facts.off.get(node.name);
  if (saved) world.facts.off.set(node.name, new Map([...saved, [name, value]]));
  else world.setAttribute(node, name, value);
}

/** The recurring monitor for the current role of an instance. */
export const monitorOf = (primitive: Resource): OperationConfig | undefined =>
  configuredOperations(primitive).find(
    (each) => isRecurringMonitor(each) && isForPromoted(each) === (primitive.role === Role.promoted),
  );

function crash(world: World, primitive: Resource, isPermanent: boolean): void {
  const [node] = primitive.activeNodes;
  if (!node || !isPrimitive(primitive)) return;
  world.facts.crashed.add(instanceKey(primitive, node));
  // No monitor runs in maintenance mode.
  if (primitive.maintenance || node.maintenance) return;
  const intervalMs = monitorOf(primitive)?.intervalMs ?? ASSUMED_MONITOR_INTERVAL_MS;
  const monitor = { primitive, node, task: 'monitor', intervalMs };
  if (!monitorOf(primitive)) world.assumptions.add('the cluster notices the failure of a resource that has no monitor');
  record(world, monitor, OCF_NOT_RUNNING, primitive.role === Role.promoted ? OCF_RUNNING_PROMOTED : OCF_SUCCESS);
  const restarts = (task: string, interval: number): boolean =>
    (metaOf(primitive, node, task, interval, findConfig(primitive, task, interval)).get('on-fail') ?? 'restart') ===
    'restart';
  // The restart would fail and ban the node. Banning it now gives the same result, and saves a scheduler run.
  const endsInBan =
    isPermanent &&
    primitive.cluster.options.startFailureIsFatal &&
    restarts('monitor', intervalMs) &&
    restarts('start', 0);
  raiseFailCount(world, monitor, endsInBan ? INFINITY_SCORE : 1);
  if (isPermanent)
    world.facts.faults = [...world.facts.faults, { resource: primitive.xml.id ?? '', task: 'start', node: node.name }];
}

function cleanUp(world: World, primitive: Primitive): void {
  const { facts, nodes } = world;
  facts.faults = facts.faults.filter(({ resource }) => resource !== primitive.xml.id);
  for (const node of nodes.filter(({ online }) => online)) {
    clearFailures(world, primitive, node);
    // The probe after the cleanup finds it stopped.
    if (facts.crashed.delete(instanceKey(primitive, node)))
      record(world, { primitive, node, task: 'stop', intervalMs: 0 }, OCF_SUCCESS, OCF_SUCCESS);
  }
}

function changeTicket({ simulated, cib }: World, cluster: Cluster, ticket: string, change: TicketChange): void {
  if (change === 'grant' || change === 'revoke') simulated.setTicket(ticket, 'granted', change === 'grant');
  else simulated.setTicket(ticket, 'standby', change === 'standby');
  if (change !== 'grant' || cluster.tickets.get(ticket)?.granted) return;
  cib.child('status')?.child('tickets')?.child('ticket_state', ticket)?.set('last-granted', String(simulated.now));
}
