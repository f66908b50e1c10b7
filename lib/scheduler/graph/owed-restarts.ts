/**
 * The start of a prerequisite restarts its active dependants, which only the graph records. If such a stop waits, the
 * start goes ahead, and has the DC record the restart in the status section.
 */
import { isLastEntry, isProbeEntry } from '../../../cib/cluster/history/operation.js';
import { type Action, ActionFlag, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isPrimitive, printableId, withAncestors } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { historyIdOn, operationsOn } from '../../../cib/cluster/placement/instances.js';
import {
  ENDS_RESTART,
  OUTLASTS_REFRESH,
  RECORD_RESTARTS,
  RESTART,
  type RestartRecord,
} from '../../../cib/document/restarts.js';
import { addTo } from '../../../cib/order/lists.js';
import { resourceAction, stopAction } from '../actions/create.js';
import { kindOf } from '../kinds/kind.js';
import { interleaves } from '../orderings/instances.js';
import { isInside } from '../orderings/order.js';
import { actionsWithin, activates } from './deferral.js';

function recordOf(resource: Resource, node: Node): RestartRecord | undefined {
  const operation = operationsOn(resource, node).find(isLastEntry)?.get('transition-key');
  return operation === undefined ? undefined : { id: `${historyIdOn(resource, node)}-on-${node.name}`, operation };
}

/** As after a refresh, which erases the operation that a record names. */
const isOnlyProbed = (resource: Resource, node: Node): boolean =>
  operationsOn(resource, node).filter(isLastEntry).every(isProbeEntry);

/** Requires the recorded restarts, as a changed parameter would. */
export function requireOwedRestarts({ cib, nodes }: Cluster): void {
  const records = cib.child('status')?.elements(RESTART) ?? [];
  if (records.length === 0) return;
  for (const node of nodes)
    for (const resource of node.running) {
      const own = resource.removed ? undefined : recordOf(resource, node);
      const record = own && records.find(({ id }) => id === own.id);
      if (!record) continue;
      const operation = record.get('operation');
      const wasRefreshed = record.get(OUTLASTS_REFRESH) === operation && isOnlyProbed(resource, node);
      if (operation !== own.operation && !wasRefreshed) continue;
      resourceAction(resource, 'start', undefined, false).reason ??= 'restarted prerequisite';
      stopAction(resource, node, true).setMeta(ENDS_RESTART, own.id);
    }
}

/** A fencing or reboot leaves a record behind. The resource's next start there ends it, or a refresh would revive it. */
export function endOwedRestarts({ cib, actions }: Cluster): void {
  const ids = new Set(
    cib
      .child('status')
      ?.elements(RESTART)
      .map(({ id }) => id),
  );
  if (ids.size === 0) return;
  for (const action of actions) {
    const { task, resource, node } = action;
    if ((task !== 'start' && task !== 'migrate_from') || !node || !isPrimitive(resource)) continue;
    const id = `${printableId(resource)}-on-${node.name}`;
    if (ids.has(id)) action.setMeta(ENDS_RESTART, id);
  }
}

/** Runs when the waiting actions have left the graph. */
export function recordOwedRestarts(waiting: Iterable<Action>): void {
  const owed = new Map<Action, RestartRecord[]>();
  for (const { task, resource, node, pseudo, begun } of waiting) {
    if (task !== 'stop' || pseudo || begun || !node || !isPrimitive(resource)) continue;
    const record = recordOf(resource, node);
    if (record) for (const cause of new Set(causesOfRestart(resource))) if (cause.inGraph) addTo(owed, cause, record);
  }
  for (const [cause, records] of owed) cause.setMeta(RECORD_RESTARTS, JSON.stringify(records));
}

/** The starts and promotions that make an active resource restart. */
function causesOfRestart(resource: Resource): Action[] {
  const starts = [...withAncestors(resource)].flatMap(({ actionsByTask }) => actionsByTask.get('start') ?? []);
  return starts.flatMap((start) =>
    start.before.flatMap(({ action: first, flags }) => {
      const other = first.resource;
      if (start.optional || (flags & OrderingFlag.firstImpliesThen) === 0) return [];
      // The instances of interleaved clones have orderings of their own.
      if (!other || other === resource || isInside(resource, other) || interleaves(first, start)) return [];
      const node = kindOf(start.resource as Resource).orderedNode(start);
      if ((kindOf(other).flagsFor(first, node) & ActionFlag.optional) !== 0) return [];
      return (first.pseudo ? actionsWithin(other) : [first]).filter(activates);
    }),
  );
}
