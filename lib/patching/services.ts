/** The services of a cluster: where each runs, and whether it runs as well as it did before. */

import { recordedId } from '../../cib/cluster/find.js';
import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, cloneOf, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { configuredOperations, isRecurringMonitor } from '../../cib/cluster/operations/config.js';
import { instancesWithin, isInService } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf, servesClients } from '../../cib/cluster/placement/services.js';
import { parseScore } from '../../cib/number/score.js';
import { nodeAttribute } from '../scheduler/assignment/attribute.js';

const MAX_SCORE_DELAY_MS = 120_000;
const MONITOR_RUN_TIME_MS = 3000;

export interface Instance {
  readonly id: string;
  /** For an instance in a bundle, the node that hosts its container. */
  readonly node: string;
  readonly isPromoted: boolean;
  /** Its promotion score, or 0. */
  readonly score: number;
  readonly resource: Primitive;
  /** The parameter's value for this instance. */
  parameter(name: string): string | undefined;
  /** A node attribute that its agent may have set. */
  attribute(name: string): string | undefined;
}

/** The active instances of each service. An anonymous clone or a bundle is one service. */
export type Services = ReadonlyMap<string, readonly Instance[]>;

/** Leaves out disabled resources, and those that only serve the cluster: fence devices and remote connections. */
export function servicesOf(cluster: Cluster): Services {
  const services = new Map<string, Instance[]>();
  for (const primitive of [...primitivesOf(cluster)].filter(isService)) {
    const name = bundleOf(primitive)?.id ?? recordedId(primitive);
    const instances = instancesWithin(primitive)
      .filter(isInService)
      .map(({ node, place, isPromoted }) => ({
        id: primitive.id,
        node,
        isPromoted,
        score: promotionScore(primitive, place),
        resource: primitive,
        parameter: (key: string) => parameters(primitive, place).get(key) || undefined,
        attribute: (key: string) => agentAttribute(primitive, place, key),
      }));
    services.set(name, [...(services.get(name) ?? []), ...instances]);
  }
  return services;
}

export const isDisabled = ({ meta }: Resource): boolean => meta.get('target-role')?.toLowerCase() === 'stopped';

const isService = (primitive: Primitive): boolean =>
  !primitive.removed && servesClients(primitive) && !isDisabled(primitive) && configuredIdOf(primitive) !== undefined;

const agentAttribute = ({ meta }: Primitive, node: Node, name: string): string | undefined =>
  nodeAttribute(node, name, meta.get('container-attribute-target'), 'current');

function promotionScore(primitive: Primitive, node: Node): number {
  if (!cloneOf(primitive)?.promotable) return 0;
  const text = agentAttribute(primitive, node, `master-${recordedId(primitive)}`);
  return parseScore(text ?? '0', primitive.cluster.options.healthScores) ?? 0;
}

/** The instances that clients use: the promoted ones, if there are any. */
export function servingOf(instances: readonly Instance[]): readonly Instance[] {
  const promoted = instances.filter(({ isPromoted }) => isPromoted);
  return promoted.length > 0 ? promoted : instances;
}

/** The instance counts of a service. */
export interface Redundancy {
  readonly active: number;
  readonly promoted: number;
  /** Unpromoted instances with a positive promotion score. */
  readonly replicas: number;
  /** The lowest score among them. Some agents, such as DRBD's, give a lower positive one while a replica catches up. */
  readonly score: number;
}

/** The redundancy of each service. To keep the record small, services with one unpromoted instance are omitted. */
export type Baseline = readonly (readonly [service: string, redundancy: Redundancy])[];

const RUNS_ONCE: Redundancy = { active: 1, promoted: 0, replicas: 0, score: 0 };

function redundancyOf(instances: readonly Instance[], minScore = 1): Redundancy {
  const scores = instances.flatMap(({ isPromoted, score }) => (!isPromoted && score >= minScore ? score : []));
  return {
    active: instances.length,
    promoted: instances.filter(({ isPromoted }) => isPromoted).length,
    replicas: scores.length,
    score: scores.length > 0 ? Math.min(...scores) : 0,
  };
}

export const baselineOf = (services: Services): Baseline =>
  [...services]
    .map(([name, instances]) => [name, redundancyOf(instances)] as const)
    .filter(([, { active, promoted }]) => active !== 1 || promoted > 0);

function compare(baseline: Baseline, services: Services): { name: string; before: Redundancy; now: Redundancy }[] {
  const recorded = new Map(baseline);
  return [...services].map(([name, instances]) => {
    const before = recorded.get(name) ?? RUNS_ONCE;
    return { name, before, now: redundancyOf(instances, Math.max(1, before.score)) };
  });
}

/** The services that have lost their last instance, or their last promoted one. */
export const outages = (baseline: Baseline, services: Services): string[] =>
  compare(baseline, services)
    .filter(({ before, now }) => (before.active > 0 && now.active === 0) || (before.promoted > 0 && now.promoted === 0))
    .map(({ name }) => name);

/** The services that have fewer active instances than before. */
export const missingInstances = (baseline: Baseline, services: Services): string[] =>
  compare(baseline, services).flatMap(({ name, before, now }) => (now.active < before.active ? name : []));

/** Describes each service that is degraded compared with the baseline. */
export const shortfalls = (baseline: Baseline, services: Services): string[] =>
  compare(baseline, services).flatMap(({ name, before, now }) => {
    if (now.active < before.active) return `${name} has ${now.active} of ${before.active} instances`;
    if (now.promoted < before.promoted) return `${name} has ${now.promoted} of ${before.promoted} promoted instances`;
    // A replica that has been promoted is ready, too.
    const ready = now.replicas + now.promoted - before.promoted;
    if (ready >= before.replicas) return [];
    return `${name} has ${ready} of ${before.replicas} replicas with a promotion score of at least ${before.score}`;
  });

/** For how long promotion scores may be out of date: agents set them in their monitors. */
export function scoreDelayMs(cluster: Cluster): number {
  const intervals = [...primitivesOf(cluster)]
    .filter((primitive) => cloneOf(primitive)?.promotable)
    .flatMap((primitive) => configuredOperations(primitive).filter(isRecurringMonitor))
    .map(({ intervalMs }) => intervalMs + MONITOR_RUN_TIME_MS);
  return Math.min(MAX_SCORE_DELAY_MS, Math.max(0, ...intervals));
}
