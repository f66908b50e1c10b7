/** Dates and durations that are valid, but cannot mean what their author wanted. */
import { parseRange } from '../../../cib/number/range.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { epochSeconds, fromEpoch } from '../../../cib/time/arithmetic.js';
import { tryInterval } from '../../../cib/time/interval.js';
import { parseDate } from '../../../cib/time/parse.js';
import type { Element } from '../../../cib/xml/element.js';
import { correction } from '../../command/option-values.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { DURATIONS } from './attributes.js';
import { asWarning, type CheckFinding, findingOn } from './finding.js';
import { partsNamed } from './parts.js';

const LIMITS: Readonly<Record<string, readonly [first: number, last: number]>> = {
  seconds: [0, 59],
  minutes: [0, 59],
  hours: [0, 23],
  weekdays: [1, 7],
  monthdays: [1, 31],
  yeardays: [1, 366],
  weeks: [1, 53],
  months: [1, 12],
  years: [1970, 9999],
  weekyears: [1970, 9999],
};

/** ISO 8601 gives a day of the year three digits. */
const YEAR_AND_MONTH = /^\d{4}-(?:0?[1-9]|1[0-2])(?![\d-])/;

export function checkDates({ id, element }: ConfiguredObject): CheckFinding[] {
  const report = (name: string, value: string, reason: string | undefined): CheckFinding[] =>
    reason
      ? [
          {
            ...findingOn(
              element.get('uname') ?? id,
              'rule-never-holds',
              `the date condition with ${name}=${value} is never true, because ${reason}`,
            ),
            word: value,
            after: [name],
          },
        ]
      : [];
  const misread = (value = ''): CheckFinding[] => {
    const text = `the date ${value} means a day of January: write the day too, as in 2031-03-01`;
    return YEAR_AND_MONTH.test(value)
      ? [{ ...findingOn(element.get('uname') ?? id, 'date-misread', text), word: value }]
      : [];
  };
  return partsNamed(element, 'date_expression').flatMap((date) => [
    ...misread(date.get('start')),
    ...misread(date.get('end')),
    ...report('end', date.get('end') ?? '', isBackwards(date) ? 'it ends before it starts' : undefined),
    ...(date.child('date_spec')?.attributes() ?? []).flatMap(([name, value]) => {
      const empty = report(name, value, whyEmpty(name, value));
      return empty.length > 0 ? empty : cutShort(element.get('uname') ?? id, name, value);
    }),
  ]);
}

function whyEmpty(name: string, value: string): string | undefined {
  const range = parseRange(value);
  if (!range || !Object.hasOwn(LIMITS, name)) return undefined;
  const [first, last] = LIMITS[name] as readonly [number, number];
  const { low = first, high = last } = range;
  if (low > last || high < first)
    return `${name} count from ${first}${name === 'weekdays' ? ' (Monday)' : ''} to ${last}`;
  return low > high ? `a range does not wrap around: join ${low}-${last} and ${first}-${high} with \`or\`` : undefined;
}

/** As `hours=9-26`, which may be meant to last until 2 in the morning. `hours=9-24` means what it says. */
function cutShort(subject: string, name: string, value: string): CheckFinding[] {
  const last = Object.hasOwn(LIMITS, name) ? (LIMITS[name] as readonly [number, number])[1] : Infinity;
  if ((parseRange(value)?.high ?? 0) <= last + 1) return [];
  const found = findingOn(subject, 'value-invalid', `${name}=${value} ends at ${last}: a range does not wrap around`);
  return [{ ...asWarning(found), word: value, after: [name] }];
}

function isBackwards(date: Element): boolean {
  const [start, end] = [date.get('start'), date.get('end')].map((text) =>
    text === undefined ? undefined : tryOrUndefined(() => epochSeconds(parseDate(text, fromEpoch(0, 0)))),
  );
  return date.get('operation') === 'in_range' && start !== undefined && end !== undefined && end < start;
}

/** However the unit is spelled, these are read as intended. */
const SECONDS = /^\d+\s*(?:s\D*)?$/i;
/** The cluster drops the fraction before it applies the unit. */
const LARGE_FRACTION = /\.0*[1-9]\d*\s*(?:h|m(?!s))/i;

export const checkMisreadDurations = ({ id, element }: ConfiguredObject): CheckFinding[] =>
  partsNamed(element, 'op').flatMap((op) =>
    DURATIONS.flatMap((name) => {
      const value = op.get(name);
      if (value === undefined || SECONDS.test(value)) return [];
      const ms = tryInterval(value);
      if (ms === undefined || !(LARGE_FRACTION.test(value) || correction({ name, type: 'duration' }, value))) return [];
      const problem = `${name}=${value} of ${op.get('name')} means ${ms / 1000}s: write a whole number with one unit, such as 90s`;
      return { ...findingOn(id, 'duration-misread', problem), word: value, after: [op.get('name'), name] };
    }),
  );
