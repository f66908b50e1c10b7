import { groupBy } from '../../../cib/order/lists.js';
import type { ConfiguredConstraint, ConstraintKind, ConstraintSide } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { boolean, role, text } from '../output/fields.js';
import type { Reports } from '../output/reports.js';
import { capitalized, indented, pairText, quoted, titled } from '../output/text.js';
import { type RuleEvaluator, ruleData, ruleLines } from '../rules/data.js';
import { currentRole } from '../validation/schema.js';

/** An option of a constraint or set. */
export type Pair = readonly [name: string, value: string];

export interface Style {
  /** Whether ids are shown. */
  readonly ids: boolean;
  readonly evaluate: RuleEvaluator;
}

/** The options of each element, in the order of both text and JSON. */
export const OPTIONS: Readonly<Record<string, readonly string[]>> = {
  resource_set: ['sequential', 'require-all', 'ordering', 'action', 'role', 'score', 'kind'],
  rsc_location: ['resource-discovery'],
  rsc_colocation: ['score', 'influence'],
  rsc_order: ['symmetrical', 'require-all', 'score', 'kind'],
  rsc_ticket: ['loss-policy'],
};

export function optionValue(element: Element, name: string): string | boolean | null {
  if (['sequential', 'require-all', 'symmetrical'].includes(name)) return boolean(element, name);
  return name === 'role' ? role(element, name) : text(element, name);
}

/** The options of a constraint or set that are not empty. */
export const optionPairs = (element: Element, names = OPTIONS[element.name] ?? []): Pair[] =>
  names.flatMap((name): Pair[] => {
    const value = optionValue(element, name) ?? '';
    if (typeof value === 'boolean') return [[name, value ? '1' : '0']];
    return value === ''
      ? []
      : [[name, name === 'kind' && element.name === 'resource_set' ? capitalized(value) : value]];
  });

const inOneLine = (pairs: readonly Pair[]): string[] => (pairs.length === 0 ? [] : [pairs.map(pairText).join(' ')]);

function ruleSection(title: string, rules: readonly Element[], { ids, evaluate }: Style): string[] {
  const lines = rules.flatMap((rule) => ruleLines(ruleData(rule, evaluate), ids));
  return titled(title, lines);
}

export const lifetimeOf = (constraint: Element): Element[] => constraint.child('lifetime')?.elements('rule') ?? [];

export const isNegative = (score: string | undefined): boolean => score?.startsWith('-') === true;
export const withoutSign = (score: string): string => score.replace(/^-/, '');

/** A role or action, if any, as the word before a resource. */
export const optionalWord = (role: string | undefined): string => (role ? `${currentRole(role)} ` : '');

const idOf = ({ id }: ConfiguredConstraint, { ids }: Style): string => (ids ? ` (id: ${id})` : '');

const sideText = ({ id, role }: ConstraintSide): string => `${optionalWord(role)}resource '${id}'`;

/** The first line of a constraint without sets. */
const HEADINGS: Readonly<Record<ConstraintKind, (constraint: ConfiguredConstraint) => string>> = {
  location({ dependent, pattern, node, rules, score }) {
    const what = dependent.id ? sideText(dependent) : `${optionalWord(dependent.role)}resource pattern '${pattern}'`;
    const verb = isNegative(score) ? 'avoids' : 'prefers';
    return rules.length > 0 ? what : `${what} ${verb} node '${node}' with score ${withoutSign(score || 'INFINITY')}`;
  },
  colocation: ({ dependent, primary }) => `${sideText(dependent)} with ${sideText(primary)}`,
  order: ({ dependent, primary }) => `${sideText(primary)} then ${sideText(dependent)}`,
  ticket: ({ dependent, element }) => `${sideText(dependent)} depends on ticket '${element.get('ticket') ?? ''}'`,
};

