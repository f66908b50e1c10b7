/** One row for each top-level resource. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { type Instance, operationsOn } from '../../../cib/cluster/placement/instances.js';
import { promotedOf } from '../../../cib/cluster/placement/services.js';
import { groupBy } from '../../../cib/order/lists.js';
import { accountOf, nodeNames } from '../../services/account.js';
import { missingIn } from '../../services/down.js';
import { labelsInColumn } from '../../services/obstacle-labels.js';
import { hasTemporaryObstacle, obstacleLabels } from '../../services/obstacles/views.js';
import { isSettled, SERVICE_STATES, type ServiceState } from '../../services/states.js';
import { unmonitoredAmong } from '../../services/unmonitored.js';
import { activityOf, changesByService } from './activity.js';
import { type Row, timeCell } from './columns.js';
import { type RowSelection, selects } from './selection.js';

/** Trouble that nothing is repairing comes first. Among healthy services, those with failures and then with holds do. */
function rankOf(service: Resource, { state, failures, holds, activity }: Row<'services'>): number {
  const unsettled = SERVICE_STATES.indexOf('stopped');
  if (!isSettled(state)) return SERVICE_STATES.indexOf(state as ServiceState) + (activity === null ? 0 : unsettled);
  return 2 * unsettled + (failures > 0 ? 0 : hasTemporaryObstacle(service, labelsInColumn(holds)) ? 1 : 2);
}

/** When its last instance, or else its last promoted one, got its role. In seconds since 1970; 0 if unknown. */
function servingSince(instances: readonly Instance[]): number {
  const promoted = promotedOf(instances);
  const serving = promoted.length > 0 ? promoted : instances;
  if (serving.some(({ state }) => state !== 'active')) return 0;
  return serving
    .flatMap(({ primitive, place }) => operationsOn(primitive, place).map(readEntry))
    .filter(({ interval, hasEnded, failed, action }) => interval === 0 && hasEnded && (!failed || action === 'monitor'))
    .reduce((last, { time, took }) => Math.max(last, Math.floor((time + took) / 1000)), 0);
}

/**
 * @param cluster with its constraints unpacked
 * @param scheduled the same CIB with its transition. Without it, no service has an activity
 */
export function serviceRows(
  cluster: Cluster,
  selection: RowSelection,
  failures: readonly Row<'failures'>[],
  scheduled?: Cluster,
): Row<'services'>[] {
  const failed = groupBy(failures, ({ resource }) => withoutInstance(resource));
  const changes = scheduled && changesByService(scheduled);
  const ranked = cluster.resources.flatMap((top) => {
    const primitives = primitivesIn([top]);
    const account = accountOf([top]);
    const { state, instances, needs } = account;
    const places = instances.flatMap(({ place, node }) => [place, cluster.nodesByName.get(node.toLowerCase())]);
    if (!selects(selection.resource, ...primitives) || !selects(selection.node, ...places)) return [];
    if (top.removed && instances.length === 0) return [];
    const ids = new Set(primitives.map(({ id }) => withoutInstance(id)));
    const ownFailures = [...ids].flatMap((id) => failed.get(id) ?? []);
    const row: Row<'services'> = {
      id: top.id,
      state,
      nodes: nodeNames(instances).join(',') || null,
      promoted: nodeNames(promotedOf(instances)).join(',') || null,
      failures: ownFailures.length,
      holds: obstacleLabels([top], needs).join(',') || null,
      activity: changes && !isSettled(state) ? activityOf(primitives, changes.get(top.id) ?? [], ownFailures) : null,
      unmonitored: unmonitoredAmong(primitives).join(',') || null,
      missing: missingIn(account).join(',') || null,
      since: missingIn(account).length > 0 ? null : timeCell(servingSince(instances)),
    };
    return { row, rank: rankOf(top, row) };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ row }) => row);
}
