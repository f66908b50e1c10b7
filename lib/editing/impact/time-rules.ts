/** Finds the interruptions that time rules will cause within a day, and would not cause without the change. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { addTo } from '../../../cib/order/lists.js';
import { evaluateDate } from '../../../cib/rules/date.js';
import { passes } from '../../../cib/rules/verdict.js';
import { epochSeconds } from '../../../cib/time/arithmetic.js';
import { localFromEpoch } from '../../../cib/time/local.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import { USUAL_AGENTS } from '../../prediction/engine/agent-model.js';
import { relatedIds } from '../../prediction/engine/related.js';
import { type Course, courseOf, effectsOfCourse, rescheduled } from './course.js';
import type { Effect, TimedImpact } from './impact.js';
import { effectsOf, isInterruption, without } from './summary.js';

const HORIZON_SECONDS = 86_400;
/** In every time zone, an hour begins at a quarter of an hour in UTC. */
const QUARTER_SECONDS = 900;
/** The limit on examined times multiplied by resources. */
const TIME_BUDGET = 2000;
const MIN_TIMES = 2;
const MAX_TIMES = 48;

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
    const { verdict, nextChange } = evaluateDate(expression, { now: localFromEpoch(time), clock });
    if (held === !passes(verdict)) times.push(time);
    held = passes(verdict);
    if (nextChange) time = Math.max(time + 1, epochSeconds(nextChange));
    else time = spec ? time - (time % step) + step : Number.POSITIVE_INFINITY;
  }
  return times;
}

const outermostRule = (element: Element): Element =>
  element.parent?.name === 'rule' ? outermostRule(element.parent) : element;

/** The interruptions at each of the ascending times. */
function interruptionsAt(times: readonly number[], start: Course): Effect[][] {
  const { after } = start.commit;
  let course = start;
  const advance = (time: number): Effect[] => {
    course = courseOf({ after: rescheduled(after, course.status(), time * 1000) }, USUAL_AGENTS);
    return effectsOfCourse(course, effectsOf(course.commit.after)).filter(isInterruption);
  };
  return times.map((time, at) => {
    // Rebalancing and expired failures are not the rule's doing.
    const { recheckBy } = course.commit.after;
    if (at === 0 || (recheckBy > 0 && recheckBy < time)) advance(time - 1);
    return advance(time);
  });
}

/**
 * @param base the CIB before the change
 * @param unchanged the course that the cluster would take without the change
 */
export function timedImpacts(base: Element, course: Course, unchanged: () => Course): TimedImpact[] {
  const { after } = course.commit;
  const current = dateExpressions(after.cib);
  if (current.length === 0 || !after.nodes.some(({ online }) => online)) return [];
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
  const limit = Math.min(MAX_TIMES, Math.max(MIN_TIMES, TIME_BUDGET / after.resourcesById.size));
  const times = [...rules.keys()].slice(0, limit).sort((a, b) => a - b);
  const found = interruptionsAt(times, course);
  const needed = times.slice(0, found.findLastIndex((effects) => effects.length > 0) + 1);
  const anyway = needed.length > 0 && former.size > 0 ? interruptionsAt(needed, unchanged()) : [];
  const named = new Set<string>();
  const keyOf = ({ what, subject }: Effect): string => `${what} ${withoutInstance(subject)}`;
  return needed.flatMap((time, at) => {
    const effects = without(found[at] ?? [], anyway[at] ?? [], keyOf).filter((each) => !named.has(keyOf(each)));
    for (const effect of effects) named.add(keyOf(effect));
    return effects.length > 0
      ? { at: new Date(time * 1000).toISOString(), rules: [...new Set(rules.get(time))], effects }
      : [];
  });
}
