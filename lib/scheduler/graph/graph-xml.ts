import { doubleRunsOf } from '../../../cib/cluster/double-runs.js';
import { hasLoopLimit } from '../../../cib/cluster/held-nodes.js';
import { instanceName } from '../../../cib/cluster/history/instance-name.js';
import { whereActive } from '../../../cib/cluster/kinds/status.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph, Synapse } from '../../../cib/cluster/model/graph.js';
import { isRemote, type Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { advisedTimeoutMs } from '../../../cib/cluster/operations/timeout.js';
import { servesAlone } from '../../../cib/cluster/serving.js';
import { destinationsXml } from '../../../cib/document/destinations.js';
import { DOUBLE_RUN } from '../../../cib/document/double-runs.js';
import { REPROBES, reprobesXml } from '../../../cib/document/reprobes.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { actionAttributes, attributesElement } from './attributes.js';
import { nodesWithMaintenanceChange } from './graph.js';
import { holdingsXml } from './holdings.js';
import { inheritedXml } from './inherited.js';
import { graphKey } from './key.js';
import { interlockLimits } from './limits.js';

const HEADER = ['cluster-delay', 'fencing-timeout'] as const;

/** The transition graph as XML, for the controller and for `crm_simulate -G`. */
export function graphXml(
  cluster: Cluster,
  { synapses, waiting, destinations, reprobes }: Graph,
  transitionId = 1,
): Element {
  const { options } = cluster;
  const root = new Element('transition_graph');
  const option = (name: string): string => options.text.get(name) ?? '';
  for (const name of HEADER) root.set(name, option(name));
  root.set('failed-stop-offset', 'INFINITY');
  root.set('failed-start-offset', options.startFailureIsFatal ? 'INFINITY' : '1');
  root.set('batch-limit', option('batch-limit'));
  root.set('transition_id', String(transitionId));
  if (Number.parseInt(option('migration-limit'), 10) > 0) root.set('migration-limit', option('migration-limit'));
  if (cluster.recheckBy > 0) root.set('recheck-by', String(cluster.recheckBy));
  const busyNodes = new Set(cluster.inFlight.flatMap(({ host, changesState }) => (changesState ? host.name : [])));
  if (busyNodes.size > 0) root.set('busy-nodes', [...busyNodes].join(' '));
  const planned = [...synapses.map(({ action }) => action), ...(waiting?.keys() ?? [])];
  const shutdowns = planned.flatMap(({ task, node }) => (task === 'do_shutdown' && node ? node.name : []));
  if (cluster.safeguards && shutdowns.length > 0) root.set('shutdowns', shutdowns.join(' '));
  const limitOf = interlockLimits(cluster);
  const limits = synapses.map(({ action }) => limitOf(action));
  for (const [at, synapse] of synapses.entries()) root.append(synapseXml(cluster, synapse, limits[at]));
  for (const element of inheritedXml(cluster)) root.append(element);
  for (const run of cluster.safeguards ? doubleRunsOf(cluster) : []) root.append(new Element(DOUBLE_RUN, { ...run }));
  if (destinations) root.append(destinationsXml(destinations));
  if (reprobes) {
    const [stored, copy] = cluster.cib.child('status')?.elements(REPROBES) ?? [];
    const record = root.append(reprobesXml(reprobes));
    if (!stored || copy || !equal(stored, record)) root.set('changes-reprobes', 'true');
  }
  if (limits.some((limit) => limit !== undefined))
    root.append(holdingsXml(cluster.cib, (id) => cluster.nodesById.has(id)));
  return root;
}

function synapseXml(cluster: Cluster, { id, priority, action, inputs }: Synapse, limit: number | undefined): Element {
  const element = new Element('synapse', { id: String(id), ...(priority > 0 && { priority: String(priority) }) });
  const xml = actionXml(cluster, action);
  if (limit !== undefined) xml.set('interlock-limit', String(limit));
  const advisedMs = eventKind(action) === 'rsc_op' ? advisedTimeoutMs(action) : undefined;
  if (advisedMs !== undefined) xml.set('advised-timeout', String(advisedMs));
  if (action.task === 'stonith' && action.reason && cluster.safeguards && hasLoopLimit(cluster))
    xml.set('reason', action.reason);
  if (action.task === 'stonith' && cluster.safeguards && action.node && servesAlone(action.node))
    xml.set('serves-alone', 'true');
  element.append(new Element('action_set', {}, [xml]));
  const triggers = inputs.map((input) => new Element('trigger', {}, [eventXml(input)]));
  element.append(new Element('inputs', {}, triggers));
  return element;
}

/** The element names of resource actions, pseudo-actions and cluster actions. */
export type EventKind = 'rsc_op' | 'pseudo_event' | 'crm_event';

export function eventKind({ task, pseudo }: Action): EventKind {
  if (task === 'do_shutdown' || task === 'clear_failcount' || task === 'lrm_delete') return 'crm_event';
  if (pseudo) return 'pseudo_event';
  return task === 'stonith' ? 'crm_event' : 'rsc_op';
}

/** Whether the graph names the action's node. Among pseudo-actions, only fencing has one. */
export const isLocated = (action: Action): boolean =>
  action.node !== undefined && (action.task === 'stonith' || eventKind(action) !== 'pseudo_event');

/** An element with only the action's identifying attributes. */
function eventXml(action: Action): Element {
  const { id, task, key, node, resource } = action;
  const element = new Element(eventKind(action));
  if (task === 'lrm_delete') element.set('mode', 'cib');
  element.set('id', String(id)).set('operation', task).set('operation_key', graphKey(action));
  if (resource?.historyId !== undefined) element.set('internal_operation_key', key);
  if (node && isLocated(action)) {
    element.set('on_node', node.name).set('on_node_uuid', node.id);
    const router = routerOf(action);
    if (router) element.set('router_node', router.name);
  }
  return element;
}

/** The full element, with the resource and parameters. */
function actionXml(cluster: Cluster, action: Action): Element {
  const element = eventXml(action);
  const { resource, pseudo, task } = action;
  if (resource && !pseudo) {
    if (locksToNode(action)) element.set('shutdown-lock', String(resource.lockTime));
    element.append(withRecordedName(resourceXml(resource), action, cluster));
  }
  element.append(attributesElement(actionAttributes(action, isLocated(action))));
  if (isLocated(action)) {
    const downed = downedNodes(action);
    if (downed)
      element.append(
        new Element(
          'downed',
          {},
          downed.map((id) => new Element('node', { id })),
        ),
      );
  }
  if (task === 'maintenance_nodes') element.append(maintenanceXml(cluster));
  return element;
}

/** While a node shuts down, only stops keep the lock: anything else would make the controller drop it. */
function locksToNode({ resource, node, task }: Action): boolean {
  return node !== undefined && resource?.lockNode === node && (!node.shutdown || task === 'stop');
}

/**
 * Uses the instance name recorded in the CIB. A controller normally finds the name in its own history, but it has no
 * history for a remote node whose connection it has just taken over.
 */
function withRecordedName(xml: Element, action: Action, { safeguards, history }: Cluster): Element {
  const { node } = action;
  const numbered = xml.get('long-id');
  if (!safeguards || numbered === undefined || !node || !isRemote(node) || eventKind(action) !== 'rsc_op') return xml;
  const histories = history.get(node.name);
  const name = instanceName(xml.id ?? '', numbered, (id) => (histories?.has(id) ? 'active' : undefined));
  return xml.set('id', name);
}

/** The resource element of a graph action. */
export function resourceXml(resource: Resource): Element {
  const { id, xml, historyId } = resource;
  const element = new Element(xml.name);
  if (resource.removed && historyId !== undefined) {
    // Keeps the instance number: after a change of `globally-unique`, a node may have several instances.
    element.set('id', historyId).set('long-id', id);
  } else if (resource.unique) {
    element.set('id', id);
  } else {
    const name = xml.id ?? id;
    element.set('id', name).set('long-id', historyId !== undefined && historyId !== name ? historyId : id);
  }
  for (const part of ['class', 'provider', 'type']) {
    const value = resource.meta.get(part);
    if (value !== undefined) element.set(part, value);
  }
  return element;
}

/** The IDs of the nodes that the action is expected to take down, if any. */
function downedNodes({ task, node, resource, meta, before }: Action): string[] | undefined {
  if (!node) return undefined;
  if (task === 'do_shutdown') return [node.id];
  if (task === 'stonith') {
    const fenceAction = meta.get('stonith_action');
    return fenceAction === 'off' || fenceAction === 'reboot' ? [node.id, ...guestsOn(node.running)] : undefined;
  }
  if (!resource?.isRemoteConnection || task !== 'stop') return undefined;
  const migrating = before.some(({ action }) => action.resource?.id === resource.id && action.task === 'migrate_from');
  return migrating ? undefined : [resource.id];
}

const guestsOn = (running: readonly Resource[]): string[] =>
  running
    .filter(({ isRemoteConnection, container }) => isRemoteConnection && container)
    .flatMap(({ cluster, id }) => cluster.nodesByName.get(id.toLowerCase())?.id ?? []);

/** The new maintenance state of remote nodes. */
function maintenanceXml(cluster: Cluster): Element {
  const nodes = nodesWithMaintenanceChange(cluster).map(
    ({ id, maintenance }) => new Element('node', { id, node_in_maintenance: maintenance ? '1' : '0' }),
  );
  return new Element('maintenance', {}, nodes);
}

/** Tasks that run before a remote connection moves. */
const BEFORE_MOVE = new Set(['cancel', 'stop', 'demote', 'migrate_from', 'migrate_to']);

/** Node through which an action on a remote node is routed: the one that has the connection at that time. */
export function routerOf({ task, node, meta, precedesConnectionMove }: Action): Node | undefined {
  if (task === 'stonith' || !node || !isRemote(node) || !node.remote) return undefined;
  const connection = node.remote;
  // A partial migration is active on both nodes. Pacemaker may route through the target, which is not connected.
  const from = connection.abandonedSource ?? whereActive(connection).node;
  const to = connection.assigned;
  if (!from || !to || from === to) return from ?? to;

  const operation = task === 'notify' ? (meta.get('notify_operation') ?? '') : task;
  // In a partial migration, the connection is already on its target.
  const halfMigrated = !connection.container && connection.migrationTarget !== undefined;
  return (BEFORE_MOVE.has(operation) || precedesConnectionMove) && !halfMigrated ? from : to;
}
