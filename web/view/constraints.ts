import type { Element } from '../../cib/xml/element.js';
import {
  type Constraints,
  constraintsIn,
  type SetOfResources,
  type WithSets,
} from '../../tools/pcs/constraint/data.js';
import { isNegative, withoutSign } from '../../tools/pcs/constraint/show.js';
import { unjudged } from '../../tools/pcs/rules/data.js';
import type { ConstraintView } from './view.js';

type Kind = ConstraintView['kind'];

const view = (kind: Kind, id: string, text: string, resources: readonly (string | null)[]): ConstraintView => ({
  id,
  kind,
  text,
  resources: resources.filter((each) => each !== null),
  temporary: /^cli-(?:prefer|ban)-/.test(id),
});

/** Constraints as sentences. */
export function constraintViews(cib: Element): ConstraintView[] {
  const found = constraintsIn(cib, unjudged);
  return [
    ...found.location.map(location),
    ...withSets('location', found.location_set, ', '),
    ...found.colocation.map(colocation),
    ...withSets('colocation', found.colocation_set, ' with '),
    ...found.order.map(order),
    ...withSets('order', found.order_set, ', then '),
    ...found.ticket.map(({ resource_id, role, attributes: { ticket, constraint_id } }) =>
      view('ticket', constraint_id, `${named(resource_id, role)} needs ticket ${ticket}`, [resource_id]),
    ),
    ...withSets('ticket', found.ticket_set, ', ', ({ ticket }) => ` need ticket ${ticket}`),
  ];
}

function location({ resource_id, resource_pattern, role, attributes }: Constraints['location'][number]) {
  const { node, score, rules, constraint_id } = attributes;
  const who = named(resource_id ?? `resources matching ${resource_pattern}`, role);
  const where = rules.length > 0 ? 'is placed by a rule' : `${isNegative(score) ? 'avoids' : 'prefers'} ${node}`;
  return view('location', constraint_id, `${who} ${where}${strength(score)}`, [resource_id]);
}

function colocation(constraint: Constraints['colocation'][number]) {
  const { resource_id: first, with_resource_id: second, attributes } = constraint;
  const { score, constraint_id } = attributes;
  const how = isNegative(score) ? 'is anti-colocated with' : 'is colocated with';
  const text = `${named(first, constraint.resource_role)} ${how} ${named(second, constraint.with_resource_role)}`;
  return view('colocation', constraint_id, text + strength(score), [first, second]);
}

function order({ attributes, ...constraint }: Constraints['order'][number]) {
  const { first_resource_id: first, then_resource_id: then, first_action: action } = constraint;
  const isOptional = attributes.kind === 'Optional' || attributes.score === '0';
  const text = `${action ?? 'start'} ${first}, then ${constraint.then_action ?? action ?? 'start'} ${then}`;
  return view('order', attributes.constraint_id, `${text}${isOptional ? ' (optional)' : ''}`, [first, then]);
}

/** @param between what stands between two sets */
const withSets = <Attributes extends { readonly constraint_id: string }>(
  kind: Kind,
  constraints: readonly WithSets<Attributes>[],
  between: string,
  more: (attributes: Attributes) => string = () => '',
): ConstraintView[] =>
  constraints.map(({ attributes, resource_sets: sets }) => {
    const text = sets.map(setText).join(between) + more(attributes);
    return view(
      kind,
      attributes.constraint_id,
      text,
      sets.flatMap(({ resources_ids }) => resources_ids),
    );
  });

const setText = ({ resources_ids, role }: SetOfResources): string => named(resources_ids.join(' '), role);
const named = (id: string, role: string | null): string => (role === null ? id : `${id} (${role.toLowerCase()})`);

/** What is mandatory is said without a number. */
const strength = (score: string | null): string =>
  score === null || /INFINITY$/i.test(score) ? '' : ` (${withoutSign(score)})`;
