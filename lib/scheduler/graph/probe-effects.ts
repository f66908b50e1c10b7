/** The interruptions that rest on the guess that a resource is stopped, while its probe may still find it active. */
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isClone, outermost, withAncestors } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { addTo, groupBy } from '../../../cib/order/lists.js';
import { isInside } from '../orderings/order.js';
import { actionsWithin, interrupts, ownerOf } from './deferral.js';
import { leadersOf } from './deferred-starts.js';
import { needsOwnInstance } from './reach.js';
import { isForced } from './urgency.js';

const DOWN: ReadonlySet<string> = new Set(['stop', 'demote']);

/**
 * A stop whose delay is dangerous waits only for a probe on its own node.
 * @returns a function that gives the interruptions which would follow the stop or demotion of a probe's resource
 */
export function basesOfProbes({ orderings }: Cluster): (probe: Action) => Action[] {
  const stops = orderings.filter(({ firstTask, thenTask }) => DOWN.has(firstTask) && DOWN.has(thenTask));
  const byFirst = groupBy(stops, ({ firstResource }) => firstResource);
  return ({ resource, node }) => {
    const probed = resource as Resource;
    const own = [...withAncestors(probed)].flatMap((each) => byFirst.get(each) ?? []);
    return own.flatMap(({ thenResource: base, thenTask }) => {
      // Which instance of its own clone the probe may find is unknown, and a container's probes order its stop.
      if (!base || isInside(probed, base) || base === probed || base === probed.container) return [];
      if (isClone(base.parent) && isInside(probed, base.parent)) return [];
      const isLocal = needsOwnInstance(probed, base);
      const isReached = (action: Action): boolean => action.node === node || !(isLocal || isForced(action));
      return actionsWithin(base).filter(
        (action) => interrupts(action) && (thenTask === 'stop' || action.task === 'demote') && isReached(action),
      );
    });
  };
}

const MANDATORY = OrderingFlag.firstImpliesThen | OrderingFlag.unrunnableFirstBlocks | OrderingFlag.asymmetric;

/** A top-level resource, or the pseudo-action of a set or of `clone-min`. */
type Link = Resource | Action | undefined;

/** Whether a resource moves only to balance the load. */
const rebalances = ({ resource, node }: Action): boolean =>
  resource?.assigned !== undefined &&
  resource.assigned !== node &&
  resource.candidates.get(node as Node)?.score === resource.assignedScore;

/** @returns a function that adds to resources those which colocations, capacity or mandatory orders make depend on them */
export function dependantsIn(cluster: Cluster, leaders = leadersOf(cluster)): (first: readonly Link[]) => Set<Link> {
  const links = new Map<Link, Link[]>();
  for (const [resource, leader] of leaders) {
    addTo(links, resource, leader);
    addTo(links, leader, resource);
  }
  const linkOf = (resource: Resource | undefined, action: Action | undefined): Link =>
    resource ? outermost(resource) : action;
  for (const { flags, firstResource, firstAction, thenResource, thenAction } of cluster.orderings)
    if ((flags & (MANDATORY | OrderingFlag.minRunnable)) !== 0)
      addTo(links, linkOf(firstResource, firstAction), linkOf(thenResource, thenAction));
  return (first) => {
    const found = new Set(first);
    for (const each of found) for (const next of links.get(each) ?? []) found.add(next);
    return found;
  };
}

/** @returns a function that gives those of the interruptions which a probe can make needless */
export function effectsOfProbes(cluster: Cluster, interruptions: readonly Action[]): (probe: Action) => Action[] {
  const withLinked = dependantsIn(cluster);
  const balancing = withLinked(interruptions.filter(rebalances).map(ownerOf));
  return (probe) => {
    const linked = withLinked([ownerOf(probe)]);
    return interruptions.filter((each) => linked.has(ownerOf(each)) || balancing.has(ownerOf(each)));
  };
}
