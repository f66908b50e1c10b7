/** The nodes that constraints and fail counts ban a service from. */
import { failureIndex } from '../../cib/cluster/failcounts.js';
import type { Location } from '../../cib/cluster/model/constraint.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { printableId, within } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { governorsOf } from '../../cib/cluster/placement/services.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { isRelocation } from '../../cib/references/relocation.js';
import { hasReachedThreshold } from '../scheduler/assignment/criteria.js';

/** The resources whose constraints apply to some part of these. */
export const familyOf = (resources: readonly Resource[]): Resource[] => [
  ...new Set(resources.flatMap((each) => [...governorsOf(each), ...within(each)])),
];

/** The nodes on which one of these has reached its migration-threshold. */
export function thresholdNodes(primitives: readonly Primitive[]): Node[] {
  const cluster = primitives[0]?.cluster;
  const failing = cluster?.nodes.filter((node) => failureIndex(cluster, node).exact.size > 0) ?? [];
  if (failing.length === 0) return [];
  // Anonymous instances share their fail counts.
  const distinct = [...new Map(primitives.map((each) => [printableId(each), each])).values()];
  return failing.filter((node) => distinct.some((each) => hasReachedThreshold(each, node)));
}

export interface Ban {
  readonly node: string;
  readonly location: Location;
  /** It forbids only the promotion. */
  readonly isOfPromotion: boolean;
  /** A location constraint of the configuration, unlike the result of `resource ban`. */
  readonly isRoutine: boolean;
}

export const bansOf = (location: Location): Ban[] =>
  location.nodes
    .filter(({ score }) => score <= -INFINITY_SCORE)
    .map(({ node }) => ({
      node: node.name,
      location,
      isOfPromotion: location.role === Role.promoted,
      isRoutine: !isRelocation(location),
    }));

/** The bans that are in effect now. */
export const bansOn = (resources: readonly Resource[]): Ban[] =>
  familyOf(resources).flatMap(({ locations }) => locations.flatMap(bansOf));
