import { int } from '../number/int.js';
import { isTrue } from '../options/boolean.js';
import type { Element } from '../xml/element.js';
import { addNodeAttributes } from './attributes.js';
import { configWarning, note, warnOnce } from './log.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import { isGuest, isRemoteNode } from './model/relations.js';
import { Role } from './model/role.js';
import { shutdownRequested } from './node-state.js';

/** Determines from its connection's state whether a remote or guest node is online. */
export function determineRemoteStatus(node: Node): void {
  const connection = node.remote;
  if (!connection) {
    node.online = false;
    return;
  }
  const { container } = connection;
  const [only, ...others] = connection.activeNodes;
  const host = container && others.length === 0 ? only : undefined;
  if (connection.role === Role.started) {
    node.online = true;
    if (connection.nextRole === Role.stopped) node.shutdown = true;
  }
  if (container?.failed) {
    node.online = false;
    node.remoteReset = true;
  } else if (connection.failed) node.online = false;
  else if (connection.role === Role.stopped || container?.role === Role.stopped) {
    node.online = false;
    node.remoteReset = false;
  } else if (host && !host.online && host.unclean) {
    node.online = false;
    node.remoteReset = true;
  }
}

/**
 * The connection to a guest stops for the guest's live migration, while its resources keep running. Pacemaker restarts
 * the guest if it calculates a transition before the next connection.
 */
export function awaitsReconnection(node: Node): boolean {
  if (!isGuest(node) || node.remoteReset || !node.remote.cluster.safeguards) return false;
  const { container, failed, activeNodes } = node.remote;
  if (failed || activeNodes.length > 0 || !container.migratable || container.failed) return false;
  return container.activeNodes.length > 0 && container.activeNodes.every(({ online, unclean }) => online && !unclean);
}

/** Unpacks the node_state and attributes of a remote or guest node. */
export function unpackRemoteState(cluster: Cluster, node: Node, state: Element): void {
  const source = 'unpack_handle_remote_attrs';
  node.remoteMaintenance = int(state.get('node_in_maintenance'), 0) > 0;
  if (!node.remoteReset) {
    node.unclean = false;
    node.seen = true;
  }
  addNodeAttributes(cluster, node, state.child('transient_attributes'), true);
  const { attributes, name } = node;
  if (shutdownRequested(node)) {
    note(cluster, 'info', source, `${name} is shutting down`);
    node.shutdown = true;
  }
  if (isTrue(attributes.get('standby'))) {
    note(cluster, 'info', source, `${name} is in standby mode`);
    node.standby = true;
  }
  if (isTrue(attributes.get('maintenance')) || node.remote?.managed === false) {
    note(cluster, 'info', source, `${name} is in maintenance mode`);
    node.maintenance = true;
  }
  const discovery = attributes.get('resource-discovery-enabled');
  if (discovery !== undefined && !isTrue(discovery)) disableProbes(cluster, node, source);
}

function disableProbes(cluster: Cluster, node: Node, source: string): void {
  const deprecated =
    "Support for the resource-discovery-enabled node attribute is deprecated and will be removed (and behave as 'true') in a future release.";
  warnOnce(cluster, source, 'resource-discovery-enabled', deprecated, { id: node.id });
  if (isRemoteNode(node) && !cluster.options.fencingEnabled) {
    const text = `Ignoring resource-discovery-enabled attribute on Pacemaker Remote node ${node.name} because fencing is disabled`;
    configWarning(cluster, source, text, { code: 'status-invalid' });
    return;
  }
  note(cluster, 'info', source, `${node.name} has resource discovery disabled`);
  node.probesAllowed = false;
}
