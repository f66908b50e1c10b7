import { activeSpan, byAge } from '../../../cib/cluster/history/order.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import type { Element } from '../../../cib/xml/element.js';

/** An entry of the operation history. */
export interface Operation {
  readonly entry: Element;
  readonly node: string;
  /** The resource id in the history. */
  readonly id: string;
}

interface Scope {
  readonly resource: string | undefined;
  readonly node: string | undefined;
  /** Only the operations of active resources, since their last start. */
  readonly active: boolean;
}

/** The recorded operations by node and resource, oldest first. */
export function findOperations(cluster: Cluster, { resource, node, active }: Scope): Operation[] {
  const found: Operation[] = [];
  for (const state of cluster.cib.child('status')?.elements('node_state') ?? []) {
    const name = state.get('uname');
    if (name === undefined || (node !== undefined && name.toLowerCase() !== node.toLowerCase())) continue;
    const known = findNode(cluster, name);
    // Without fencing, the history of an offline node is ignored.
    if (!known || !(known.online || cluster.options.fencingEnabled)) continue;
    for (const history of state.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? []) {
      const { id = '' } = history;
      if (resource !== undefined && id !== resource) continue;
      const entries = byAge(history.elements('lrm_rsc_op'), cluster);
      for (const entry of active ? sinceLastStart(entries) : entries) found.push({ entry, node: name, id });
    }
  }
  return found;
}

function sinceLastStart(entries: readonly Element[]): readonly Element[] {
  const { start, stop } = activeSpan(entries);
  return start < stop ? [] : entries.slice(Math.max(0, start));
}
