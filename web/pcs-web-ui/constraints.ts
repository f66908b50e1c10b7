import { sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { ruleData, skipEvaluation } from '../../tools/pcs/rules/data.js';

type Attributes = Readonly<Record<string, unknown>>;

const attributesOf = (element: Element): Record<string, string> => Object.fromEntries(element.attributes());

/** Constraints by element name. Set constraints have `sets` instead of resources. */
export function constraintsIn(cib: Element): Record<string, readonly Attributes[]> {
  const named = (name: string): Element[] => sectionEntries(cib, 'constraints', name);
  return {
    rsc_location: named('rsc_location').flatMap(locations),
    rsc_colocation: named('rsc_colocation').map(withSets),
    rsc_order: named('rsc_order').map(withSets),
    rsc_ticket: named('rsc_ticket').map(withSets),
  };
}

/** One entry for each rule. pcs-web-ui does not support location constraints with sets. */
function locations(element: Element): readonly Attributes[] {
  const rules = element.elements('rule');
  if (element.child('resource_set')) return [];
  if (rules.length === 0) return [attributesOf(element)];
  return rules.map((rule) => ({
    ...attributesOf(element),
    ...attributesOf(rule),
    rule_string: ruleData(rule, skipEvaluation).as_string,
  }));
}

function withSets(element: Element): Attributes {
  const sets = element.elements('resource_set').map((set) => ({
    ...attributesOf(set),
    resources: set.elements('resource_ref').map(({ id }) => id ?? ''),
  }));
  return sets.length === 0 ? attributesOf(element) : { ...attributesOf(element), sets };
}
