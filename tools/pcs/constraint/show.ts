import { capitalized, indented, pairText, quoted } from '../output/text.js';
import { type RuleData, ruleLines } from '../rules/data.js';
import type {
  Colocation,
  ColocationAttributes,
  Constraints,
  Location,
  LocationAttributes,
  Order,
  OrderAttributes,
  SetOfResources,
  Ticket,
  TicketAttributes,
  WithSets,
} from './data.js';

/** An option of a constraint or set. */

export type Pair = readonly [name: string, value: string];

const nonEmptyPairs = (pairs: readonly (readonly [string, string | boolean | null])[]): Pair[] =>
  pairs.flatMap(([name, value]): Pair[] => {
    if (value === null || value === '') return [];
    return [[name, typeof value === 'string' ? value : value ? '1' : '0']];
  });

export const setOptions = (set: SetOfResources): Pair[] =>
  nonEmptyPairs([
    ['sequential', set.sequential],
    ['require-all', set.require_all],
    ['ordering', set.ordering],
    ['action', set.action],
    ['role', set.role],
    ['score', set.score],
    ['kind', set.kind && capitalized(set.kind)],
  ]);

export const locationOptions = ({ resource_discovery }: LocationAttributes): Pair[] =>
  nonEmptyPairs([['resource-discovery', resource_discovery]]);

export const colocationOptions = ({ score, influence }: ColocationAttributes): Pair[] =>
  nonEmptyPairs([
    ['score', score],
    ['influence', influence],
  ]);

export const orderOptions = ({ symmetrical, require_all, score, kind }: OrderAttributes): Pair[] =>
  nonEmptyPairs([
    ['symmetrical', symmetrical],
    ['require-all', require_all],
    ['score', score],
    ['kind', kind],
  ]);

export const ticketOptions = ({ loss_policy }: TicketAttributes): Pair[] =>
  nonEmptyPairs([['loss-policy', loss_policy]]);

const inOneLine = (pairs: readonly Pair[]): string[] => (pairs.length === 0 ? [] : [pairs.map(pairText).join(' ')]);

const ruleSection = (title: string, rules: readonly RuleData[], ids: boolean): string[] =>
  rules.length === 0 ? [] : [title, ...indented(rules.flatMap((rule) => ruleLines(rule, ids)))];

export const isNegative = (score: string | null): boolean => score?.startsWith('-') === true;
export const withoutSign = (score: string): string => score.replace(/^-/, '');

const optionalWord = (text: string | null): string => (text ? `${text} ` : '');

const idOf = ({ constraint_id }: { readonly constraint_id: string }, ids: boolean): string =>
  ids ? ` (id: ${constraint_id})` : '';

const locationDetails = (attributes: LocationAttributes, ids: boolean): string[] => [
  ...inOneLine(locationOptions(attributes)),
  ...ruleSection('Rules:', attributes.rules, ids),
  ...ruleSection('Lifetime:', attributes.lifetime, ids),
];

export function locationLines({ resource_id, resource_pattern, role, attributes }: Location, ids: boolean): string[] {
  const score = attributes.score || 'INFINITY';
  const verb = isNegative(score) ? 'avoids' : 'prefers';
  const where =
    attributes.rules.length > 0 ? '' : ` ${verb} node '${attributes.node}' with score ${withoutSign(score)}`;
  const what = `${optionalWord(role)}resource${resource_id ? '' : ' pattern'} '${resource_id || resource_pattern}'`;
  return [`${what}${where}${idOf(attributes, ids)}`, ...indented(locationDetails(attributes, ids))];
}

const colocationDetails = (attributes: ColocationAttributes, ids: boolean, more: readonly Pair[] = []): string[] => [
  [...colocationOptions(attributes), ...more].map(pairText).join(' '),
  ...ruleSection('Lifetime:', attributes.lifetime, ids),
];

