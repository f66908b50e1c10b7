/** Finds the times within a day at which the time rules that are tied to a change begin or cease to hold. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { relatedIds } from '../../../cib/cluster/parts.js';
import { addTo } from '../../../cib/order/lists.js';
import { changesOf, dateExpressions } from '../../../cib/rules/changes.js';
import { type Element, equal } from '../../../cib/xml/element.js';

const outermostRule = (element: Element): Element =>
  element.parent?.name === 'rule' ? outermostRule(element.parent) : element;

/**
 * @param base the CIB before the change
 * @returns the ids of the rules, by the seconds since 1970. The times of changed expressions come first.
 */
export function ruleTimes(base: Element, after: Cluster): Map<number, string[]> {
  const current = dateExpressions(after.cib);
  if (current.length === 0) return new Map();
  const related = after.options.placementStrategy === 'default' ? relatedIds(base, after.cib) : undefined;
  const isRelated = ({ id = '' }: Element): boolean => related?.has(id) ?? true;
  const former = new Map(
    dateExpressions(base)
      .filter(isRelated)
      .map((each) => [each.id, each]),
  );
  const isOld = (each: Element): boolean => former.has(each.id) && equal(each, former.get(each.id) as Element);
  const rules = new Map<number, string[]>();
  for (const expression of current.filter(isRelated).sort((a, b) => Number(isOld(a)) - Number(isOld(b))))
    for (const time of changesOf(expression, Math.floor(after.run.now / 1000), after.clock))
      addTo(rules, time, outermostRule(expression).id ?? '');
  return rules;
}
