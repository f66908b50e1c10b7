import { addTo } from '../../cib/order/lists.js';
import { posixPattern } from '../../cib/posix/pattern.js';
import { isRelocation } from '../../cib/references/relocation.js';
import {
  actionsOf,
  type ColocatedPair,
  type ConfiguredConstraint,
  type ConstraintKind,
  type ConstraintSet,
  colocatedPairs,
  type Expand,
  isSequential,
  listedConstraints,
  needsAnyOne,
  type OrderedPair,
  orderedPairs,
  orderKindOf,
  resourcesIn,
  sectionEntries,
} from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { isNegative, withoutSign } from '../../tools/pcs/constraint/show.js';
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
const KIND_SUFFIXES: Readonly<Record<string, string>> = { Optional: ' (optional)', Serialize: ' (serialized)' };

/** Constraints as sentences. */
export function constraintViews(cib: Element): ConstraintView[] {
  const named = membersByName(cib);
  const services = resourcesIn(cib).flatMap(({ id, element }) => (element.parent?.name === 'resources' ? id : []));
  return listedConstraints(cib).map((constraint) => {
    const { id, kind, dependent, primary, sets, pattern } = constraint;
    const sides = (kind === 'order' ? [primary, dependent] : [dependent, primary]).flatMap((side) => side.id || []);
    const resources = sets.length === 0 ? sides : sets.flatMap(({ members }) => members);
    const members =
      pattern === undefined ? resources.flatMap((each) => named.get(each) ?? []) : matching(pattern, services);
    const sentence = SENTENCES[kind](constraint, (each) => named.get(each) ?? [each]);
    return {
      ...sentence,
      id,
      kind,
      resources,
      temporary: isRelocation({ id }),
      ...(members.length > 0 && { members }),
    };
  });
}

function matching(pattern: string, ids: readonly string[]): string[] {
  const isInverted = pattern.startsWith('!');
  const regex = posixPattern(pattern.slice(Number(isInverted)));
  return regex ? ids.filter((id) => regex.test(id) !== isInverted) : [];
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

type Sentence = Pick<ConstraintView, 'text' | 'links' | 'note'>;

const SENTENCES: Readonly<Record<ConstraintKind, (constraint: ConfiguredConstraint, expand: Expand) => Sentence>> = {
  location({ dependent, pattern, sets, node, score, rules }) {
    const note = rules.length > 0 ? rules.map(rulePreference).join('; ') : preference(score, `${node}`);
    if (sets.length > 0) return { text: `${sets.map(setText).join(', ')}: each ${note}`, note };
    return { text: `${withRole(dependent.id || `resources matching ${pattern}`, dependent.role)} ${note}`, note };
  },
  colocation(colocation, expand) {
    const { dependent, primary, sets, score } = colocation;
    const how = isNegative(score) ? 'anti-colocated' : 'colocated';
    const text =
      sets.length > 0
        ? `${sets.map(setText).join(' with ')}: ${how}`
        : `${withRole(dependent.id, dependent.role)} is ${how} with ${withRole(primary.id, primary.role)}`;
    return { text: text + scoreSuffix(score), links: colocatedPairs(colocation, expand).map(colocationLink) };
  },
  order(order, expand) {
    const { element, dependent, primary, sets } = order;
    const links = orderedPairs(order, expand).map(orderLink);
    const kind = orderKindOf(element);
    const suffix = KIND_SUFFIXES[kind] ?? '';
    if (sets.length > 0) return { text: sets.map(orderedSetText).join(', then ') + suffix, links };
    if (kind === 'Serialize') return { text: `${dependent.id} ${SERIALIZED} ${primary.id}`, links };
    const [first, then] = actionsOf(order);
    return { text: `${first} ${primary.id}, then ${then} ${dependent.id}${suffix}`, links };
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

function colocationLink({ dependent, dependentRole, primary, primaryRole, score }: ColocatedPair): ConstraintLink {
  const roles = [dependentRole, primaryRole].map((role) =>
    role === undefined || role === 'Started' ? '' : ` ${roleText(role)}`,
  );
  const label = `runs${roles[0]} ${isNegative(score) ? 'apart from' : 'with'}${roles[1]}${scoreSuffix(score)}`;
  return { from: primary, to: dependent, label };
}

function orderLink({ first, firstAction, next, nextAction, kind, isAlternative }: OrderedPair): ConstraintLink {
  const after = `${VERBS[nextAction]} after${firstAction === nextAction ? '' : ` ${firstAction} of`}`;
  const label = kind === 'Serialize' ? SERIALIZED : after + (KIND_SUFFIXES[kind] ?? '');
  return { from: first, to: next, label: isAlternative ? `${label} (any one)` : label };
}

const setText = ({ members, role }: ConstraintSet): string => withRole(members.join(' '), role);

const orderedSetText = (set: ConstraintSet): string =>
  set.members
    .map((id) => (set.role === undefined ? id : `${set.role} ${id}`))
    .join(isSequential(set) ? ', then ' : needsAnyOne(set) ? ' or ' : ' and ');

const roleText = (role: string): string => currentRole(role).toLowerCase();
const withRole = (id: string, role: string | undefined): string =>
  role === undefined ? id : `${id} (${roleText(role)})`;

/** Infinite scores are omitted. */
const scoreSuffix = (score: string | undefined): string =>
  score === undefined || /INFINITY$/i.test(score) ? '' : ` (${withoutSign(score)})`;
