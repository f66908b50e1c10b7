import { failures } from '../../cib/cluster/failcounts.js';
import { findResource } from '../../cib/cluster/find.js';
import { Exit } from '../../cib/cluster/history/operation.js';
import { byAge } from '../../cib/cluster/history/order.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { FailureRecord, Node } from '../../cib/cluster/model/node.js';
import { isGroup, printableId, topResource } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { int } from '../../cib/number/int.js';
import type { Element } from '../../cib/xml/element.js';
import { isFiltered } from './filter.js';
import { includes, includesNode, type Names, type View } from './view.js';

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
  for (const entry of state.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? []) {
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
    const task = operation.get('operation');
    if (task === 'notify') return false;
    const probe = task === 'monitor' && (operation.get('interval') ?? '0') === '0';
    return !(probe && int(operation.get('rc-code'), 0) === Exit.notRunning);
  });
  return byAge(visible.reverse(), cluster);
}
