import { addTo } from '../../cib/order/lists.js';
import { isRelocation } from '../../cib/references/relocation.js';
import { resourcesIn, sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import {
  type Constraints,
  constraintsIn,
  type SetOfResources,
  type WithSets,
} from '../../tools/pcs/constraint/data.js';
import { isNegative, withoutSign } from '../../tools/pcs/constraint/show.js';
import { skipEvaluation } from '../../tools/pcs/rules/data.js';
import type { ConstraintLink, ConstraintView } from './view.js';

const VERBS: Readonly<Record<string, string>> = {
  start: 'starts',
  stop: 'stops',
  promote: 'is promoted',
  demote: 'is demoted',
};
const SERIALIZED = 'is serialized with';

type Kind = ConstraintView['kind'];

type GraphData = Pick<ConstraintView, 'links' | 'note'>;

const view = (
  kind: Kind,
  id: string,
  text: string,
  resources: readonly (string | null)[],
  graphData: GraphData,
): ConstraintView => ({
  ...graphData,
  id,
  kind,
  text,
  resources: resources.filter((each) => each !== null),
  temporary: isRelocation({ id }),
});

/** Constraints as sentences. */
export function constraintViews(cib: Element): ConstraintView[] {
  const members = membersByName(cib);
  return asWritten(cib).map((constraint) => {
    const found = constraint.resources.flatMap((id) => members.get(id) ?? []);
    if (found.length === 0) return constraint;
    const named = (id: string): string[] => members.get(id) ?? [id];
    const links = constraint.links?.flatMap(({ from, to, label }) =>
      named(from).flatMap((first) => named(to).map((then) => ({ from: first, to: then, label }))),
    );
    return { ...constraint, members: found, ...(links && { links }) };
  });
}

/** The resources of each tag and template. */
function membersByName(cib: Element): Map<string | undefined, string[]> {
  const members = new Map<string | undefined, string[]>();
  for (const tag of sectionEntries(cib, 'tags', 'tag'))
    members.set(
      tag.id,
      tag.elements('obj_ref').flatMap(({ id }) => id ?? []),
    );
  for (const { id, template } of resourcesIn(cib)) if (template) addTo(members, template.id, id);
  return members;
}

function asWritten(cib: Element): ConstraintView[] {
  const found = constraintsIn(cib, skipEvaluation);
  return [
    ...found.location.map(location),
    ...withSets(
      'location',
      found.location_set,
      ', ',
      (_, attributes) => ({ note: preferenceText(attributes) }),
      (attributes) => `: each ${preferenceText(attributes)}`,
    ),
    ...found.colocation.map(colocation),
    ...withSets(
      'colocation',
      found.colocation_set,
      ' with ',
      (sets, { score }) => ({
        // A set depends on the one after it.
        links: setLinks(sets.toReversed(), colocationLabel(score)),
      }),
      ({ score }) => `: ${isNegative(score) ? 'anti-colocated' : 'colocated'}${scoreSuffix(score)}`,
    ),
    ...found.order.map(order),
    ...withSets('order', found.order_set, ', then ', (sets, { kind }) => ({
      links: setLinks(sets, kind === 'Serialize' ? SERIALIZED : 'starts after'),
    })),
    ...found.ticket.map(({ resource_id, role, attributes: { ticket, constraint_id } }) =>
      view(
        'ticket',
        constraint_id,
        `${withRole(resource_id, role)} needs ticket ${ticket}`,
        [resource_id],
        ticketNote(ticket),
      ),
    ),
    ...withSets(
      'ticket',
      found.ticket_set,
      ', ',
      (_, { ticket }) => ticketNote(ticket),
      ({ ticket }) => ` need ticket ${ticket}`,
    ),
  ];
}

function location({ resource_id, resource_pattern, role, attributes }: Constraints['location'][number]) {
  const subject = withRole(resource_id ?? `resources matching ${resource_pattern}`, role);
  const note = preferenceText(attributes);
  return view('location', attributes.constraint_id, `${subject} ${note}`, [resource_id], { note });
}

function preferenceText({ node, score, rules }: Constraints['location'][number]['attributes']): string {
  if (rules.length > 0) return rules.map(ruleText).join('; ');
  return `${isNegative(score) ? 'avoids' : 'prefers'} ${node}${scoreSuffix(score)}`;
}

function ruleText({ options, as_string }: Constraints['location'][number]['attributes']['rules'][number]): string {
  const { score = null, 'score-attribute': attribute } = options;
  if (attribute !== undefined) return `scores nodes by ${attribute} where ${as_string}`;
  return `${isNegative(score) ? 'avoids' : 'prefers'} nodes where ${as_string}${scoreSuffix(score)}`;
}

function colocation(constraint: Constraints['colocation'][number]) {
  const { resource_id: first, with_resource_id: second, attributes } = constraint;
  const { score, constraint_id } = attributes;
  const how = isNegative(score) ? 'is anti-colocated with' : 'is colocated with';
  const text = `${withRole(first, constraint.resource_role)} ${how} ${withRole(second, constraint.with_resource_role)}`;
  const links = [{ from: second, to: first, label: colocationLabel(score, constraint.with_resource_role) }];
  return view('colocation', constraint_id, text + scoreSuffix(score), [first, second], { links });
}

function order({ attributes, ...constraint }: Constraints['order'][number]) {
  const { first_resource_id: first, then_resource_id: then, first_action: action } = constraint;
  if (attributes.kind === 'Serialize') {
    const links = [{ from: first, to: then, label: SERIALIZED }];
    return view('order', attributes.constraint_id, `${then} ${SERIALIZED} ${first}`, [first, then], { links });
  }
  const verb = VERBS[constraint.then_action ?? action ?? 'start'];
  const isOptional = attributes.kind === 'Optional' || attributes.score === '0';
  const text = `${action ?? 'start'} ${first}, then ${constraint.then_action ?? action ?? 'start'} ${then}`;
  const optional = isOptional ? ' (optional)' : '';
  const links = [
    { from: first, to: then, label: `${verb} after${action && action !== 'start' ? ` ${action} of` : ''}${optional}` },
  ];
  return view('order', attributes.constraint_id, text + optional, [first, then], { links });
}

/** @param separator the separator of the sets */
const withSets = <Attributes extends { readonly constraint_id: string }>(
  kind: Kind,
  constraints: readonly WithSets<Attributes>[],
  separator: string,
  draw: (sets: readonly SetOfResources[], attributes: Attributes) => GraphData,
  suffix: (attributes: Attributes) => string = () => '',
): ConstraintView[] =>
  constraints.map(({ attributes, resource_sets: sets }) => {
    const text = sets.map((set) => setText(set, kind)).join(separator) + suffix(attributes);
    return view(
      kind,
      attributes.constraint_id,
      text,
      sets.flatMap(({ resources_ids }) => resources_ids),
      draw(sets, attributes),
    );
  });

const ticketNote = (ticket: string): GraphData => ({ note: `needs ticket ${ticket}` });

const colocationLabel = (score: string | null, role: string | null = null): string =>
  `runs ${isNegative(score) ? 'apart from' : 'with'}${role === null ? '' : ` ${role.toLowerCase()}`}${scoreSuffix(score)}`;

/** Each member of a sequential set depends on the one before it, and each set on the one before it. */
function setLinks(sets: readonly SetOfResources[], label: string): ConstraintLink[] {
  const stages = sets.flatMap(({ resources_ids: ids, sequential }) =>
    sequential === false ? [ids] : ids.map((id) => [id]),
  );
  return stages.flatMap((ids, index) =>
    (stages[index - 1] ?? []).flatMap((from) => ids.map((to) => ({ from, to, label }))),
  );
}

function setText({ resources_ids: ids, role, sequential }: SetOfResources, kind: Kind): string {
  const separator = kind !== 'order' ? ' ' : sequential === false ? ' and ' : ', then ';
  return withRole(ids.join(separator), role);
}

const withRole = (id: string, role: string | null): string => (role === null ? id : `${id} (${role.toLowerCase()})`);

/** Infinite scores are omitted. */
const scoreSuffix = (score: string | null): string =>
  score === null || /INFINITY$/i.test(score) ? '' : ` (${withoutSign(score)})`;
