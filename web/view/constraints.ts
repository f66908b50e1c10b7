import { addTo } from '../../cib/order/lists.js';
import { isRelocation } from '../../cib/references/relocation.js';
import {
  actionsOf,
  type ConfiguredConstraint,
  type ConstraintKind,
  type ConstraintSet,
  listedConstraints,
  resourcesIn,
  sectionEntries,
} from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { isNegative, withoutSign } from '../../tools/pcs/constraint/show.js';
import { boolean } from '../../tools/pcs/output/fields.js';
import { ruleText } from '../../tools/pcs/rules/text.js';
import { currentRole } from '../../tools/pcs/validation/schema.js';
import type { ConstraintLink, ConstraintView } from './view.js';

const VERBS: Readonly<Record<string, string>> = {
  start: 'starts',
  stop: 'stops',
  promote: 'is promoted',
  demote: 'is demoted',
};
const SERIALIZED = 'is serialized with';

/** Constraints as sentences. */
export function constraintViews(cib: Element): ConstraintView[] {
  const members = membersByName(cib);
  return listedConstraints(cib)
    .map(asWritten)
    .map((constraint) => {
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

function asWritten(constraint: ConfiguredConstraint): ConstraintView {
  const { id, kind, dependent, primary, sets } = constraint;
  const { text, ...graph } = SENTENCES[kind](constraint);
  const sides = (kind === 'order' ? [primary, dependent] : [dependent, primary]).flatMap((side) => side.id || []);
  const resources = sets.length === 0 ? sides : sets.flatMap(({ members }) => members);
  return { ...graph, id, kind, text, resources, temporary: isRelocation({ id }) };
}

type Sentence = Pick<ConstraintView, 'text' | 'links' | 'note'>;

const SENTENCES: Readonly<Record<ConstraintKind, (constraint: ConfiguredConstraint) => Sentence>> = {
  location({ dependent, pattern, sets, node, score, rules }) {
    const note = rules.length > 0 ? rules.map(rulePreference).join('; ') : preference(score, `${node}`);
    if (sets.length > 0) return { text: `${sets.map(setText).join(', ')}: each ${note}`, note };
    return { text: `${withRole(dependent.id || `resources matching ${pattern}`, dependent.role)} ${note}`, note };
  },
  colocation({ dependent, primary, sets, score }) {
    const how = isNegative(score) ? 'anti-colocated' : 'colocated';
    if (sets.length > 0) {
      // A set depends on the one after it.
      const links = setLinks(sets.toReversed(), colocationLabel(score));
      return { text: `${sets.map(setText).join(' with ')}: ${how}${scoreSuffix(score)}`, links };
    }
    const text = `${withRole(dependent.id, dependent.role)} is ${how} with ${withRole(primary.id, primary.role)}`;
    const links = [{ from: primary.id, to: dependent.id, label: colocationLabel(score, primary.role) }];
    return { text: text + scoreSuffix(score), links };
  },
  order(order) {
    const { element, dependent, primary, sets, score } = order;
    const isSerial = element.get('kind') === 'Serialize';
    if (sets.length > 0)
      return { text: sets.map(setText).join(', then '), links: setLinks(sets, isSerial ? SERIALIZED : 'starts after') };
    const links = (label: string): ConstraintLink[] => [{ from: primary.id, to: dependent.id, label }];
    if (isSerial) return { text: `${dependent.id} ${SERIALIZED} ${primary.id}`, links: links(SERIALIZED) };
    const [first, then] = actionsOf(order);
    const optional = element.get('kind') === 'Optional' || score === '0' ? ' (optional)' : '';
    return {
      text: `${first} ${primary.id}, then ${then} ${dependent.id}${optional}`,
      links: links(`${VERBS[then]} after${first === 'start' ? '' : ` ${first} of`}${optional}`),
    };
  },
  ticket({ element, dependent, sets }) {
    const ticket = `ticket ${element.get('ticket') ?? ''}`;
    const who =
      sets.length > 0 ? `${sets.map(setText).join(', ')} need` : `${withRole(dependent.id, dependent.role)} needs`;
    return { text: `${who} ${ticket}`, note: `needs ${ticket}` };
  },
};

const preference = (score: string | undefined, nodes: string): string =>
  `${isNegative(score) ? 'avoids' : 'prefers'} ${nodes}${scoreSuffix(score)}`;

function rulePreference(rule: Element): string {
  const attribute = rule.get('score-attribute');
  if (attribute !== undefined) return `scores nodes by ${attribute} where ${ruleText(rule)}`;
  return preference(rule.get('score'), `nodes where ${ruleText(rule)}`);
}

const colocationLabel = (score: string | undefined, role?: string): string =>
  `runs ${isNegative(score) ? 'apart from' : 'with'}${role === undefined ? '' : ` ${roleText(role)}`}${scoreSuffix(score)}`;

const isParallel = (set: Element): boolean => boolean(set, 'sequential') === false;

/** Each member of a sequential set depends on the one before it, and each set on the one before it. */
function setLinks(sets: readonly ConstraintSet[], label: string): ConstraintLink[] {
  const stages = sets.flatMap(({ element, members }) => (isParallel(element) ? [members] : members.map((id) => [id])));
  return stages.flatMap((ids, index) =>
    (stages[index - 1] ?? []).flatMap((from) => ids.map((to) => ({ from, to, label }))),
  );
}

function setText({ element, members }: ConstraintSet): string {
  const separator = element.parent?.name !== 'rsc_order' ? ' ' : isParallel(element) ? ' and ' : ', then ';
  return withRole(members.join(separator), element.get('role'));
}

const roleText = (role: string): string => currentRole(role).toLowerCase();
const withRole = (id: string, role: string | undefined): string =>
  role === undefined ? id : `${id} (${roleText(role)})`;

/** Infinite scores are omitted. */
const scoreSuffix = (score: string | undefined): string =>
  score === undefined || /INFINITY$/i.test(score) ? '' : ` (${withoutSign(score)})`;
