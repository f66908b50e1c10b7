import { int32 } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { canFence, requireFencing } from '../fence.js';
import { configError } from '../log.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { isGuest } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { Role } from '../model/role.js';
import { findNode, findNodeBy } from '../nodes.js';
import { requireStop } from '../required-actions.js';
import { addRunning } from '../running.js';
import { hostOfPending } from './in-flight.js';
import { Execution, Exit, endedWith, type HistoryOperation, intervalOf } from './operation.js';
import { followsMigration, MIGRATION_SOURCE } from './order.js';

const operationsOn = (cluster: Cluster, id: string, node: string): IterableIterator<Element> | readonly Element[] =>
  cluster.history.get(node)?.get(id)?.elements('lrm_rsc_op') ?? [];

/** The only matching entry; undefined if there are several. */
function findUnique(entries: Iterable<Element>, matches: (entry: Element) => boolean): Element | undefined {
  let found: Element | undefined;
  for (const entry of entries) {
    if (!matches(entry)) continue;
    if (found) return undefined;
    found = entry;
  }
  return found;
}

/** The node names of a migration. */
interface Route {
  readonly source: string;
  readonly target: string;
}

/** The source and target of a migration. Logs an error and returns undefined if they do not match the entry's node. */
function routeOf({ resource, node, xml }: HistoryOperation, end: 'source' | 'target'): Route | undefined {
  const reportError = (text: string): undefined => {
    const message = `Ignoring resource history entry ${xml.id} ${text}`;
    configError(resource.cluster, 'get_migration_node_names', message, { code: 'status-invalid' });
    return undefined;
  };
  const source = xml.get('migrate_source');
  const target = xml.get('migrate_target');
  if (source === undefined || target === undefined) return reportError('without migrate_source and migrate_target');
  const here = end === 'source' ? source : target;
  if (here.toLowerCase() === node.name.toLowerCase()) return { source, target };
  return reportError(`because migrate_${end}='${here}' does not match ${node.name}`);
}

const migrateFrom = ({ resource }: HistoryOperation, { source, target }: Route): Element | undefined =>
  findUnique(
    operationsOn(resource.cluster, resource.id, target),
    (entry) => entry.get('operation') === 'migrate_from' && entry.get('migrate_source') === source,
  );

const migrateTo = ({ resource }: HistoryOperation, { source, target }: Route): Element | undefined =>
  findUnique(
    operationsOn(resource.cluster, resource.id, source),
    (entry) => entry.get('operation') === 'migrate_to' && entry.get('migrate_target') === target,
  );

const ifSucceeded = (entry: Element | undefined): Element | undefined =>
  entry && endedWith(entry, Exit.ok) ? entry : undefined;

const CHANGES_STATE = new Set(['start', 'stop', 'migrate_to', 'migrate_from']);

/** Whether a later operation started, stopped or migrated the resource on that node. */
function changedAfter({ cluster, id }: Resource, node: string, entry: Element): boolean {
  for (const other of operationsOn(cluster, id, node)) {
    if (other === entry || !CHANGES_STATE.has(other.get('operation') ?? '')) continue;
    // Until its stop has ended, the resource is where the migration has left it.
    if (other.get('operation') === 'stop' && hostOfPending(cluster, other)) continue;
    if (followsMigration(other, entry, cluster)) return true;
  }
  return false;
}

/** A later monitor found the resource not running on that node. */
function foundStoppedAfter({ cluster, id }: Resource, node: string, entry: Element): boolean {
  const monitor = findUnique(operationsOn(cluster, id, node), (other) => other.get('operation') === 'monitor');
  return monitor !== undefined && endedWith(monitor, Exit.notRunning) && followsMigration(monitor, entry, cluster);
}

/**
 * A later probe has replaced the record of the migration's second half, as after a crash of that node's controller.
 * The migration would otherwise count as unfinished, and the resource be restarted.
 */
