/** A stop or demotion can go ahead while its clone waits on other nodes. No later transition would report it. */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import { cloneOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { instanceChanges, notifyMetaOf } from '../actions/notify/instance-changes.js';
import { interrupts } from './deferral.js';
import { tiedTo, type WholeGraph } from './ties.js';

/** The post-notifications of such actions that wait only because their clone does, and not for a busy recipient. */
export function partialReports(
  whole: WholeGraph,
  operations: readonly OperationInFlight[],
  waiting: ReadonlyMap<Action, OperationInFlight>,
): Action[] {
  const { flow } = whole;
  const goesAhead = (action: Action): boolean => !waiting.has(action);
  const changes = flow.actions.filter((action) => interrupts(action) && !action.pseudo && goesAhead(action));
  const markers = changes.flatMap(
    ({ resource, task }) => cloneOf(resource as Resource)?.notifications.get(task)?.post ?? [],
  );
  const reports = [...new Set(markers)]
    .flatMap((marker) => flow.after(marker))
    .filter((action) => action.task === 'notify' && !action.pseudo && waiting.has(action))
    .filter((action) => flow.before(action).every(goesAhead));
  if (reports.length === 0) return [];
  const tied = new Set(operations.flatMap((operation) => tiedTo(operation, whole)));
  return reports.filter((action) => !tied.has(action));
}

/** Takes the actions that are no longer runnable out of a notification's lists. */
export function relist(notification: Action): void {
  const clone = cloneOf(notification.resource as Resource) as Resource;
  notification.notifyMeta = notifyMetaOf(clone, instanceChanges(clone));
}
