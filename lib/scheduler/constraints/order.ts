import { configError, configWarning, warnOnce } from '../../../cib/cluster/log.js';
import { OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isClone } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { int } from '../../../cib/number/int.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import type { Element } from '../../../cib/xml/element.js';
import { pseudoAction } from '../actions/cluster-action.js';
import { addOrdering, orderResourceActions } from '../orderings/order.js';
import { constrained } from './lookup.js';
import { inverseOf, type OrderKind, orderFlags, orderKind, symmetryOf } from './order-kind.js';
import { orderMembers, orderSets } from './order-sets.js';
import { expandTags, remainingSetsOf } from './sets.js';

/** Unpacks an `rsc_order` between two resources or between resource sets. */
export function unpackOrder(cluster: Cluster, constraint: Element): void {
  const known = cluster.orderings.length;
  addOrderings(cluster, constraint);
  for (const ordering of cluster.orderings.slice(known)) ordering.constraint = constraint.id;
}

function addOrderings(cluster: Cluster, constraint: Element): void {
  const kind = orderKind(cluster, constraint);
  const symmetry = symmetryOf(cluster, constraint, { kind });
  const places = [
    { attribute: 'first', moved: ['first-action', 'action'] },
    { attribute: 'then', moved: ['then-action', 'action'] },
  ] as const;
  const expanded = expandTags(cluster, constraint, places, true);
  if (!expanded) return;
  const parent = { kind, symmetrical: constraint.get('symmetrical') };
  const id = constraint.id ?? '';
  let last: Element | undefined;
  for (const set of remainingSetsOf(cluster, expanded)) {
    if (!set || !orderMembers(cluster, set, parent)) return;
    if (last) {
      if (!orderSets(cluster, id, last, set, kind, symmetry)) return;
      if (symmetry === 'forward' && !orderSets(cluster, id, set, last, kind, 'inverse')) return;
    }
    last = set;
  }
  if (!expanded.child('resource_set')) unpackPair(cluster, constraint, kind);
}

function unpackPair(cluster: Cluster, constraint: Element, kind: OrderKind): void {
  const first = orderedResource(cluster, constraint, 'first');
  const then = first && orderedResource(cluster, constraint, 'then');
  if (!first || !then || first.leaving || then.leaving) return;
  const firstAction = constraint.get('first-action') ?? 'start';
  const thenAction = constraint.get('then-action') ?? firstAction;
  const symmetry = symmetryOf(cluster, constraint, { kind });
  const flags = orderFlags(kind, firstAction, symmetry);
  const { id = '' } = constraint;
  const minimum = minimumInstances(first, constraint);
  if (minimum > 0) orderAfterMinimum(id, minimum, [first, firstAction], [then, thenAction], flags);
  else orderResourceActions(first, firstAction, then, thenAction, flags);
  if (symmetry === 'forward') orderInverse(id, kind, [first, firstAction], [then, thenAction]);
}

function orderedResource(cluster: Cluster, constraint: Element, attribute: string): Resource | undefined {
  const id = constraint.get(attribute);
  const resource = constrained(cluster, id);
  if (resource) return resource;
  const problem = id === undefined ? `without ${attribute}` : `because resource '${id}' does not exist`;
  configError(cluster, 'get_ordering_resource', `Ignoring constraint '${constraint.id}' ${problem}`, {
    code: 'constraint-ignored',
    word: id,
  });
  return undefined;
}

/** The number of instances that a dependent needs (`clone-min`); 0 means all. */
function minimumInstances(first: Resource, constraint: Element): number {
  if (!isClone(first)) return 0;
  const minimum = first.meta.get('clone-min');
  if (minimum !== undefined) return Math.max(0, int(minimum, 0));
  const requireAll = constraint.get('require-all');
  if (requireAll === undefined) return 0;
  const text =
    'Support for require-all in ordering constraints is deprecated and will be removed in a future release (use clone-min clone meta-attribute instead)';
  warnOnce(first.cluster, 'get_minimum_first_instances', 'require-all', text, { word: 'require-all' });
  return booleanValue(requireAll) === true ? 0 : 1;
}

type ResourceTask = readonly [resource: Resource, action: string];

/** Orders through a pseudo-action that needs `minimum` runnable instances. */
function orderAfterMinimum(
  id: string,
  minimum: number,
  [first, firstAction]: ResourceTask,
  [then, thenAction]: ResourceTask,
  flags: number,
): void {
  const { cluster } = first;
  const reached = pseudoAction(cluster, `clone-one-or-more:${id}`);
  reached.requiredRunnableBefore = minimum;
  for (const instance of first.children) {
    const end = { resource: instance, task: firstAction };
    addOrdering(cluster, end, reached, OrderingFlag.minRunnable | OrderingFlag.firstImpliesThenInGraph);
  }
  const end = { resource: then, task: thenAction };
  addOrdering(cluster, reached, end, flags | OrderingFlag.unrunnableFirstBlocks);
}

function orderInverse(
  id: string,
  kind: OrderKind,
  [first, firstAction]: ResourceTask,
  [then, thenAction]: ResourceTask,
): void {
  const { cluster } = first;
  const firstInverse = inverseOf(cluster, firstAction);
  const thenInverse = inverseOf(cluster, thenAction);
  if (firstInverse === undefined || thenInverse === undefined) {
    const text = `Cannot invert constraint '${id}' (please specify inverse manually)`;
    configWarning(cluster, 'inverse_ordering', text, { code: 'setting-ignored' });
    return;
  }
  orderResourceActions(then, thenInverse, first, firstInverse, orderFlags(kind, firstInverse, 'inverse'));
}
