/** How resources depend on each other in a scheduled cluster. */

import { recordedId } from '../../../../cib/cluster/find.js';
import { OrderingFlag } from '../../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import { groupOf, withAncestors } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../../cib/order/lists.js';

export interface Link {
  readonly other: Resource;
  readonly text: string;
}

/** A resource and the parents whose constraints apply to it directly, not through an earlier group member. */
function constrained(resource: Resource): Resource[] {
  const group = groupOf(resource);
  const isLater = group?.ordered && group.children[0] !== resource;
  return resource.parent && !isLater ? [resource, ...constrained(resource.parent)] : [resource];
}

export const lineage = (resource: Resource): Resource[] => [...withAncestors(resource)];

const MANDATORY =
  OrderingFlag.firstImpliesThen | OrderingFlag.firstImpliesSameNodeThen | OrderingFlag.unrunnableFirstBlocks;

export interface Order extends Link {
  readonly isMandatory: boolean;
}

/** @returns a function that gives a primitive's direct predecessors */
export function ordersIn({ orderings }: Cluster): (primitive: Resource) => Order[] {
  const byThen = groupBy(orderings, ({ constraint, thenResource, thenTask }) =>
    constraint !== undefined && (thenTask === 'start' || thenTask === 'promote') ? thenResource : undefined,
  );
  return (primitive) => {
    const name = recordedId(primitive);
    const orders = constrained(primitive)
      .flatMap((resource) => byThen.get(resource) ?? [])
      .flatMap(({ firstResource: other, constraint, flags }): Order[] => {
        if (!other) return [];
        const text = `${name} is ordered after ${recordedId(other)} (order ${constraint})`;
        return [{ other, text, isMandatory: (flags & MANDATORY) !== 0 }];
      });
    const group = groupOf(primitive);
    const before = group?.ordered ? group.children[group.children.indexOf(primitive) - 1] : undefined;
    if (group && before) {
      const text = `${name} follows ${recordedId(before)} in group ${recordedId(group)}`;
      orders.unshift({ other: before, text, isMandatory: true });
    }
    const connection = (primitive.activeNodes[0] ?? primitive.assigned)?.remote;
    const host = connection?.container ?? connection;
    if (host) orders.push({ other: host, text: `${name} runs on the node of ${host.id}`, isMandatory: true });
    return orders;
  };
}

function colocationText({ id, dependent, primary, score }: Colocation): string {
  const group = groupOf(dependent);
  const source = id.startsWith('#') ? (group ? `group ${recordedId(group)}` : 'implicit') : `colocation ${id}`;
  return `${recordedId(dependent)} runs ${score > 0 ? 'with' : 'apart from'} ${recordedId(primary)} (${source})`;
}

/** The primaries of a primitive's colocations. */
export const primariesOf = (primitive: Resource): (Link & { readonly colocation: Colocation })[] =>
  lineage(primitive)
    .flatMap(({ thisWithColocations }) => thisWithColocations)
    .map((colocation) => ({ other: colocation.primary, text: colocationText(colocation), colocation }));

/** The resources colocated with a primitive whose preferences and failures count for it. */
export const dependantsOf = (primitive: Resource): Link[] =>
  lineage(primitive)
    .flatMap(({ withThisColocations }) => withThisColocations)
    .filter(({ influence }) => influence)
    .map((colocation) => ({ other: colocation.dependent, text: colocationText(colocation) }));
