/** Where a resource runs, and whether that is as expected. Goals, verdicts and `crm expect` all ask here. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf, withinAll } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { decisiveParts, type Instance, instancesWithin, isInService } from '../../cib/cluster/placement/instances.js';
import { groupBy } from '../../cib/order/lists.js';
import { memoized } from '../../cib/order/memo.js';

export interface Presence {
  readonly working: readonly Instance[];
  /** The instances that may be active. They count neither as started nor as stopped. */
  readonly doubtful: readonly Instance[];
}

export interface Expected {
  readonly kind: 'started' | 'stopped';
  readonly role?: 'promoted' | 'unpromoted' | undefined;
  /** Without one, a resource is started on any node, and stopped on all. */
  readonly node?: string | undefined;
}

const copiesById = memoized(({ resources }: Cluster) => groupBy(withinAll(resources), ({ xml }) => xml.id));

/** The resource with a configured id, or its instances if it is in a clone or bundle. */
export const instancesNamed = (cluster: Cluster, id: string): Resource[] => [...(copiesById(cluster).get(id) ?? [])];

export function presenceOf(resources: readonly Resource[]): Presence {
  const instances = resources.flatMap(instancesWithin);
  return {
    working: instances.filter(({ state }) => state === 'active'),
    doubtful: instances.filter(({ state }) => state !== 'active'),
  };
}

export const workingAs = ({ working }: Presence, role: Expected['role']): Instance[] =>
  working.filter(({ isPromoted }) => !role || isPromoted === (role === 'promoted'));

export const doubtfulAs = ({ doubtful }: Presence, role: Expected['role']): Instance[] =>
  doubtful.filter(({ isPromoted }) => role !== 'promoted' || isPromoted);

export function meets(presence: Presence, { kind, role, node }: Expected): boolean {
  const isThere = (instance: Instance): boolean => node === undefined || instance.node === node;
  const isStarted = workingAs(presence, role).some(isThere);
  return kind === 'started' ? isStarted : !isStarted && !doubtfulAs(presence, role).some(isThere);
}

/** The instances that run, or will once their pending action has ended. */
export const instancesInService = (cluster: Cluster, id: string): Instance[] =>
  instancesNamed(cluster, id).flatMap(decisiveParts).flatMap(instancesWithin).filter(isInService);

/** Where any part of a resource is not known to be stopped. Failed, starting and stopping instances count. */
export const activeInstances = (cluster: Cluster, id: string): Instance[] =>
  instancesNamed(cluster, id).flatMap(instancesWithin);

export const activeNodes = (cluster: Cluster, id: string): string[] => [
  ...new Set(activeInstances(cluster, id).map(({ place }) => place.name)),
];

/** After a failure, such as a failed stop with `on-fail=block`. */
export const isBlocked = (cluster: Cluster, id: string): boolean =>
  activeInstances(cluster, id).some(({ state, primitive }) => state === 'failed' && primitive.blocked);

/** The nodes on which a resource is in service, sorted by name. */
export interface NodesByRole {
  readonly started: readonly string[];
  readonly promoted: readonly string[];
  readonly unpromoted: readonly string[];
}

/** Until its first monitor, an instance of a promotable clone is recorded as started. */
function roleOf({ primitive, isPromoted }: Instance): keyof NodesByRole {
  if (isPromoted) return 'promoted';
  return cloneOf(primitive)?.promotable ? 'unpromoted' : 'started';
}

export function nodesByRole(cluster: Cluster, id: string): NodesByRole {
  const instances = instancesInService(cluster, id);
  const nodesOf = (role: keyof NodesByRole): string[] =>
    [...new Set(instances.filter((instance) => roleOf(instance) === role).map(({ place }) => place.name))].sort();
  return { started: nodesOf('started'), promoted: nodesOf('promoted'), unpromoted: nodesOf('unpromoted') };
}

/** The nodes that provide the service. */
export const servingNodes = (nodes: NodesByRole): string[] => [...nodes.started, ...nodes.promoted];

export const isRunning = (nodes: NodesByRole): boolean => Object.values(nodes).flat().length > 0;

export const isSamePlacement = (a: NodesByRole, b: NodesByRole): boolean => JSON.stringify(a) === JSON.stringify(b);
