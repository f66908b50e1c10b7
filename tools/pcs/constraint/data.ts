import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { boolean, number, role, text } from '../output/fields.js';
import { type RuleData, type RuleEvaluator, ruleData } from '../rules/data.js';

/** Constraints as in the JSON output. Unset attributes are null. */

type Text = string | null;

export interface SetOfResources {
  readonly set_id: string;
  readonly sequential: boolean | null;
  readonly require_all: boolean | null;
  readonly ordering: Text;
  readonly action: Text;
  readonly role: Text;
  readonly score: Text;
  readonly kind: Text;
  readonly resources_ids: readonly string[];
}

export interface Identified {
  readonly constraint_id: string;
}

export interface LocationAttributes extends Identified {
  readonly score: Text;
  readonly node: Text;
  readonly rules: readonly RuleData[];
  readonly lifetime: readonly RuleData[];
  readonly resource_discovery: Text;
}

export interface Location {
  readonly resource_id: Text;
  readonly resource_pattern: Text;
  readonly role: Text;
  readonly attributes: LocationAttributes;
}

export interface ColocationAttributes extends Identified {
  readonly score: Text;
  readonly influence: Text;
  readonly lifetime: readonly RuleData[];
}

export interface Colocation {
  readonly resource_id: string;
  readonly with_resource_id: string;
  readonly node_attribute: Text;
  readonly resource_role: Text;
  readonly with_resource_role: Text;
  readonly resource_instance: number | null;
  readonly with_resource_instance: number | null;
  readonly attributes: ColocationAttributes;
}

export interface OrderAttributes extends Identified {
  readonly symmetrical: boolean | null;
  readonly require_all: boolean | null;
  readonly score: Text;
  readonly kind: Text;
}

export interface Order {
  readonly first_resource_id: string;
  readonly then_resource_id: string;
  readonly first_action: Text;
  readonly then_action: Text;
  readonly first_resource_instance: number | null;
  readonly then_resource_instance: number | null;
  readonly attributes: OrderAttributes;
}

export interface TicketAttributes extends Identified {
  readonly ticket: string;
  readonly loss_policy: Text;
}

export interface Ticket {
  readonly resource_id: string;
  readonly role: Text;
  readonly attributes: TicketAttributes;
}

/** A constraint on sets of resources. */
export interface WithSets<Attributes extends Identified = Identified> {
  readonly resource_sets: readonly SetOfResources[];
  readonly attributes: Attributes;
}

export interface Constraints {
  readonly location: readonly Location[];
  readonly location_set: readonly WithSets<LocationAttributes>[];
  readonly colocation: readonly Colocation[];
  readonly colocation_set: readonly WithSets<ColocationAttributes>[];
  readonly order: readonly Order[];
  readonly order_set: readonly WithSets<OrderAttributes>[];
  readonly ticket: readonly Ticket[];
  readonly ticket_set: readonly WithSets<TicketAttributes>[];
}

export const NONE: Constraints = {
  location: [],
  location_set: [],
  colocation: [],
  colocation_set: [],
  order: [],
  order_set: [],
  ticket: [],
  ticket_set: [],
};

const setsIn = (constraint: Element): SetOfResources[] =>
  constraint.elements('resource_set').map((set) => ({
    set_id: set.id ?? '',
    sequential: boolean(set, 'sequential'),
    require_all: boolean(set, 'require-all'),
    ordering: text(set, 'ordering'),
    action: text(set, 'action'),
    role: role(set, 'role'),
    score: text(set, 'score'),
    kind: text(set, 'kind'),
    resources_ids: set.elements('resource_ref').map(({ id }) => id ?? ''),
  }));

const rulesIn = (parent: Element | undefined, evaluate: RuleEvaluator): RuleData[] =>
  parent?.elements('rule').map((rule) => ruleData(rule, evaluate)) ?? [];

const locationAttributes = (element: Element, evaluate: RuleEvaluator): LocationAttributes => ({
  constraint_id: element.id ?? '',
  score: text(element, 'score'),
  node: text(element, 'node'),
  rules: rulesIn(element, evaluate),
  lifetime: rulesIn(element.child('lifetime'), evaluate),
  resource_discovery: text(element, 'resource-discovery'),
});

const location = (element: Element, evaluate: RuleEvaluator): Location => ({
  resource_id: text(element, 'rsc'),
  resource_pattern: text(element, 'rsc-pattern'),
  role: role(element, 'role'),
  attributes: locationAttributes(element, evaluate),
});

const colocationAttributes = (element: Element, evaluate: RuleEvaluator): ColocationAttributes => ({
  constraint_id: element.id ?? '',
  score: text(element, 'score'),
  influence: text(element, 'influence'),
  lifetime: rulesIn(element.child('lifetime'), evaluate),
});

const colocation = (element: Element, evaluate: RuleEvaluator): Colocation => ({
  resource_id: element.get('rsc') ?? '',
  with_resource_id: element.get('with-rsc') ?? '',
  node_attribute: text(element, 'node-attribute'),
  resource_role: role(element, 'rsc-role'),
  with_resource_role: role(element, 'with-rsc-role'),
  resource_instance: number(element, 'rsc-instance'),
  with_resource_instance: number(element, 'with-rsc-instance'),
  attributes: colocationAttributes(element, evaluate),
});

const orderAttributes = (element: Element): OrderAttributes => ({
  constraint_id: element.id ?? '',
  symmetrical: boolean(element, 'symmetrical'),
  require_all: boolean(element, 'require-all'),
  score: text(element, 'score'),
  kind: text(element, 'kind'),
});

const order = (element: Element): Order => ({
  first_resource_id: element.get('first') ?? '',
  then_resource_id: element.get('then') ?? '',
  first_action: text(element, 'first-action'),
  then_action: text(element, 'then-action'),
  first_resource_instance: number(element, 'first-instance'),
  then_resource_instance: number(element, 'then-instance'),
  attributes: orderAttributes(element),
});

const ticketAttributes = (element: Element): TicketAttributes => ({
  constraint_id: element.id ?? '',
  ticket: element.get('ticket') ?? '',
  loss_policy: text(element, 'loss-policy'),
});

const ticket = (element: Element): Ticket => ({
  resource_id: element.get('rsc') ?? '',
  role: role(element, 'rsc-role'),
  attributes: ticketAttributes(element),
});

/** All constraints of a CIB. */
export function constraintsIn(cib: Element, evaluate: RuleEvaluator): Constraints {
  type Reader<T> = (element: Element, evaluate: RuleEvaluator) => T;
  const plain = <T>(name: string, read: Reader<T>): T[] =>
    sectionEntries(cib, 'constraints', name).flatMap((each) =>
      each.child('resource_set') ? [] : [read(each, evaluate)],
    );
  const withSets = <T extends Identified>(name: string, read: Reader<T>): WithSets<T>[] =>
    sectionEntries(cib, 'constraints', name)
      .filter((each) => each.child('resource_set'))
      .map((each) => ({ resource_sets: setsIn(each), attributes: read(each, evaluate) }));
  return {
    location: plain('rsc_location', location),
    location_set: withSets('rsc_location', locationAttributes),
    colocation: plain('rsc_colocation', colocation),
    colocation_set: withSets('rsc_colocation', colocationAttributes),
    order: plain('rsc_order', order),
    order_set: withSets('rsc_order', orderAttributes),
    ticket: plain('rsc_ticket', ticket),
    ticket_set: withSets('rsc_ticket', ticketAttributes),
  };
}
