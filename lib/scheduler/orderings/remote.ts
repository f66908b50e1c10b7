import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isRemote, type Node } from '../../../cib/cluster/model/node.js';
import { isRemoteNode } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { awaitsReconnection } from '../../../cib/cluster/remote-state.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { fenceUnreachable, scheduleFencing } from '../actions/fence.js';
import { addOrdering } from './order.js';

type ConnectionState = 'unknown' | 'alive' | 'resting' | 'failed' | 'stopped';

export function connectionState(node: Node, connection: Resource): ConnectionState {
  const current = whereActive(connection).node;
  if (connection.nextRole === Role.stopped || !connection.assigned) {
    if (current?.unclean) return 'failed';
    if (!connection.failed) return 'stopped';
    // Whether it can recover is unknown until the next reconnection attempt.
    const waits = connection.nextRole === Role.stopped && connection.remoteReconnectMs > 0 && node.remoteFenced;
    return waits && !isShutdownRequested(node) ? 'unknown' : 'failed';
  }
  if (!current) return 'unknown';
  if (current.unclean || !current.online) return 'resting';
  const migrating = connection.migrationSource !== undefined && connection.migrationTarget !== undefined;
  return connection.activeNodes.length > 1 && migrating ? 'resting' : 'alive';
}

/**
 * If the host of a disabled connection is lost before the remote node's resources have stopped, Pacemaker fences that
 * node. It is connected again instead. The transition after the host's fencing stops the connection.
 */
export function reconnectForStops({ nodes, safeguards }: Cluster): void {
  for (const { remote: connection, running, unclean } of safeguards ? nodes.filter(isRemoteNode) : []) {
    if (!connection?.managed || connection.failed || connection.removed || unclean || running.length === 0) continue;
    if (isDisabled(connection) && whereActive(connection).node?.unclean) connection.nextRole = Role.unknown;
  }
}

const isShutdownRequested = (node: Node): boolean => (node.attributes.get('shutdown') ?? '0') !== '0';

/** A remote node whose connection is unrecoverable. */
export const isLostRemoteNode = (node: Node): boolean =>
  isRemoteNode(node) && node.remote !== undefined && connectionState(node, node.remote) === 'failed';

/**
 * A remote or guest node that is connected now, whatever the transition does to it. Pacemaker may skip or block its
 * probes, and then starts a second copy of what runs there.
 */
export function isConnected({ remote: connection, unclean, remoteReset }: Node): boolean {
  if (!connection || unclean || remoteReset || connection.failed || connection.container?.failed) return false;
  // A connection counts as active from the beginning of its start to the end of its stop.
  if ((connection.pendingAction ?? 'monitor') !== 'monitor') return false;
  const hasHost = connection.activeNodes.some((host) => host.online && !host.unclean);
  return hasHost && connection.cluster.safeguards;
}

/** Order actions on remote and guest nodes with those of the connections to them. */
export function orderRemoteActions(cluster: Cluster): void {
  if (!cluster.haveRemoteNodes) return;
  const { actions } = cluster;
  for (let i = actions.length - 1; i >= 0; i--) orderRemoteAction(cluster, actions[i] as Action);
}

function orderRemoteAction(cluster: Cluster, action: Action): void {
  const { resource, task, node, pseudo } = action;
  if (!resource) return;
  if (resource.isRemoteConnection && task === 'clear_failcount') {
    addOrdering(cluster, action, { resource, task: 'start' }, OrderingFlag.ordered);
    return;
  }
  if (!node || !isRemote(node) || pseudo || !node.remote) return;
  const connection = node.remote;
  if (task === 'start') {
    // If the connection fails to start, the resource stays on its current node.
    for (let i = resource.actions.length - 1; i >= 0; i--) {
      const stop = resource.actions[i] as Action;
      if (stop.task !== 'stop' || stop.node === node) continue;
      addOrdering(cluster, { resource: connection, task: 'start' }, stop, OrderingFlag.ordered);
    }
  }
  const [host, other] = hostsOf(connection);
  if (task === 'monitor' && !isRecurring(action) && host && !other && isConnected(node))
    probeFirst(action, connection, host);
  else if (connection.container) orderOnGuest(action, node, connection, connection.container);
  else orderOnRemote(action, node, connection);
}

/**
 * After a takeover, a connection also counts as active on its lost host until that is fenced. Without quorum there is
 * neither a fencing nor a start of the connection for the probes to wait for, so the lost host is ignored.
 */
function hostsOf(connection: Resource): readonly Node[] {
  const { activeNodes, cluster, container } = connection;
  if (container || cluster.quorate || cluster.options.noQuorumPolicy === 'ignore') return activeNodes;
  const router = whereActive(connection).node;
  return activeNodes.filter((host) => !host.unclean || host === router);
}