export function colocationLines(colocation: Colocation, ids: boolean): string[] {
  const { attributes, resource_id, with_resource_id, node_attribute } = colocation;
  const first = `${optionalWord(colocation.resource_role)}resource '${resource_id}'`;
  const second = `${optionalWord(colocation.with_resource_role)}resource '${with_resource_id}'`;
  return [
    `${first} with ${second}${idOf(attributes, ids)}`,
    ...indented(colocationDetails(attributes, ids, nonEmptyPairs([['node-attribute', node_attribute]]))),
  ];
}

export function orderLines(order: Order, ids: boolean): string[] {
  const first = `${optionalWord(order.first_action)}resource '${order.first_resource_id}'`;
  const then = `${optionalWord(order.then_action)}resource '${order.then_resource_id}'`;
  return [
    `${first} then ${then}${idOf(order.attributes, ids)}`,
    ...indented(inOneLine(orderOptions(order.attributes))),
  ];
}

export const ticketLines = ({ resource_id, role, attributes }: Ticket, ids: boolean): string[] => [
  `${optionalWord(role)}resource '${resource_id}' depends on ticket '${attributes.ticket}'${idOf(attributes, ids)}`,
  ...indented(inOneLine(ticketOptions(attributes))),
];

/** @param details lines about the constraint as a whole */
function setLines({ resource_sets, attributes }: WithSets, details: readonly string[], ids: boolean): string[] {
  const sets = resource_sets.flatMap((set) => [
    `Resource Set:${ids ? ` ${set.set_id}` : ''}`,
    ...indented([`Resources: ${quoted(set.resources_ids)}`, ...inOneLine(setOptions(set))]),
  ]);
  return [`Set Constraint:${ids ? ` ${attributes.constraint_id}` : ''}`, ...indented([...details, ...sets])];
}

/** The title and formatter of each kind of constraint. */
const SECTIONS: readonly {
  readonly title: string;
  lines(constraints: Constraints, ids: boolean): string[][];
}[] = [
  { title: 'Location Constraints:', lines: ({ location }, ids) => location.map((each) => locationLines(each, ids)) },
  {
    title: 'Location Set Constraints:',
    lines: ({ location_set }, ids) =>
      location_set.map((each) => setLines(each, locationDetails(each.attributes, ids), ids)),
  },
  {
    title: 'Colocation Constraints:',
    lines: ({ colocation }, ids) => colocation.map((each) => colocationLines(each, ids)),
  },
  {
    title: 'Colocation Set Constraints:',
    lines: ({ colocation_set }, ids) =>
      colocation_set.map((each) => setLines(each, colocationDetails(each.attributes, ids), ids)),
  },
  { title: 'Order Constraints:', lines: ({ order }, ids) => order.map((each) => orderLines(each, ids)) },
  {
    title: 'Order Set Constraints:',
    lines: ({ order_set }, ids) =>
      order_set.map((each) => setLines(each, inOneLine(orderOptions(each.attributes)), ids)),
  },
  { title: 'Ticket Constraints:', lines: ({ ticket }, ids) => ticket.map((each) => ticketLines(each, ids)) },
  {
    title: 'Ticket Set Constraints:',
    lines: ({ ticket_set }, ids) =>
      ticket_set.map(({ attributes, ...each }) => {
        const options: Pair[] = [['ticket', attributes.ticket], ...ticketOptions(attributes)];
        return setLines({ ...each, attributes }, inOneLine(options), ids);
      }),
  },
];

/** Format constraints as text. @param ids whether ids are shown */
export const constraintLines = (constraints: Constraints, ids: boolean): string[] =>
  SECTIONS.flatMap(({ title, lines }) => {
    const found = lines(constraints, ids).flat();
    return found.length === 0 ? [] : [title, ...indented(found)];
  });

/** The text of each constraint by its id, ordered by kind. */
export const linesById = (constraints: Constraints): Map<string, string[]> => {
  const ids = [
    ...[constraints.location, constraints.location_set, constraints.colocation, constraints.colocation_set],
    ...[constraints.order, constraints.order_set, constraints.ticket, constraints.ticket_set],
  ].flatMap((each) => each.map(({ attributes }) => attributes.constraint_id));
  const lines = SECTIONS.flatMap((section) => section.lines(constraints, true));
  return new Map(ids.map((id, at) => [id, lines[at] as string[]]));
};