function foundRunningAfter(resource: Resource, node: string, entry: Element): boolean {
  const { cluster, id } = resource;
  if (!cluster.safeguards) return false;
  const operations = [...operationsOn(cluster, id, node)];
  const stoppedBefore = operations.filter(
    (other) => endedWith(other, Exit.notRunning) && !followsMigration(other, entry, cluster),
  );
  return operations.some(
    (other) =>
      other.get('operation') === 'monitor' &&
      intervalOf(other) === 0 &&
      endedWith(other, Exit.ok) &&
      // An old probe persists as the last-failure entry, and entries from two former DC terms cannot be ordered.
      !changedAfter(resource, node, other) &&
      !stoppedBefore.some((stopped) => followsMigration(stopped, other, cluster)) &&
      followsMigration(other, entry, cluster),
  );
}

/** The state on a node is newer than the migration. */
function outdatedOn(resource: Resource, node: string, to: Element | undefined, from: Element | undefined): boolean {
  const last = from ?? to;
  if (!last) return false;
  const atSource = node.toLowerCase() === last.get('migrate_source')?.toLowerCase();
  const entry = to && last !== to && atSource ? to : last;
  return changedAfter(resource, node, entry) || foundStoppedAfter(resource, node, entry);
}

/** Whether the resource has no completed operation on that node. */
export function unknownOn({ cluster, id }: Resource, node: string): boolean {
  for (const entry of operationsOn(cluster, id, node)) {
    const exit = entry.get('rc-code');
    if (exit !== undefined && exit !== String(Exit.unknown)) return false;
  }
  return true;
}

/**
 * Whether, on a node where the resource counts as active, its last operation migrated it to an offline or unclean node.
 */
export function mayHaveMigratedAway(resource: Resource): boolean {
  const { cluster, id, activeNodes } = resource;
  return activeNodes.some(({ name }) => {
    const to = findUnique(operationsOn(cluster, id, name), (entry) => entry.get('operation') === 'migrate_to');
    if (!to || changedAfter(resource, name, to)) return false;
    const target = findNode(cluster, to.get('migrate_target') ?? '');
    return !target?.online || target.unclean;
  });
}

/**
 * Records an incoming migration.
 * @param entry the node's `lrm_resource`, which names the migration source until the next operation on this node
 */
export function noteArriving(resource: Resource, node: Node, entry: Element): void {
  const id = entry.get(MIGRATION_SOURCE);
  const source = id ? findNodeBy(resource.cluster, id, undefined) : undefined;
  if (source) addArriving(resource, node, source);
}

/** The histories can name different sources, if one of them is from an earlier migration. */
export function addArriving(resource: Resource, target: Node, source: Node): void {
  target.arriving.set(resource, [...(target.arriving.get(resource) ?? []), source]);
}

/**
 * Stops resources that were migrating to this node from a lost node. The source cannot report a result, and this node's
 * history predates the migration. Called once all node states are known.
 */
export function stopArrivalsFromLostNodes(node: Node): void {
  for (const [resource, sources] of node.arriving) {
    if (isCleanlyDown(node) || !sources.some(({ unclean, remoteReset }) => unclean || remoteReset)) continue;
    // A guest whose connection has not failed is reconnected for the stop.
    const isReconnected = isGuest(node) && !node.remote.failed;
    if (node.remote && !node.online && !node.remoteReset && resource.managed && !isReconnected) {
      // As for an active resource, a remote node is spared if its connection can start again.
      if (!node.remote.failed) node.seen = false;
      requireFencing(resource.cluster, node, `${resource.id} may have migrated there`);
    } else if (resource.managed && isFencedWithHost(node, sources))
      requireFencing(resource.cluster, node, 'its host will be fenced');
    requireStop(resource, node);
  }
}

/** Whether the node is a guest that the fencing of a migration's source takes down. No stop can run there afterwards. */
function isFencedWithHost(node: Node, sources: readonly Node[]): boolean {
  if (!isGuest(node)) return false;
  const { activeNodes, cluster } = node.remote.container;
  const isFenced = (host: Node): boolean => host.unclean && sources.includes(host) && canFence(cluster, host);
  return activeNodes.length > 0 && activeNodes.every(isFenced);
}

/** Whether the node was fenced or stopped. A stop there would get it fenced again in every transition. */
function isCleanlyDown(node: Node): boolean {
  if (node.online || node.remoteReset) return false;
  if (isGuest(node)) return !node.remoteMember;
  if (node.unclean) return false;
  return !node.remote || node.remoteFenced || !(node.remote.failed || node.remoteMember);
}

