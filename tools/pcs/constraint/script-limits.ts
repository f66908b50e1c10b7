/** Finds the constraints that the exported commands cannot create, or only with --force. */

import { resourcesOf } from '../../../cib/references/constraints.js';
import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { finderIn } from '../editing/elements.js';
import { warnOmitted } from '../editing/export.js';
import { isOmitted } from '../editing/export-targets.js';
import type { Reports } from '../output/reports.js';
import { cloneOrBundleOf } from '../resource/find.js';
import { ruleText } from '../rules/text.js';
import type { Constraints } from './data.js';
import { duplicateKey } from './duplicate-keys.js';
import { inSameGroup } from './resources.js';

/** Leave out, with a warning, the constraints on what the exports omit, and orders within a group. */
export function withoutRefused(constraints: Constraints, cib: Element, reports: Reports): Constraints {
  const find = finderIn(cib);
  const obstacleOf = (constraint: Element): string | undefined => {
    const ids = resourcesOf(constraint);
    const omitted = ids.flatMap((id) => find(id) ?? []).find((each) => isOmitted(each, find));
    if (omitted) return `on ${omitted.name} '${omitted.id}'`;
    if (constraint.name !== 'rsc_order') return undefined;
    const ordered = ['first', 'then'].flatMap((name) => constraint.get(name) ?? []);
    return inSameGroup(find, ordered.length > 0 ? ordered : [...new Set(ids)]) ? 'within a group' : undefined;
  };
  const isKept = ({ attributes: { constraint_id: id } }: Constraints[keyof Constraints][number]): boolean => {
    const obstacle = obstacleOf(find(id) as Element);
    if (obstacle !== undefined) warnOmitted(reports, `constraint '${id}' ${obstacle}`);
    return obstacle === undefined;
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

/** @returns a function that records an exported constraint, or one of its rules, and reports whether it is a duplicate */
export function duplicateTracker(cib: Element): (id: string, ruleId?: string) => boolean {
  const find = finderIn(cib);
  const keys = new Set<string>();
  return (id, ruleId) => {
    const constraint = find(id) as Element;
    const rule = ruleId === undefined ? undefined : constraint.child('rule', ruleId);
    const key = duplicateKey(constraint) + (rule ? ruleText(rule, true) : '');
    const isDuplicate = keys.has(key);
    keys.add(key);
    return isDuplicate;
  };
}
