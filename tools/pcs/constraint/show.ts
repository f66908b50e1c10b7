import { capitalized, indented, pairText, quoted, titled } from '../output/text.js';
import { type RuleData, ruleLines } from '../rules/data.js';
import type {
  Colocation,
  ColocationAttributes,
  Constraints,
  Identified,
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

export const optionalWord = (text: string | null): string => (text ? `${text} ` : '');

export const idOf = ({ constraint_id }: Identified, ids: boolean): string => (ids ? ` (id: ${constraint_id})` : '');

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

/** Each kind's title, and the lines of its constraints by id. */
function sectionsOf(all: Constraints, ids: boolean) {
  const section = <T extends { readonly attributes: Identified }>(
    kind: string,
    constraints: readonly T[],
    linesOf: (constraint: T, ids: boolean) => string[],
  ) => ({
    title: `${kind} Constraints:`,
    entries: constraints.map((each) => [each.attributes.constraint_id, linesOf(each, ids)] as const),
  });
  return [
    section('Location', all.location, locationLines),
    section('Location Set', all.location_set, (each) => setLines(each, locationDetails(each.attributes, ids), ids)),
    section('Colocation', all.colocation, colocationLines),
    section('Colocation Set', all.colocation_set, (each) =>
      setLines(each, colocationDetails(each.attributes, ids), ids),
    ),
    section('Order', all.order, orderLines),
    section('Order Set', all.order_set, (each) => setLines(each, inOneLine(orderOptions(each.attributes)), ids)),
    section('Ticket', all.ticket, ticketLines),
    section('Ticket Set', all.ticket_set, (each) =>
      setLines(each, inOneLine([['ticket', each.attributes.ticket], ...ticketOptions(each.attributes)]), ids),
    ),
  ];
}

/**
 * Format constraints as text.
 * @param ids whether ids are shown
 */
export const constraintLines = (constraints: Constraints, ids: boolean): string[] =>
  sectionsOf(constraints, ids).flatMap(({ title, entries }) => {
    const lines = entries.flatMap(([, own]) => own);
    return titled(title, lines);
  });

/** The text of each constraint by its id, ordered by kind. */
export const linesById = (constraints: Constraints): Map<string, string[]> =>
  new Map(sectionsOf(constraints, true).flatMap(({ entries }) => entries));
