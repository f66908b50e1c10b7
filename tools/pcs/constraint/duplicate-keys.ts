/** Defines which constraints pcs takes for duplicates. */

import type { Element } from '../../../cib/xml/element.js';
import { currentRole } from '../validation/schema.js';

/** The actions of an order constraint, with their defaults. */
export function actionsOf(order: Element): [first: string, then: string] {
  const first = order.get('first-action') ?? 'start';
  return [first, order.get('then-action') ?? first];
}

function comparedParts(constraint: Element): unknown[] {
  const values = (...names: readonly string[]) => names.map((name) => constraint.get(name));
  const role = (name: string, fallback: string): string => currentRole(constraint.get(name) || fallback);
  const sets = constraint.elements('resource_set').map((set) => set.elements('resource_ref').map(({ id }) => id));
  if (sets.length > 0) return [sets, ...values('ticket')];
  if (constraint.name === 'rsc_order') return [...values('first', 'then'), ...actionsOf(constraint)];
  if (constraint.name === 'rsc_ticket') return [...values('ticket', 'rsc'), role('rsc-role', '')];
  if (constraint.name === 'rsc_location') return values('rsc', 'rsc-pattern', 'node');
  return [...values('rsc', 'with-rsc'), role('rsc-role', 'Started'), role('with-rsc-role', 'Started')];
}

/** Constraints with the same key are duplicates. The key of a location does not cover its rules. */
export const duplicateKey = (constraint: Element): string =>
  JSON.stringify([constraint.name, ...comparedParts(constraint)]);
