import { int } from '../number/int.js';
import { isTrue } from '../options/boolean.js';
import type { Element } from '../xml/element.js';
import { addNodeAttributes } from './attributes.js';
import { requireFencing } from './fence.js';
import { checkFencedBoot } from './fenced-boot.js';
import { noteSentActions } from './history/in-flight.js';
import { addMigrated, stopArrivalsFromLostNodes } from './history/migration.js';
import { historiesWithoutSecret } from './history/missing-secret.js';
import { unpackNodeHistory } from './history/node.js';
import { whereActive } from './kinds/status.js';
import { configError, configWarning, note } from './log.js';
import type { Cluster } from './model/cluster.js';
import { historiesIn } from './model/history.js';
import type { Node } from './model/node.js';
import { isGuest } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { Role } from './model/role.js';
import { determineOnlineStatus, isMember } from './node-state.js';
import { findNodeBy } from './nodes.js';
import { determineRemoteStatus, unpackRemoteState } from './remote-state.js';
import { requireStop } from './required-actions.js';
import { unpackTicketState } from './tickets.js';

interface Unpacking {
  readonly cluster: Cluster;
  readonly states: readonly Element[];
  /** The containers that must stop. */
  readonly stopNeeded: Resource[];
  /** The histories that show a missing secret. Their meaning depends on what runs elsewhere, so they come last. */
  readonly withoutSecret: { readonly node: Node; readonly state: Element; readonly entries: Element[] }[];
}

/** Unpacks the state of tickets and nodes, and the resource history. */
export function unpackStatus(cluster: Cluster, status: Element | undefined): void {
  const states = [...(status?.elements('node_state') ?? [])];
  for (const section of status?.elements() ?? []) {
    if (section.name === 'tickets') {
      for (const ticket of section.elements('ticket_state')) unpackTicketState(cluster, ticket);
    } else if (section.name === 'node_state') unpackNodeState(cluster, section);
  }
  // With shutdown locks, a remote node's history is unpacked even while its connection is down. The connection's state
  // must be known first.
  const isRemote = (state: Element): number => Number(isTrue(state.get('remote_node')));
  if (cluster.options.shutdownLock) states.sort((a, b) => isRemote(a) - isRemote(b));
  const unpacking: Unpacking = { cluster, states, stopNeeded: [], withoutSecret: [] };
  // The state of a guest or remote node is known only when that of its connection is.
  while (unpackHistories(unpacking, false) || unpackWithoutSecret(unpacking));
  unpackHistories(unpacking, cluster.options.fencingEnabled || cluster.run.allHistories === true);
  unpackWithoutSecret(unpacking);
  for (const container of unpacking.stopNeeded) {
    const { node } = whereActive(container);
    if (node) requireStop(container, node);
  }
  for (const node of cluster.nodes) {
    if (node.kind === 'cluster') continue;
    if (node.shutdown && node.remote) node.remote.nextRole = Role.stopped;
    if (!node.historyUnpacked) determineRemoteStatus(node);
    addMigrated(node);
  }
  for (const node of cluster.nodes) stopArrivalsFromLostNodes(node);
  noteSentActions(cluster, status);
}

function unpackNodeState(cluster: Cluster, state: Element): void {
  const { id } = state;
  const source = 'unpack_node_state';
  if (id === undefined) {
    configError(cluster, source, 'Ignoring invalid node_state entry without id', { code: 'status-invalid' });
    return;
  }
  const name = state.get('uname');
  const node = findNodeBy(cluster, id, name);
  if (!node) {
    const text = `Ignoring recorded state for removed node with name ${name ?? 'unknown'} and id ${id}`;
    note(cluster, 'notice', source, text);
    return;
  }
  if (node.kind !== 'cluster') {
    node.remoteFenced = int(state.get('node_fenced'), 0) > 0;
    node.remoteMember = isMember(state);
    return;
  }
  unpackTransientAttributes(cluster, node, state);
  node.unclean = false;
  node.seen = true;
  determineOnlineStatus(cluster, node, state);
  if (!cluster.quorate && node.online && cluster.options.noQuorumPolicy === 'fence') {
    requireFencing(cluster, node, 'cluster does not have quorum');
  }
}

function unpackTransientAttributes(cluster: Cluster, node: Node, state: Element): void {
  addNodeAttributes(cluster, node, state.child('transient_attributes'), true);
  const { attributes } = node;
  const source = 'unpack_transient_attributes';
  if (isTrue(attributes.get('standby'))) {
    note(cluster, 'info', source, `${node.name} is in standby mode`);
    node.standby = true;
  }
  if (isTrue(attributes.get('maintenance'))) {
    note(cluster, 'info', source, `${node.name} is in maintenance mode`);
    node.maintenance = true;
  }
  const discovery = attributes.get('resource-discovery-enabled');
  if (discovery !== undefined && !isTrue(discovery)) {
    const text = `Ignoring resource-discovery-enabled attribute for ${node.name} because disabling resource discovery is not allowed for cluster nodes`;
    configWarning(cluster, source, text, { code: 'status-invalid' });
  }
}

/**
 * Unpacks the history of each node whose state is known by now.
 * @param all also unpack nodes whose state is unknown
 * @returns whether any history was unpacked, which may reveal the state of further nodes
 */
function unpackHistories({ cluster, states, stopNeeded, withoutSecret }: Unpacking, all: boolean): boolean {
  let progress = false;
  for (const state of states) {
    const { id } = state;
    const name = state.get('uname');
    if (id === undefined || name === undefined) continue;
    const node = findNodeBy(cluster, id, name);
    if (!node || node.historyUnpacked || !(all || isKnown(cluster, node))) continue;
    if (node.kind !== 'cluster') {
      determineRemoteStatus(node);
      unpackRemoteState(cluster, node, state);
    }
    node.historyUnpacked = true;
    const entries = historiesIn(state);
    const later = historiesWithoutSecret(cluster, entries);
    const now = later.length > 0 ? entries.filter((entry) => !later.includes(entry)) : entries;
    unpackNodeHistory(cluster, node, now, stopNeeded);
    if (later.length > 0) withoutSecret.push({ node, state, entries: later });
    else checkFencedBoot(cluster, node, state);
    progress = true;
  }
  return progress;
}

/** @returns whether there were any such histories */
function unpackWithoutSecret({ cluster, stopNeeded, withoutSecret }: Unpacking): boolean {
  const postponed = withoutSecret.splice(0);
  for (const { node, state, entries } of postponed) {
    unpackNodeHistory(cluster, node, entries, stopNeeded);
    checkFencedBoot(cluster, node, state);
  }
  return postponed.length > 0;
}

/** Whether the node's state is known well enough to interpret its history. */
function isKnown(cluster: Cluster, node: Node): boolean {
  const { shutdownLock, fencingEnabled } = cluster.options;
  if (isGuest(node)) return node.remote.role === Role.started && node.remote.container.role === Role.started;
  if (node.kind !== 'cluster') return node.remote !== undefined && (shutdownLock || node.remote.role === Role.started);
  return fencingEnabled || shutdownLock || node.online;
}
