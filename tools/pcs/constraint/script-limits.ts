/** Finds the constraints that the exported commands cannot create, or only with --force. */

import { resourcesOf } from '../../../cib/references/constraints.js';
import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { finderIn } from '../editing/elements.js';
import { warnOmitted } from '../editing/export.js';
import type { Reports } from '../output/reports.js';
import { cloneOrBundleOf } from '../resource/find.js';
import type { Constraints } from './data.js';

/** Leave out, with a warning, the constraints on templates, which are not exported. */
export function withoutUnresolvable(constraints: Constraints, cib: Element, reports: Reports): Constraints {
  const find = finderIn(cib);
  const isKept = ({ attributes: { constraint_id: id } }: Constraints[keyof Constraints][number]): boolean => {
    const template = resourcesOf(find(id) as Element).find((each) => find(each)?.name === 'template');
    if (template !== undefined) warnOmitted(reports, `constraint '${id}' on template '${template}'`);
    return template === undefined;
  };
  return {
    location: constraints.location.filter(isKept),
    location_set: constraints.location_set,
    colocation: constraints.colocation.filter(isKept),
    colocation_set: constraints.colocation_set.filter(isKept),
    order: constraints.order.filter(isKept),
    order_set: constraints.order_set.filter(isKept),
    ticket: constraints.ticket.filter(isKept),
    ticket_set: constraints.ticket_set.filter(isKept),
  };
}

/** The ids of the constraints that name a member of a clone or bundle. */
export function needingForce(cib: Element): Set<string> {
  const find = finderIn(cib);
  const isMember = (id: string): boolean => {
    const resource = find(id);
    return resource !== undefined && cloneOrBundleOf(resource) !== undefined;
  };
  const found = sectionEntries(cib, 'constraints').filter((each) => resourcesOf(each).some(isMember));
  return new Set(found.map(({ id = '' }) => id));
}
