import type { Colocation } from '../../cib/cluster/model/constraint.js';
import { topResource } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../cib/cluster/model/role.js';
import { scoreText } from '../../cib/number/score.js';
import type { Element } from '../../cib/xml/element.js';
import { item, list, type Outline, outlineText } from '../../lib/command/outline.js';
import { unpackConstraints } from '../../lib/scheduler/constraints/constraints.js';
import { element } from '../../lib/status/xml/make.js';
import type { ResourceJob } from './job.js';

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

const constraintsText = ({ resource, dependents, primaries }: Constraints): string =>
  outlineText([
    ...locationList(resource),
    ...linkList(resource, dependents, 'dependent'),
    ...linkList(resource, primaries, 'primary'),
  ]);

function locationList(resource: Resource): Outline[] {
  const entries = resource.locations.flatMap(({ id, nodes }) =>
    nodes.map(({ node, score }) => item(`Node ${node.name} (score=${scoreText(score)}, id=${id}, rsc=${resource.id})`)),
  );
  return entries.length > 0 ? [list('Locations', entries)] : [];
}

function linkList({ id }: Resource, links: readonly Link[], end: ConstraintSide): Outline[] {
  if (links.length === 0) return [];
  const title = end === 'dependent' ? `Resources colocated with ${id}` : `Resources ${id} is colocated with`;
  return [
    list(
      title,
      links.flatMap((link) => linkEntry(link, end)),
    ),
  ];
}

function linkEntry({ colocation, other, loop, links }: Link, end: ConstraintSide): Outline[] {
  const { id, score, primaryRole } = colocation;
  if (loop) return [item(`${other.id} (id=${id} - loop)`)];
  const verb = end === 'dependent' ? 'needs' : 'with';
  const role = primaryRole > Role.started ? ` ${verb} role=${roleName(primaryRole)},` : '';
  const below = [...locationList(other), ...linkList(other, links, end)];
  return [item(`${other.id} (score=${scoreText(score)},${role} id=${id})`), { below }];
}

const constraintsXml = ({ resource, dependents, primaries }: Constraints): Element =>
  element('constraints', {}, [
    ...locationsXml(resource),
    ...dependents.flatMap(linkXml),
    ...primaries.flatMap(linkXml),
  ]);

const locationsXml = ({ id: rsc, locations }: Resource): Element[] =>
  locations.flatMap(({ id, nodes }) =>
    nodes.map(({ node, score }) => element('rsc_location', { node: node.name, rsc, id, score: scoreText(score) })),
  );

function linkXml({ colocation, other, loop, links }: Link): Element[] {
  const own = colocationXml(colocation);
  return loop ? [own] : [own, ...locationsXml(other), ...links.flatMap(linkXml)];
}

const roleOf = (role: Role): string | undefined => (role === Role.unknown ? undefined : roleName(role));

const colocationXml = ({ id, dependent, primary, score, attribute, dependentRole, primaryRole }: Colocation): Element =>
  element('rsc_colocation', {
    id,
    rsc: dependent.id,
    'with-rsc': primary.id,
    score: scoreText(score),
    'node-attribute': attribute,
    'rsc-role': roleOf(dependentRole),
    'with-rsc-role': roleOf(primaryRole),
  });
