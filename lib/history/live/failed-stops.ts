/** Fencing erases a node's failures from the CIB, including the failed stop that led to it. Controllers remember them. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import type { ActionRecord } from '../../os/logging/event-search.js';
import type { EventAccess } from './access.js';
import { inTime } from './search.js';

export interface FailedStop {
  readonly stop: ActionRecord;
  /** The failure that the stop was to recover from. */
  readonly trigger: ActionRecord | undefined;
}

/** For how long a failed stop is reported, unless its node is still offline. */
const MAX_AGE_MS = 3_600_000;
/** An earlier failure is unlikely to have caused the stop. */
const MAX_RECOVERY_DELAY_MS = 120_000;
const MAX_FAILURES = 16;
/** The status and the explanation matter more than a quote from a node that hangs. */
export const QUOTE_TIMEOUT_MS = 2000;

/** The last recent failed stop of each resource, newest first. @throws CibError */
export async function failedStops(access: EventAccess, cluster: Cluster, ids: Iterable<string>): Promise<FailedStop[]> {
  const search = { of: 'action', count: MAX_FAILURES, selectors: [...ids].map((resource) => ({ resource })) } as const;
  const recent = await inTime(access.request({ kind: 'events-recent', search }), QUOTE_TIMEOUT_MS);
  const failures = recent.filter((event) => event.kind === 'action');
  const stops = failures.filter(({ action, target, time }) => {
    const isCurrent = cluster.run.now - Date.parse(time) < MAX_AGE_MS || findNode(cluster, target)?.online === false;
    return action === 'stop' && isCurrent;
  });
  return stops
    .filter((stop) => stops.find(({ resource }) => resource === stop.resource) === stop)
    .map((stop) => ({ stop, trigger: failures.slice(failures.indexOf(stop)).find((each) => leadsTo(each, stop)) }));
}

const leadsTo = ({ resource, target, action, time }: ActionRecord, stop: ActionRecord): boolean =>
  resource === stop.resource &&
  target === stop.target &&
  !['stop', 'notify'].includes(action) &&
  Date.parse(stop.time) - stop.took - Date.parse(time) < MAX_RECOVERY_DELAY_MS;
