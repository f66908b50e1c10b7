import { failures } from '../../cib/cluster/failcounts.js';
import { findResource } from '../../cib/cluster/find.js';
import { Exit } from '../../cib/cluster/history/operation.js';
import { byAge } from '../../cib/cluster/history/order.js';
import { readEntry } from '../../cib/cluster/history/record.js';
import { exitText } from '../../cib/cluster/history/text.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { historiesIn } from '../../cib/cluster/model/history.js';
import type { FailureRecord, Node } from '../../cib/cluster/model/node.js';
import { isGroup, printableId, topResource } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { ctime } from '../../cib/time/ctime.js';
import type { Element } from '../../cib/xml/element.js';
import { isFiltered } from './filter.js';
import { includes, includesNode, type Names, type Show, type View } from './view.js';

export interface ShownHistory {
  /** The history id. */
  readonly id: string;
  readonly resource: Resource;
  readonly failures: FailureRecord;
  /** Oldest first; empty where only fail counts are shown. */
  readonly operations: readonly Element[];
}

export interface NodeHistory {
  readonly node: Node;
  readonly resources: readonly ShownHistory[];
}

/** The operation history, or only the fail counts, of online nodes. */
export function shownHistory(cluster: Cluster, view: View): NodeHistory[] {
  const shown: NodeHistory[] = [];
  for (const state of cluster.cib.child('status')?.elements('node_state') ?? []) {
    const node = cluster.nodesById.get(state.id?.toLowerCase() ?? '');
    if (!node?.online || !includesNode(view.onlyNodes, node)) continue;
    shown.push({ node, resources: [...historyOf(cluster, node, state, view)] });
  }
  return shown;
}

function* historyOf(cluster: Cluster, node: Node, state: Element, view: View): IterableIterator<ShownHistory> {
  for (const entry of historiesIn(state)) {
    const { id } = entry;
    const resource = id === undefined ? undefined : findResource(cluster, id);
    if (id === undefined || !resource || !isShown(resource, view.onlyResources)) continue;
    const record = failures(resource, node);
    if (view.sections.has('operations')) {
      const operations = shownOperations(cluster, entry);
      if (operations.length > 0) yield { id, resource, failures: record, operations };
    } else if (record.failCount > 0) yield { id, resource, failures: record, operations: [] };
  }
}

function isShown(resource: Resource, only: Names): boolean {
  const top = topResource(resource);
  if (!isGroup(top)) return !isFiltered(resource, only, true);
  return includes(only, printableId(resource)) || includes(only, printableId(top));
}

/** Omits notifications, and probes that found the resource stopped. */
function shownOperations(cluster: Cluster, entry: Element): Element[] {
  const visible = [...entry.elements('lrm_rsc_op')].filter((operation) => {
    const { action, exit } = readEntry(operation);
    return action !== 'notify' && !(action === 'probe' && exit === Exit.notRunning);
  });
  return byAge(visible.reverse(), cluster);
}

/** What the text and the XML show of an operation, under the names of the XML. */
export function operationFields(operation: Element, { timing }: Show) {
  const { action, exit, interval, time } = readEntry(operation);
  const rc = Math.max(0, exit);
  const duration = (name: string): string | undefined =>
    timing && operation.has(name) ? `${operation.get(name)}ms` : undefined;
  return {
    call: operation.get('call-id'),
    task: action,
    rc,
    rc_text: exitText(rc),
    interval: interval === 0 ? undefined : `${interval}ms`,
    'last-rc-change': timing && time > 0 ? ctime(time / 1000) : undefined,
    'exec-time': duration('exec-time'),
    'queue-time': duration('queue-time'),
  };
}
