import { RELOAD_DUE } from '../../../cib/cluster/history/kept-digests.js';
import { mayOutlastFencing } from '../../../cib/cluster/late-migrations.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isGuest } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { RECORD_MIGRATION } from '../../../cib/document/migrations.js';
import { orderResourceActions } from '../orderings/order.js';
import { isConnected } from '../orderings/remote.js';
import { resourceAction, startAction, stopAction } from './create.js';
import { findActions } from './find.js';

/** Whether a resource that moves can do so without being stopped. */
export function canMigrate(resource: Resource, current: Node | undefined): boolean {
  const { migratable, managed, failed, startPending, assigned } = resource;
  if (!migratable || !managed || failed || startPending) return false;
  // A migration would replace the restart, and record the new parameters without applying them.
  if (resource.parameterChange === 'restart') return false;
  return current !== undefined && !current.unclean && assigned !== undefined && canReceive(assigned);
}

/**
 * A guest cannot be the target before it boots, or if it will move or restart. Pacemaker tries, and then recovers
 * from the failure.
 */
function canReceive(node: Node): boolean {
  if (!isGuest(node) || !node.remote.cluster.safeguards) return !node.unclean;
  const { container } = node.remote;
  const stays = container.activeNodes.some((host) => host === container.assigned);
  return isConnected(node) && stays && findActions(container, 'start').every(({ optional }) => optional);
}

/** Ends each dangling migration with a stop on its source. */
export function abortDanglingMigrations(resource: Resource): void {
  for (const source of resource.danglingMigrationSources) stopAction(resource, source, false).migrationAbort = true;
}

/** Creates the actions of a live migration, or of the rest of a partial one. */
export function migrate(resource: Resource, current: Node): void {
  const { assigned, migrationTarget } = resource;
  const start = startAction(resource, assigned, true);
  const stop = stopAction(resource, current, true);
  const to = migrationTarget ? undefined : resourceAction(resource, 'migrate_to', current, true);
  const from = resourceAction(resource, 'migrate_from', assigned, true);
  start.migratable = true;
  stop.migratable = true;
  start.pseudo = true;
  from.migratable = true;
  if (to) {
    to.migratable = true;
    to.needs = start.needs;
    orderResourceActions(resource, 'monitor', resource, 'migrate_to', OrderingFlag.ordered);
    const flags = OrderingFlag.ordered | OrderingFlag.unmigratableThenBlocks;
    orderResourceActions(resource, 'migrate_to', resource, 'migrate_from', flags);
  } else {
    from.needs = start.needs;
    orderResourceActions(resource, 'monitor', resource, 'migrate_from', OrderingFlag.ordered);
  }
  const done = OrderingFlag.ordered | OrderingFlag.unmigratableThenBlocks;
  orderResourceActions(resource, 'migrate_from', resource, 'stop', done);
  orderResourceActions(resource, 'migrate_from', resource, 'start', done | OrderingFlag.firstElseThen);
  if (to) {
    addNodes(to, current, assigned);
    // If the source is lost, the history must show that a migration was in progress.
    if (!resource.isRemoteConnection) to.setMeta('record-pending', 'true');
  }
  addNodes(from, current, assigned);
  if (resource.parameterChange === 'reload') from.setMeta(RELOAD_DUE, 'true');
  if (mayOutlastFencing(resource, current)) for (const half of [to, from]) half?.setMeta(RECORD_MIGRATION, 'true');
}

function addNodes(action: Action, source: Node, target: Node | undefined): void {
  action.setMeta('migrate_source', source.name);
  action.setMeta('migrate_target', target?.name ?? '');
}
