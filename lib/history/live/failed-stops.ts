/** Fencing erases a node's failures from the CIB, including the failed stop that led to it. Controllers remember them. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { endedActive } from '../../../cib/cluster/history/operation.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isGuest, primitivesOf } from '../../../cib/cluster/model/relations.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { findConfig } from '../../../cib/cluster/operations/config.js';
import { metaOf } from '../../../cib/cluster/operations/shared-meta.js';
import { BOOT, isInFencedBoot } from '../../../cib/document/boots.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { FencingAction } from '../../clients/fencer/fencer.js';
import type { ActionRecord } from '../../os/logging/event-search.js';
import type { EventAccess, EventContext } from './access.js';
import { fencingHistory } from './failed-fencing.js';
import { inTime, QUOTE_TIMEOUT_MS } from './search.js';

export interface FailedStop {
  readonly stop: ActionRecord;
  /** The failure that the stop was to recover from. */
  readonly trigger: ActionRecord | undefined;
}

/** For how long a failed stop is reported, unless its node is still offline. */
const MAX_AGE_MS = 3_600_000;
/** The values of `on-fail` with which a failure causes no stop. */
const WITHOUT_STOP: ReadonlySet<string | undefined> = new Set(['ignore', 'block', 'demote']);
/** How long after a stop the fencing for it may end. The two times are by the clocks of different nodes. */
const FENCING_DELAY_MS = { min: -60_000, max: 3_600_000 } as const;
const MAX_FAILURES = 16;

/**
 * The last recent failed stop of each resource that is still in the CIB or got its node fenced, newest first.
 * A stop is omitted once that node has run the resource again.
 * @throws CibError
 */
export async function failedStops(
  context: EventContext,
  access: EventAccess,
  cluster: Cluster,
  ids: Iterable<string>,
): Promise<FailedStop[]> {
  const search = { of: 'action', count: MAX_FAILURES, selectors: [...ids].map((resource) => ({ resource })) } as const;
  const recent = await inTime(access.request({ kind: 'events-recent', search }), QUOTE_TIMEOUT_MS);
  const failures = recent.filter((event) => event.kind === 'action');
  const current = failures.filter((each) => each.action === 'stop' && isCurrent(cluster, each));
  if (current.length === 0) return [];
  const history = (await fencingHistory(context).catch(ignoreCibError)) ?? [];
  const stops = current.filter(
    (stop) => isInCib(cluster, stop) || (causedFencing(cluster, stop, history) && !isRepaired(cluster, stop)),
  );
  return stops
    .filter((stop) => stops.find(({ resource }) => resource === stop.resource) === stop)
    .map((stop) => ({ stop, trigger: triggerOf(cluster, stop, failures) }));
}

function isCurrent(cluster: Cluster, { target, time }: ActionRecord): boolean {
  if (cluster.run.now - Date.parse(time) < MAX_AGE_MS) return true;
  const node = findNode(cluster, target);
  if (!node || node.online) return false;
  const state = cluster.cib.child('status')?.child('node_state', node.id);
  // Another boot id shows that the node has been back since.
  return !state?.get(BOOT) || isInFencedBoot(state);
}

const isInCib = ({ failedOperations }: Cluster, { resource, target }: ActionRecord): boolean =>
  failedOperations.some(
    (entry) =>
      entry.get('operation') === 'stop' &&
      entry.get('uname') === target &&
      withoutInstance(entry.get('rsc-id') ?? '') === withoutInstance(resource),
  );

/** The fencing has erased the node's history, so a success there is newer. A successful stop shows a repair too. */
const isRepaired = ({ history }: Cluster, { resource, target }: ActionRecord): boolean =>
  history.get(target)?.get(resource)?.elements('lrm_rsc_op').some(endedActive) === true;

function causedFencing(cluster: Cluster, stop: ActionRecord, history: readonly FencingAction[]): boolean {
  const node = findNode(cluster, stop.target);
  if (!node || onFailOf(cluster, stop) === 'block') return false;
  // A guest node is fenced by stopping its container, which the fencer does not record.
  if (isGuest(node)) return true;
  return history.some(({ target, action, state, completedAt = 0 }) => {
    const delay = completedAt - Date.parse(stop.time);
    const follows = delay > FENCING_DELAY_MS.min && delay < FENCING_DELAY_MS.max;
    return follows && state === 'success' && action !== 'on' && findNode(cluster, target) === node;
  });
}

/** The configured `on-fail` of a failed operation. */
function onFailOf(cluster: Cluster, { resource, target, action, interval }: ActionRecord): string | undefined {
  const node = findNode(cluster, target);
  const primitive = primitivesOf(cluster).find(({ id }) => withoutInstance(id) === withoutInstance(resource));
  const meta = node && primitive && metaOf(primitive, node, action, interval, findConfig(primitive, action, interval));
  return meta?.get('on-fail')?.toLowerCase();
}

function triggerOf(cluster: Cluster, stop: ActionRecord, failures: readonly ActionRecord[]): ActionRecord | undefined {
  const failure = failures.find(
    ({ resource, target, action, time }) =>
      resource === stop.resource && target === stop.target && action !== 'stop' && time === stop.recovers,
  );
  return failure && !WITHOUT_STOP.has(onFailOf(cluster, failure)) ? failure : undefined;
}
