import type { Colocation } from '../../../cib/cluster/model/constraint.js';
import { topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { unpackConstraints } from '../../../lib/scheduler/constraints/constraints.js';
import type { ResourceJob } from '../job.js';
import { constraintsText } from './text.js';
import { constraintsXml } from './xml.js';

/** A resource's colocations in both directions, direct or transitive. */
export interface Constraints {
  readonly resource: Resource;
  readonly dependents: readonly Link[];
  readonly primaries: readonly Link[];
}

/** A colocation and its other resource. */
export interface Link {
  readonly colocation: Colocation;
  readonly other: Resource;
  /** The other resource has already been visited. */
  readonly loop: boolean;
  /** The other resource's own links, with --recursive. */
  readonly links: readonly Link[];
}

export function showConstraints({ resource, request, cluster, report }: ResourceJob): undefined {
  unpackConstraints(cluster);
  // Constraints usually refer to the top-level resource.
  const target = request.force ? resource : topResource(resource);
  const { recursive } = request;
  const found: Constraints = {
    resource: target,
    dependents: linksOf(target, 'dependent', recursive, new Set()),
    primaries: linksOf(target, 'primary', recursive, new Set()),
  };
  report.show({ text: () => constraintsText(found), xml: () => [constraintsXml(found)] });
}

type ConstraintSide = 'dependent' | 'primary';

function linksOf(resource: Resource, side: ConstraintSide, recursive: boolean, seen: Set<Resource>): Link[] {
  if (seen.has(resource)) return [];
  seen.add(resource);
  return (side === 'dependent' ? resource.withThisColocations : resource.thisWithColocations).map((colocation) => {
    const other = colocation[side];
    const loop = seen.has(other);
    return { colocation, other, loop, links: recursive && !loop ? linksOf(other, side, recursive, seen) : [] };
  });
}
