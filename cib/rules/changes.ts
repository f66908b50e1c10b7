import { epochSeconds } from '../time/arithmetic.js';
import type { DateTime } from '../time/date.js';
import { localFromEpoch } from '../time/local.js';
import type { Element } from '../xml/element.js';
import { evaluateDate } from './date.js';
import { passes } from './status.js';

export const HORIZON_SECONDS = 86_400;
/** In every time zone, an hour begins at a quarter of an hour in UTC. */
const QUARTER_SECONDS = 900;

export function dateExpressions(cib: Element): Element[] {
  const isDate = ({ name }: Element): boolean => name === 'date_expression';
  const sections = cib.child('configuration')?.elements() ?? [];
  return sections.flatMap((section) => (section.some(isDate) ? [...section.walk()].filter(isDate) : []));
}

/**
 * The times within a day at which an expression begins or ceases to hold. A `date_spec` is examined to the minute.
 * @param start seconds since 1970, like the results
 */
export function* changesOf(expression: Element, start: number, clock: DateTime): IterableIterator<number> {
  const spec = expression.child('date_spec');
  const step = spec?.has('minutes') ? 60 : QUARTER_SECONDS;
  let held: boolean | undefined;
  for (let time = start; time <= start + HORIZON_SECONDS; ) {
    const { status, nextChange } = evaluateDate(expression, { now: localFromEpoch(time), clock });
    if (held === !passes(status)) yield time;
    held = passes(status);
    if (nextChange) time = Math.max(time + 1, epochSeconds(nextChange));
    else time = spec ? time - (time % step) + step : Number.POSITIVE_INFINITY;
  }
}
