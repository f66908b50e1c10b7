/** The constraints that `crm_resource --constraints` omits: orders, tickets, and those of members. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { resourcesIn } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type Dependency, unpackWithConstraints } from '../../lib/scheduler/dependencies/dependencies.js';
import { type Description, describe } from './description.js';
import { dependencyLines, locationLines } from './text.js';

export function omittedConstraints(cib: Element, given: string, now: number): string[] {
  const view = resourcesIn(cib).find((each) => each.id === withoutInstance(given));
  if (!view) return [];
  const { id, kind, top } = view;
  const present = unpackWithConstraints(cib, now);
  const { locations, needs, neededBy } = describe(
    { id },
    { present, ruled: present, secret: undefined },
  ) as Description;
  const isOmitted = (each: Dependency): boolean =>
    each.kind.endsWith('colocation')
      ? ![each.dependent, each.needs].includes(top.id)
      : ['order', 'ticket'].includes(each.kind);
  const ofMembers = locations.filter(({ resource }) => resource !== top.id);
  return [
    ...locationLines({ id, kind, locations: ofMembers }).map((line) => `${id} has the location score ${line}`),
    ...dependencyLines(id, needs.filter(isOmitted), 'needs').map((line) => `${id} depends on ${line}`),
    ...dependencyLines(id, neededBy.filter(isOmitted), 'dependent').map((line) => `${id} affects ${line}`),
  ];
}
