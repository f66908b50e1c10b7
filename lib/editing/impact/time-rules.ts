/** Finds the times within a day at which the time rules that are tied to a change begin or cease to hold. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { relatedIds } from '../../../cib/cluster/parts.js';
import { addTo } from '../../../cib/order/lists.js';
import { evaluateDate } from '../../../cib/rules/date.js';
import { passes } from '../../../cib/rules/status.js';
import { epochSeconds } from '../../../cib/time/arithmetic.js';
import { localFromEpoch } from '../../../cib/time/local.js';
import { type Element, equal } from '../../../cib/xml/element.js';

export const HORIZON_SECONDS = 86_400;
/** In every time zone, an hour begins at a quarter of an hour in UTC. */
const QUARTER_SECONDS = 900;

function dateExpressions(cib: Element): Element[] {
  const isDate = ({ name }: Element): boolean => name === 'date_expression';
  const sections = cib.child('configuration')?.elements() ?? [];
  return sections.flatMap((section) => (section.some(isDate) ? [...section.walk()].filter(isDate) : []));
}

/** The seconds since 1970 within the next day at which an expression begins or ceases to hold. */
function changesOf(expression: Element, { run, clock }: Cluster): number[] {
  const start = Math.floor(run.now / 1000);
  const spec = expression.child('date_spec');
  const step = spec?.has('minutes') ? 60 : QUARTER_SECONDS;
  const times: number[] = [];
  let held: boolean | undefined;
  for (let time = start; time <= start + HORIZON_SECONDS; ) {
    const { status, nextChange } = evaluateDate(expression, { now: localFromEpoch(time), clock });
    if (held === !passes(status)) times.push(time);
    held = passes(status);
    if (nextChange) time = Math.max(time + 1, epochSeconds(nextChange));
    else time = spec ? time - (time % step) + step : Number.POSITIVE_INFINITY;
  }
  return times;
}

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
    for (const time of changesOf(expression, after)) addTo(rules, time, outermostRule(expression).id ?? '');
  return rules;
}