/** Migrations are ordered like stops: both use the existing connection. */
const kindOfTask = (task: string): string => (/^migrate_(?:to|from)$/i.test(task) ? 'stop' : task);

export const isRecurring = ({ meta }: Action): boolean => Number(meta.get('interval') ?? 0) > 0;

function afterStart(connection: Resource, action: Action, extra: number): void {
  const flags = OrderingFlag.guestAllowed | OrderingFlag.unrunnableFirstBlocks | extra;
  addOrdering(connection.cluster, { resource: connection, task: 'start' }, action, flags);
}

function beforeStop(action: Action, connection: Resource, extra: number): void {
  addOrdering(connection.cluster, action, { resource: connection, task: 'stop' }, OrderingFlag.guestAllowed | extra);
}

/** Orders a probe before its working connection stops or migrates. */
function probeFirst(probe: Action, connection: Resource, host: Node): void {
  probe.precedesConnectionMove = true;
  if (host.pending) probe.runnable = false;
  const flags = OrderingFlag.guestAllowed | OrderingFlag.unrunnableFirstBlocks;
  for (const task of ['stop', 'migrate_to'])
    addOrdering(connection.cluster, probe, { resource: connection, task }, flags);
}

function orderOnRemote(action: Action, node: Node, connection: Resource): void {
  const state = connectionState(node, connection);
  const { cluster } = connection;
  switch (kindOfTask(action.task)) {
    case 'start':
    case 'promote':
      afterStart(connection, action, state === 'failed' ? OrderingFlag.firstImpliesThen : OrderingFlag.none);
      break;
    case 'stop':
      if (state === 'alive') beforeStop(action, connection, OrderingFlag.thenImpliesFirst);
      else if (state === 'failed')
        scheduleFencing(node, cluster, 'resources are active but connection is unrecoverable');
      else if (connection.nextRole === Role.stopped) beforeStop(action, connection, OrderingFlag.thenImpliesFirst);
      else afterStart(connection, action, OrderingFlag.none);
      break;
    case 'demote':
      // Otherwise the stop's ordering suffices.
      if (state === 'resting' || state === 'unknown') afterStart(connection, action, OrderingFlag.none);
      break;
    default:
      if (isRecurring(action)) afterStart(connection, action, OrderingFlag.firstImpliesThen);
      else orderNonRecurring(action, node, connection, state);
  }
}

function orderNonRecurring(action: Action, node: Node, connection: Resource, state: ConnectionState): void {
  const current = whereActive(connection).node;
  if (action.task === 'monitor' && state === 'failed') {
    const reason = 'resources are in unknown state and connection is unrecoverable';
    fenceUnreachable(node, connection.cluster, reason);
  }
  // The connection will stop and not restart, so run the action first.
  if (current && state === 'stopped') beforeStop(action, connection, OrderingFlag.unrunnableFirstBlocks);
  else afterStart(connection, action, OrderingFlag.none);
}

function orderOnGuest(action: Action, node: Node, connection: Resource, container: Resource): void {
  if (container.failed) scheduleFencing(node, connection.cluster, 'container failed');
  else if (awaitsReconnection(node) && !connection.assigned)
    scheduleFencing(node, connection.cluster, 'it is not reconnected');
  // No node can route the action. Pacemaker leaves it in the graph, where it fails.
  if (connection.cluster.safeguards && !connection.assigned && connection.activeNodes.length === 0)
    action.runnable = false;
  const task = kindOfTask(action.task);
  switch (task) {
    case 'start':
    case 'promote':
      // If the container is recovered, so is the resource
      afterStart(container, action, OrderingFlag.firstImpliesThen);
      afterStart(connection, action, OrderingFlag.none);
      break;
    case 'stop':
    case 'demote':
      // Stopping a failed container implies this action.
      if (container.failed) break;
      // The guest, or a resource on its way there, may have migrated while it was not connected.
      if (
        awaitsReconnection(node) ||
        (connection.activeNodes.length === 0 && node.arriving.has(action.resource as Resource))
      )
        afterStart(connection, action, OrderingFlag.none);
      else beforeStop(action, connection, OrderingFlag.none);
      break;
    default:
      if (!isRecurring(action)) afterStart(connection, action, OrderingFlag.none);
      else if (KNOWN_TASKS.has(task)) afterStart(connection, action, OrderingFlag.firstImpliesThen);
  }
}

const KNOWN_TASKS = new Set(['monitor', 'notify', 'notified', 'stopped', 'running', 'promoted', 'demoted']);
