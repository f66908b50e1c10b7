/** Values that never apply, because a set without a rule takes precedence. */
import { dcVersionOf } from '../../../cib/document/release.js';
import { canonicalValue } from '../../../cib/merge/equivalence.js';
import { type Definition, sectionIn, settingsOf } from '../../../cib/view/view.js';
import { type Element, rootOf } from '../../../cib/xml/element.js';
import type { ConfiguredObject } from '../objects/configured.js';
import type { Edits } from '../workspace/merge.js';
import { asWarning, type CheckFinding, finding, findingOn } from './finding.js';
import { isNewPair } from './parts.js';
import type { ObjectScope } from './scope.js';

type Override = readonly [loser: Definition, winner: Definition];

/** Pacemaker 2 ranks sets of equal score differently. */
export const hasKnownPrecedence = (cib: Element): boolean => !dcVersionOf(cib)?.startsWith('2.');

function overridesIn(owner: Element | undefined, kind: string): Override[] {
  if (!owner || owner.elements(kind).length < 2 || !hasKnownPrecedence(rootOf(owner))) return [];
  const settings = settingsOf(owner, kind);
  return settings.names().flatMap((name) => {
    const all = settings.definitions(name);
    const winner = all.find(({ rule }) => !rule);
    if (!winner) return [];
    const differs = ({ set, pair }: Definition): boolean =>
      set.parent === owner &&
      set !== winner.set &&
      canonicalValue(pair, 'value') !== canonicalValue(winner.pair, 'value');
    return all
      .slice(all.indexOf(winner))
      .filter(differs)
      .map((loser): Override => [loser, winner]);
  });
}

const overriddenOptions = (cib: Element): Override[] => [
  ...overridesIn(sectionIn(cib, 'crm_config'), 'cluster_property_set'),
  ...overridesIn(sectionIn(cib, 'rsc_defaults'), 'meta_attributes'),
  ...overridesIn(sectionIn(cib, 'op_defaults'), 'meta_attributes'),
];

/** An error if the change adds the pair that has no effect. Overriding an existing one can be meant, as by `resource stop`. */
export function overridden(object: string, problem: string, loser: Element, base: Element): CheckFinding {
  const found = findingOn(object, 'attribute-overridden', problem);
  return isNewPair(loser, base) ? found : asWarning(found);
}

function ruleFindings(
  object: string,
  [{ name, rule, pair, set: own }, { set }]: Override,
  base: Element,
): CheckFinding[] {
  if (!rule) return [];
  const remedy =
    set.id === 'cib-bootstrap-options'
      ? 'move that value to a set with a lower score'
      : 'give the set with the rule a higher score';
  const problem = `its rule never sets ${name}, because ${set.id} takes precedence and has no rule: ${remedy}`;
  const isTie = set.id !== 'cib-bootstrap-options' && (own.get('score') ?? '0') === (set.get('score') ?? '0');
  const found = { ...overridden(object, problem, pair, base), object, word: name, after: ['rule'] };
  return [isTie ? { ...found, dependsOnRelease: true } : found];
}

/** Of properties and defaults, where a change of one set can override another. */
export const overriddenRules = ({ base, cib }: Edits): CheckFinding[] =>
  overriddenOptions(cib).flatMap((override) =>
    override[0].rule ? ruleFindings(override[0].set.id ?? '', override, base) : addedInVain(override, base),
  );

/** Two values that come together get only the advice of `repeatedOptions`. */
function addedInVain([{ name, pair, set }, winner]: Override, base: Element): CheckFinding[] {
  if (!isNewPair(pair, base) || isNewPair(winner.pair, base)) return [];
  const object = set.id ?? '';
  const problem = `${name} has no effect, because ${winner.set.id} takes precedence and gives it another value: set it there`;
  return [{ ...findingOn(object, 'attribute-overridden', problem), object, word: name }];
}

export const checkOverriddenRules = ({ id, element }: ConfiguredObject, { workspace }: ObjectScope): CheckFinding[] =>
  ['instance_attributes', 'meta_attributes', 'utilization']
    .flatMap((kind) => overridesIn(element, kind))
    .flatMap((override) => ruleFindings(id, override, workspace.base));

/** A score shows that the precedence is intended. */
export const repeatedOptions = (cib: Element): CheckFinding[] =>
  overriddenOptions(cib).flatMap(([{ name, rule, set }, winner]) => {
    if (rule || set.has('score') || winner.set.has('score')) return [];
    const text = `${name} in ${set.id} has no effect, because ${winner.set.id} gives it another value: remove one of them`;
    return { ...finding('option-repeated', text), object: set.id, word: name };
  });
