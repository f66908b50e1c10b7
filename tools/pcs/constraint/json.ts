/** Constraints as in the JSON output. Unset attributes are null. */

import {
  CONSTRAINT_KINDS,
  type ConfiguredConstraint,
  type ConstraintKind,
  type ConstraintSet,
} from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { boolean, number, role, text } from '../output/fields.js';
import { type RuleEvaluator, ruleData } from '../rules/data.js';

const setJson = ({ element, id, members }: ConstraintSet): object => ({
  set_id: id,
  sequential: boolean(element, 'sequential'),
  require_all: boolean(element, 'require-all'),
  ordering: text(element, 'ordering'),
  action: text(element, 'action'),
  role: role(element, 'role'),
  score: text(element, 'score'),
  kind: text(element, 'kind'),
  resources_ids: members,
});

const rulesIn = (parent: Element | undefined, evaluate: RuleEvaluator): object[] =>
  parent?.elements('rule').map((rule) => ruleData(rule, evaluate)) ?? [];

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

const ATTRIBUTES: Readonly<Record<ConstraintKind, (element: Element, evaluate: RuleEvaluator) => object>> = {
  location: (element, evaluate) => ({
    score: text(element, 'score'),
    node: text(element, 'node'),
    rules: rulesIn(element, evaluate),
    lifetime: rulesIn(element.child('lifetime'), evaluate),
    resource_discovery: text(element, 'resource-discovery'),
  }),
  colocation: (element, evaluate) => ({
    score: text(element, 'score'),
    influence: text(element, 'influence'),
    lifetime: rulesIn(element.child('lifetime'), evaluate),
  }),
  order: (element) => ({
    symmetrical: boolean(element, 'symmetrical'),
    require_all: boolean(element, 'require-all'),
    score: text(element, 'score'),
    kind: text(element, 'kind'),
  }),
  ticket: (element) => ({ ticket: element.get('ticket') ?? '', loss_policy: text(element, 'loss-policy') }),
};

export function constraintsJson(constraints: readonly ConfiguredConstraint[], evaluate: RuleEvaluator): object {
  const lists = new Map<string, object[]>();
  for (const kind of CONSTRAINT_KINDS) lists.set(kind, []).set(`${kind}_set`, []);
  for (const constraint of constraints) {
    const { element, id, kind, sets } = constraint;
    const attributes = { constraint_id: id, ...ATTRIBUTES[kind](element, evaluate) };
    if (sets.length === 0) lists.get(kind)?.push({ ...SIDES[kind](constraint), attributes });
    else lists.get(`${kind}_set`)?.push({ resource_sets: sets.map(setJson), attributes });
  }
  return Object.fromEntries(lists);
}
