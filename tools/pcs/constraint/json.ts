/** Constraints as in the JSON output. Unset attributes are null. */

import { CONSTRAINT_KINDS, type ConfiguredConstraint, type ConstraintKind } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { number, role, text } from '../output/fields.js';
import { type RuleEvaluator, ruleData } from '../rules/data.js';
import { lifetimeOf, OPTIONS, optionValue } from './show.js';

const optionsOf = (element: Element): object =>
  Object.fromEntries(OPTIONS[element.name]?.map((name) => [name.replace('-', '_'), optionValue(element, name)]) ?? []);

/** The fields that a constraint has only without sets. */
const SIDES: Readonly<Record<ConstraintKind, (constraint: ConfiguredConstraint) => object>> = {
  location: ({ element }) => ({
    resource_id: text(element, 'rsc'),
    resource_pattern: text(element, 'rsc-pattern'),
    role: role(element, 'role'),
  }),
  colocation: ({ element, dependent, primary }) => ({
    resource_id: dependent.id,
    with_resource_id: primary.id,
    node_attribute: text(element, 'node-attribute'),
    resource_role: role(element, 'rsc-role'),
    with_resource_role: role(element, 'with-rsc-role'),
    resource_instance: number(element, 'rsc-instance'),
    with_resource_instance: number(element, 'with-rsc-instance'),
  }),
  order: ({ element, dependent, primary }) => ({
    first_resource_id: primary.id,
    then_resource_id: dependent.id,
    first_action: text(element, 'first-action'),
    then_action: text(element, 'then-action'),
    first_resource_instance: number(element, 'first-instance'),
    then_resource_instance: number(element, 'then-instance'),
  }),
  ticket: ({ element, dependent }) => ({ resource_id: dependent.id, role: role(element, 'rsc-role') }),
};

function attributesOf({ element, kind, score, node, rules }: ConfiguredConstraint, evaluate: RuleEvaluator): object {
  const options = optionsOf(element);
  if (kind === 'order') return options;
  if (kind === 'ticket') return { ticket: element.get('ticket') ?? '', ...options };
  const dataOf = (rule: Element): object => ruleData(rule, evaluate);
  const lifetime = lifetimeOf(element).map(dataOf);
  if (kind === 'colocation') return { ...options, lifetime };
  return { score: score ?? null, node: node ?? null, rules: rules.map(dataOf), lifetime, ...options };
}

export function constraintsJson(constraints: readonly ConfiguredConstraint[], evaluate: RuleEvaluator): object {
  const lists = new Map<string, object[]>();
  for (const kind of CONSTRAINT_KINDS) lists.set(kind, []).set(`${kind}_set`, []);
  for (const constraint of constraints) {
    const { id, kind } = constraint;
    const sets = constraint.sets.map((set) => ({
      set_id: set.id,
      ...optionsOf(set.element),
      resources_ids: set.members,
    }));
    const attributes = { constraint_id: id, ...attributesOf(constraint, evaluate) };
    if (sets.length === 0) lists.get(kind)?.push({ ...SIDES[kind](constraint), attributes });
    else lists.get(`${kind}_set`)?.push({ resource_sets: sets, attributes });
  }
  return Object.fromEntries(lists);
}
