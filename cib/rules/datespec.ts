import { type IntegerRange, parseRange } from '../number/range.js';
import { calendarDate, type DateTime, hoursMinutesSeconds, weekDate } from '../time/date.js';
import type { Element } from '../xml/element.js';
import type { RuleContext } from './context.js';
import { type Evaluation, fault, type RuleStatus } from './status.js';

/** The fields of a specification, in the order they are checked. */
const FIELDS = [
  'years',
  'months',
  'monthdays',
  'hours',
  'minutes',
  'seconds',
  'yeardays',
  'weekyears',
  'weeks',
  'weekdays',
] as const;

type Field = (typeof FIELDS)[number];

/**
 * A `<date_spec>`: each field of the time, in its own zone, must be within its range. Fields after the first mismatch
 * are not validated. As in Pacemaker there is no `nextChange`; see `changesOf`.
 */
export function evaluateDateSpec(spec: Element, context: RuleContext): Evaluation {
  const parent = spec.parent === null ? 'implied' : (spec.parent.id ?? 'without ID');
  const prefix = `Treating date_expression ${parent} as not passing because`;
  if (!spec.id) {
    const message = `${prefix} date_spec subelement has no id`;
    return { status: fault(context, 'pcmk__evaluate_date_spec', message) };
  }
  const fields = fieldsOf(context.now);
  for (const name of FIELDS) {
    const text = spec.get(name);
    if (text === undefined) continue;
    const range = parseRange(text);
    if (!range) {
      const message = `${prefix} '${text}' is not a valid range for date_spec attribute ${name}`;
      return { status: fault(context, 'check_range', message, 'unpack_error', text) };
    }
    const status = compareToRange(range, fields[name]);
    if (status !== 'satisfied') return { status };
  }
  return { status: 'satisfied' };
}

function compareToRange({ low, high }: IntegerRange, value: number): RuleStatus {
  if (low !== undefined && value < low) return 'not yet in effect';
  return high !== undefined && value > high ? 'expired' : 'satisfied';
}

function fieldsOf(date: DateTime): Record<Field, number> {
  const calendar = calendarDate(date);
  const week = weekDate(date);
  const clock = hoursMinutesSeconds(date.second);
  return {
    years: date.year,
    months: calendar.month,
    monthdays: calendar.day,
    hours: clock.hour,
    minutes: clock.minute,
    seconds: clock.second,
    yeardays: date.day,
    weekyears: week.year,
    weeks: week.week,
    weekdays: week.day,
  };
}
