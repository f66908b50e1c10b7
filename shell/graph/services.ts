/** The dependencies between services, which the tree and the SVG image draw. */
import { groupBy } from '../../cib/order/lists.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import {
  type Dependency,
  dependencyGraph,
  unpackWithConstraints,
} from '../../lib/scheduler/dependencies/dependencies.js';

/** A top-level resource, or a ticket. */
export interface Service {
  readonly id: string;
  /** Its primitives, if it is a container. */
  readonly members: readonly string[];
}

/** All dependencies of one service on another. */
export interface Link {
  readonly from: string;
  readonly to: string;
  readonly labels: readonly string[];
  /** There are only anti-colocations. */
  readonly avoids: boolean;
  readonly isOptional?: boolean;
}

export interface ServiceGraph {
  readonly services: readonly Service[];
  readonly links: readonly Link[];
}

const RELATIONS: Readonly<Record<Dependency['kind'], string>> = {
  group: 'after',
  order: 'after',
  colocation: 'with',
  'anti-colocation': 'apart from',
  ticket: 'needs',
  container: 'inside',
  connection: 'runs on',
};

/** @param now milliseconds since 1970-01-01 UTC */
export async function serviceGraph(cib: Element, now: number): Promise<ServiceGraph> {
  const { root } = await upgradeConfigured(cib.clone());
  const { resources, dependencies } = dependencyGraph(unpackWithConstraints(root, now));
  const serviceOf = new Map(resources.map(({ id, service }) => [id, service]));
  const containers = new Set(resources.map(({ parent }) => parent));
  const sourceOf = ({ dependent }: Dependency): string => serviceOf.get(dependent) ?? dependent;
  const targetOf = ({ kind, needs }: Dependency): string =>
    kind === 'ticket' ? `ticket ${needs}` : (serviceOf.get(needs) ?? needs);
  const between = dependencies.filter((each) => sourceOf(each) !== targetOf(each));
  const links = [...groupBy(between, (each) => `${sourceOf(each)} ${targetOf(each)}`).values()].map((all): Link => {
    const from = sourceOf(all[0] as Dependency);
    const to = targetOf(all[0] as Dependency);
    const labels = [...new Set(all.map((each) => labelOf(each, from, to)))];
    const needs = all.filter(({ kind }) => kind !== 'anti-colocation');
    return { from, to, labels, avoids: needs.length === 0, isOptional: !needs.some(({ mandatory }) => mandatory) };
  });
  const contents = groupBy(resources, ({ id, parent, service }) =>
    parent && !containers.has(id) ? service : undefined,
  );
  const ids = new Set([...serviceOf.values(), ...links.flatMap(({ from, to }) => [from, to])]);
  return { services: [...ids].map((id) => ({ id, members: (contents.get(id) ?? []).map((each) => each.id) })), links };
}

/** The given services with all that they depend on or avoid, to any depth. */
export function withDependencies({ services, links }: ServiceGraph, ids: readonly string[]): ServiceGraph {
  const linksFrom = groupBy(links, ({ from }) => from);
  const kept = new Set(ids);
  for (const id of kept) for (const { to } of linksFrom.get(id) ?? []) kept.add(to);
  return { services: services.filter(({ id }) => kept.has(id)), links: links.filter(({ from }) => kept.has(from)) };
}

/** Names the two resources only if they are members of their services. */
function labelOf(dependency: Dependency, from: string, to: string): string {
  const { dependent, needs, kind, mandatory, role, dependentRole, anyOf } = dependency;
  return [
    dependent !== from && dependent,
    dependentRole,
    !mandatory && 'preferably',
    RELATIONS[kind],
    role,
    (kind === 'anti-colocation' || (needs !== to && kind !== 'ticket')) && needs,
    anyOf && 'this or another',
  ]
    .filter(Boolean)
    .join(' ');
}
