import { CONSTRAINT_KINDS, type ConfiguredConstraint, constraintsIn } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { ruleText } from '../../tools/pcs/rules/text.js';

type Attributes = Readonly<Record<string, unknown>>;

const attributesOf = (element: Element): Record<string, string> => Object.fromEntries(element.attributes());

/** Constraints by element name. Set constraints have `sets` instead of resources. */
export const constraintsByName = (cib: Element): Record<string, readonly Attributes[]> =>
  Object.fromEntries(
    CONSTRAINT_KINDS.map((kind) => [
      `rsc_${kind}`,
      constraintsIn(cib, kind).flatMap(kind === 'location' ? locations : withSets),
    ]),
  );

/** One entry for each rule. pcs-web-ui does not support location constraints with sets. */
function locations({ element, rules, sets }: ConfiguredConstraint): readonly Attributes[] {
  if (sets.length > 0) return [];
  if (rules.length === 0) return [attributesOf(element)];
  return rules.map((rule) => ({ ...attributesOf(element), ...attributesOf(rule), rule_string: ruleText(rule) }));
}

function withSets(constraint: ConfiguredConstraint): readonly Attributes[] {
  const sets = constraint.sets.map(({ element, members }) => ({ ...attributesOf(element), resources: members }));
  return [{ ...attributesOf(constraint.element), ...(sets.length > 0 && { sets }) }];
}
