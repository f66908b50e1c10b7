/** The mandatory dependencies that keep a service from running, from being promoted, or from running on some node. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isClone } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { decisiveParts, type Instance, instancesWithin, isReachable } from '../../cib/cluster/placement/instances.js';
import { memoized } from '../../cib/order/memo.js';
import { type Dependency, dependencyGraph } from '../scheduler/dependencies/dependencies.js';
import { relationsIn } from '../scheduler/dependencies/relations.js';
import { bansOn } from './bans.js';
import { instancesNamed } from './presence.js';

/** A dependency that is absent from nodes on which a clone could otherwise run. */
export interface Gap {
  readonly needs: string;
  /** The configuration keeps the dependency off those nodes. */
  readonly isByDesign: boolean;
}

const isPromotion = (role: string | undefined): boolean => role === 'Promoted' || role === 'promote';

const isRequired = ({ mandatory, kind, role }: Dependency): boolean =>
  mandatory && kind !== 'ticket' && kind !== 'anti-colocation' && role !== 'stop' && role !== 'demote';

type Index = ReturnType<typeof indexOf>;

/** The dependencies of a resource that run nowhere in the required role. */
export function missingNeeds({ cluster, xml, id }: Resource, { forPromotion }: { forPromotion: boolean }): string[] {
  const { requiredBy, providersOf } = indexOf(cluster);
  const required = requiredBy(xml.id ?? id).filter(
    ({ dependentRole }) => dependentRole === undefined || (forPromotion && isPromotion(dependentRole)),
  );
  const isMet = (need: Dependency): boolean => providersOf(need).length > 0;
  const satisfied = new Set(required.filter((need) => need.anyOf && isMet(need)).map(({ source }) => source));
  const missing = required.filter((need) => !isMet(need) && !(need.anyOf && satisfied.has(need.source)));
  return [...new Set(missing.map(({ needs }) => needs))];
}

export function gapsOf(service: Resource): Gap[] {
  const vacant = vacantNodes(service);
  if (vacant.length === 0) return [];
  const index = indexOf(service.cluster);
  return index.colocationsOf(service.id).flatMap((need) => {
    const lacking = vacant.filter((node) => !index.providersOf(need).some((each) => each.node === node));
    const isByDesign = lacking.every((node) => isKeptOff(index, need, node, new Set([service.id])));
    return lacking.length > 0 ? { needs: need.needs, isByDesign } : [];
  });
}

/** Whether the configuration keeps a dependency off a node: by its own limit or ban, or by that of its dependencies. */
function isKeptOff(index: Index, need: Dependency, node: string, seen: Set<string>): boolean {
  if (seen.has(need.needs) || index.providersOf(need).some((each) => each.node === node)) return false;
  seen.add(need.needs);
  const copies = index.copiesOf(need.needs);
  return (
    need.role !== undefined ||
    !copies.some(hasStoppedInstance) ||
    bansOn(copies).some((ban) => ban.node === node && ban.isRoutine && !ban.isOfPromotion) ||
    index.colocationsOf(need.needs).some((next) => isKeptOff(index, next, node, seen))
  );
}

const indexOf = memoized((cluster: Cluster) => {
  const relationsOf = relationsIn(dependencyGraph(cluster));
  const copiesOf = (id: string): Resource[] => instancesNamed(cluster, id);
  const requiredBy = (id: string): Dependency[] => relationsOf(id).needs.filter(isRequired);
  return {
    copiesOf,
    requiredBy,
    colocationsOf: (id: string): Dependency[] =>
      requiredBy(id).filter(({ kind, dependentRole }) => kind === 'colocation' && dependentRole === undefined),
    providersOf: ({ needs, role }: Dependency): Instance[] =>
      copiesOf(needs)
        .flatMap(decisiveParts)
        .flatMap(instancesWithin)
        .filter(({ isPromoted }) => isPromoted || !isPromotion(role)),
  };
});

const hasStoppedInstance = (resource: Resource): boolean =>
  (isClone(resource) ? resource.children : [resource]).some(
    (each) => !each.removed && instancesWithin(each).length === 0,
  );

/** The cluster nodes that are available to a clone's stopped instances, and have none of its instances. */
function vacantNodes(service: Resource): string[] {
  if (!isClone(service) || !service.cluster.options.symmetric || !hasStoppedInstance(service)) return [];
  const taken = new Set([
    ...instancesWithin(service).map(({ node }) => node),
    ...bansOn([service]).flatMap(({ node, isOfPromotion }) => (isOfPromotion ? [] : node)),
  ]);
  return service.cluster.nodes
    .filter((node) => node.kind === 'cluster' && isReachable(node))
    .filter(
      ({ name, standby, maintenance, pending, shutdown }) =>
        !(standby || maintenance || pending || shutdown || taken.has(name)),
    )
    .map(({ name }) => name);
}
