/** What a change leaves behind: what it has cleared and repaired, what is down, and whether its undo would help. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { downServices } from '../services/down.js';
import { nameOf } from '../services/requirements.js';
import type { Expectation } from './expectation.js';
import type { Judgement } from './judge.js';
import type { Outcome } from './outcome.js';
import { type OperationRecord, recordedFailures, resultOf } from './recorded-operations.js';

const placeOf = ({ historyId, node }: OperationRecord): string => `${historyId} ${node}`;

/** The failures that were cleared, the services that run again, and those that are down. */
export function aftermathOf({ before }: Expectation, cluster: Cluster): Pick<Outcome, 'cleared' | 'repaired' | 'down'> {
  const remaining = new Set(recordedFailures(cluster).map(placeOf));
  // The record of a deleted resource or a fenced node goes with it.
  const cleared = recordedFailures(before).filter(
    (each) =>
      !remaining.has(placeOf(each)) &&
      cluster.resourcesById.has(each.resource) &&
      cluster.nodesByName.get(each.node)?.online,
  );
  const down = downServices(cluster).map(({ id }) => id);
  const repaired = downServices(before).flatMap(({ id }) => (!down.includes(id) && isActive(cluster, id) ? id : []));
  return {
    ...(cleared.length > 0 && { cleared: cleared.map(resultOf) }),
    ...(repaired.length > 0 && { repaired }),
    ...(down.length > 0 && { down }),
  };
}

const isActive = ({ resourcesById }: Cluster, id: string): boolean =>
  (resourcesById.get(id)?.activeNodes.length ?? 0) > 0;

/**
 * An undo helps if the change has broken something that worked. It does not end a failed stop, bring back a lost node,
 * or restart what a probe has found stopped.
 */
export function undoHelps({ worked, probed }: Expectation, { failures, outages, disturbances }: Judgement): boolean {
  if (failures.some(({ action }) => action === 'stop') || (failures.length === 0 && disturbances.length > 0))
    return false;
  // A resource that has started elsewhere instead needs no repair.
  const failing = failures.flatMap(({ resource, action }) => (action === 'start' ? [] : resource));
  return [...outages.map(({ requirement }) => nameOf(requirement)), ...failing].some(
    (name) => worked.has(name) && !probed.has(name),
  );
}