/** The lines about a constraint as a whole. */
function detailsOf({ element, kind, sets, rules }: ConfiguredConstraint, style: Style): string[] {
  const options = optionPairs(element);
  if (kind === 'ticket' && sets.length > 0) options.unshift(['ticket', element.get('ticket') ?? '']);
  if (kind === 'ticket' || kind === 'order') return inOneLine(options);
  const lifetime = ruleSection('Lifetime:', lifetimeOf(element), style);
  if (kind === 'location') return [...inOneLine(options), ...ruleSection('Rules:', rules, style), ...lifetime];
  if (sets.length === 0) options.push(...optionPairs(element, ['node-attribute']));
  return [options.map(pairText).join(' '), ...lifetime];
}

export function linesOf(constraint: ConfiguredConstraint, style: Style): string[] {
  const details = indented(detailsOf(constraint, style));
  if (constraint.sets.length === 0)
    return [HEADINGS[constraint.kind](constraint) + idOf(constraint, style), ...details];
  const sets = constraint.sets.flatMap(({ element, id, members }) => [
    `Resource Set:${style.ids ? ` ${id}` : ''}`,
    ...indented([`Resources: ${quoted(members)}`, ...inOneLine(optionPairs(element))]),
  ]);
  return [`Set Constraint:${style.ids ? ` ${constraint.id}` : ''}`, ...details, ...indented(sets)];
}

/** Format constraints as text, under the title of each kind. */
export function constraintLines(constraints: readonly ConfiguredConstraint[], style: Style): string[] {
  const sections = groupBy(constraints, ({ kind, sets }) => `${capitalized(kind)}${sets.length > 0 ? ' Set' : ''}`);
  return [...sections].flatMap(([title, members]) => [
    `${title} Constraints:`,
    ...indented(members.flatMap((each) => linesOf(each, style))),
  ]);
}

const hasRules = ({ rules }: ConfiguredConstraint): boolean => rules.length > 0;

/** List positive and negative scores under separate titles. */
function linesBySign(
  locations: readonly ConfiguredConstraint[],
  titles: readonly [string, string],
  style: Style,
  subject: (location: ConfiguredConstraint) => string,
): string[] {
  const line = (each: ConfiguredConstraint): string =>
    `${subject(each)} with score ${withoutSign(each.score || '0')}${idOf(each, style)}`;
  const preferred = locations.filter(({ score }) => !isNegative(score));
  const avoided = locations.filter(({ score }) => isNegative(score));
  return [...titled(titles[0], preferred.map(line)), ...titled(titles[1], avoided.map(line))];
}

export function groupedByResource(locations: readonly ConfiguredConstraint[], style: Style): string[] {
  const resources = groupBy(locations, ({ pattern, dependent }) => (pattern ? undefined : `Resource: ${dependent.id}`));
  const patterns = groupBy(locations, ({ pattern }) => (pattern ? `Resource pattern: ${pattern}` : undefined));
  return [...resources, ...patterns].flatMap(([title, members]) => {
    const plain = members.filter((location) => !hasRules(location));
    const byNode = linesBySign(plain, ['Prefers:', 'Avoids:'], style, ({ node }) => `node '${node}'`);
    const byRule = members.flatMap(({ id, rules }) =>
      titled(`Constraint:${style.ids ? ` ${id}` : ''}`, ruleSection('Rules:', rules, style)),
    );
    return [title, ...indented([...byNode, ...byRule])];
  });
}

export function groupedByNode(locations: readonly ConfiguredConstraint[], style: Style, reports: Reports): string[] {
  if (locations.some(hasRules)) reports.warning('Constraints with rules are not displayed.');
  const subject = ({ dependent, pattern }: ConfiguredConstraint): string =>
    pattern ? `resource pattern '${pattern}'` : `resource '${dependent.id}'`;
  const named = locations.filter((location) => !hasRules(location) && location.node);
  return [...groupBy(named, ({ node }) => node)].flatMap(([node, members]) =>
    titled(`Node: ${node}`, linesBySign(members, ['Preferred by:', 'Avoided by:'], style, subject)),
  );
}