/** Marks a resource as failed during a migration, so that it is recovered without migrating. */
function failMigration(resource: Resource): void {
  resource.failed = true;
  resource.stopIfFailed = true;
  resource.migratable = false;
}

/**
 * A remote node counts as offline until its own history is unpacked, which is after that of the cluster nodes.
 * Pacemaker therefore overlooks the active instance there, and can start a second one.
 */
function deferIfRemote(resource: Resource, node: Node | undefined): void {
  if (node && node.kind !== 'cluster' && !node.historyUnpacked && !unknownOn(resource, node.name))
    node.migrated.push(resource);
}

/** Marks migrated resources as active on a remote node, once the node's state is known. */
export function addMigrated(node: Node): void {
  if (!node.online && !node.unclean) return;
  for (const resource of node.migrated) {
    if (resource.role < Role.started) resource.role = Role.started;
    addRunning(resource, node, true);
  }
}

/** The first half of a migration succeeded: where the resource is now depends on the second. */
export function afterMigrateTo(operation: HistoryOperation): void {
  const { resource, node, xml } = operation;
  const route = routeOf(operation, 'source');
  if (!route) return;
  const { cluster } = resource;
  const sourceChanged = changedAfter(resource, route.source, xml);
  const from = migrateFrom(operation, route);
  if (sourceChanged && (from || foundRunningAfter(resource, route.target, xml))) return;
  const execution = from ? int32(from.get('op-status'), Execution.pending) : Execution.pending;
  const exit = from ? int32(from.get('rc-code'), Exit.ok) : Exit.ok;
  const targetChanged = outdatedOn(resource, route.target, xml, from);
  if (sourceChanged && targetChanged) return;
  if (exit === Exit.ok && execution === Execution.done) {
    // Moved, but not yet stopped at the source.
    resource.role = Role.stopped;
    resource.danglingMigrationSources.unshift(node);
    return;
  }
  resource.role = Role.started;
  const target = findNode(cluster, route.target);
  if (!targetChanged) deferIfRemote(resource, target);
  const activeOnTarget = !targetChanged && target?.online === true ? target : undefined;
  if (execution !== Execution.pending) {
    if (activeOnTarget) addRunning(resource, activeOnTarget, true);
    else failMigration(resource);
    return;
  }
  if (target?.online && unknownOn(resource, route.target)) return;
  if (activeOnTarget) {
    addRunning(resource, activeOnTarget, false);
    notePartialMigration(resource, findNode(cluster, route.source), activeOnTarget);
  } else if (!sourceChanged) failMigration(resource);
}

function notePartialMigration(resource: Resource, source: Node | undefined, target: Node): void {
  if (!source?.online) return;
  resource.migrationTarget = target;
  resource.migrationSource = source;
}

/** The first half of a migration failed: the resource may be on either node, or both. */
export function afterFailedMigrateTo(operation: HistoryOperation): void {
  const { resource, node, xml } = operation;
  const route = routeOf(operation, 'source');
  if (!route) return;
  resource.role = Role.started;
  const from = ifSucceeded(migrateFrom(operation, route));
  if (!unknownOn(resource, route.target) && !outdatedOn(resource, route.target, xml, from)) {
    const target = findNode(resource.cluster, route.target);
    if (target?.online) addRunning(resource, target, false);
    else deferIfRemote(resource, target);
  } else if (!changedAfter(resource, route.source, xml)) resource.danglingMigrationSources.unshift(node);
}

/** The second half of a migration failed: the resource may still be active at the source. */
export function afterFailedMigrateFrom(operation: HistoryOperation): void {
  const { resource, xml } = operation;
  const route = routeOf(operation, 'target');
  if (!route) return;
  resource.role = Role.started;
  const to = ifSucceeded(migrateTo(operation, route));
  if (unknownOn(resource, route.source) || outdatedOn(resource, route.source, to, xml)) return;
  const source = findNode(resource.cluster, route.source);
  if (source?.online) addRunning(resource, source, true);
  else deferIfRemote(resource, source);
}
