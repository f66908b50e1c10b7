import { CibError } from '../../cib/result/error.js';
import { parseSpan } from '../../cib/time/span.js';
import { fromWallClock, wallClock } from '../../cib/time/wall-clock.js';
import { stampText } from './timeline/time.js';

/** Parses the time arguments of `crm report` and `crm history`. */

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
/** `m` is a month, `M` a minute. */
const UNITS: Readonly<Record<string, number>> = { Y: 365 * DAY, m: 30 * DAY, d: DAY, H: HOUR, M: MINUTE, S: 1000 };
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const WEEKDAY = /\b(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\b[.,]?/gi;

/**
 * Parses an age (`12H`, `-2d`, `1 hour ago`, `yesterday`), a time of day (`2pm`, `18:00`, `10h30m`), a date (`2026-08-23`, `Aug 23`,
 * `23-aug-26`, `today`), or a date and time in either order. Times are local unless they have an offset. The date defaults to
 * today, and a date without a year is its latest occurrence.
 * @returns milliseconds since 1970
 * @throws CibError `EINVAL`
 */
export function parseMoment(text: string, now: Date): number {
  const [, count, unit] = /^-?(\d+)([YmdHMS])$/.exec(text) ?? [];
  if (count !== undefined && unit !== undefined) return now.getTime() - Number(count) * (UNITS[unit] as number);
  const age = parseAge(text.trim().toLowerCase());
  const time = age === undefined ? parseAbsoluteTime(text, now) : now.getTime() - age;
  if (time === undefined) throw new CibError('EINVAL', `parse_time ${text}: unknown string format`);
  return time;
}

/**
 * A time argument of the commands that crmsh lacks. It differs from `parseMoment` in that any length of time is an age:
 * `30m` is minutes, as in the configuration, and `2h` is not a time of day.
 * @throws CibError `EINVAL`
 */
export function parseTimeOrAge(text: string, now: Date): number {
  const age = ageOf(text);
  return age === undefined ? parseMoment(text, now) : now.getTime() - age;
}

/** An age without `ago`, in milliseconds. */
export const ageOf = (text: string): number | undefined =>
  parseAge(`${text.trim().toLowerCase().replace(/^-/, '')} ago`);

/** @returns milliseconds */
function parseAge(text: string): number | undefined {
  if (text === 'yesterday') return DAY;
  return text.endsWith(' ago') ? parseSpan(text.replace(/^an? /, '1 ').replace(/ +ago$/, '')) : undefined;
}

function parseAbsoluteTime(text: string, now: Date): number | undefined {
  const { clock, offset, rest } = extractTimeOfDay(text.replace(WEEKDAY, ' ').trim());
  const words = rest.replace(/today/i, 'today').replace(/[\sT_,]+$|^[\sT_,]+/g, '');
  if (!clock && words === '') return undefined;
  const day = words === '' || words === 'today' ? today(now) : parseDay(words, now);
  if (!day) return undefined;
  const [hour, minute, second] = clock ?? [0, 0, 0];
  const shown = Date.UTC(day.year, day.month, day.date, hour, minute, second);
  return offset === undefined ? fromWallClock(shown) : shown - offset;
}

type Clock = readonly [hour: number, minute: number, second: number];

const COLONS = /(?<!\d)(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,]\d+)?)?(?:\s*([ap])\.?m\.?(?![a-z]))?/i;
const AM_PM = /(?<!\d)(\d{1,2})()()\s*([ap])\.?m\.?(?![a-z])/i;
const LETTERS = /(?<!\d)(\d{1,2})\s*h(?:\s*(\d{1,2})\s*m?(?:\s*(\d{1,2})\s*s?)?)?(?![a-z\d])/i;
const COMPACT = /(?<=^\d{8}[T ]?)(\d\d)(\d\d)(\d\d)?(?=$|Z|[+-])/;
const OFFSET = /^\s*(?:(Z|UTC|GMT)|([+-])(\d\d):?(\d\d)?)(?=\s|$)/i;

/** Splits a text into the time of day and the rest. */
function extractTimeOfDay(text: string): { clock?: Clock; offset?: number; rest: string } {
  const found = [COLONS, AM_PM, LETTERS, COMPACT].map((form) => form.exec(text)).find((match) => match !== null);
  if (!found) return { rest: text };
  const [all, hours = '', minutes, seconds, meridiem] = found;
  const given = Number(hours);
  const hour = meridiem ? (given % 12) + (meridiem.toLowerCase() === 'p' ? 12 : 0) : given;
  const clock = [hour, Number(minutes || 0), Number(seconds || 0)] as const;
  if (hour > 23 || clock[1] > 59 || clock[2] > 59 || (meridiem && (given > 12 || given === 0))) return { rest: '?' };
  const after = text.slice(found.index + all.length);
  const zone = OFFSET.exec(after);
  const rest = `${text.slice(0, found.index)} ${after.slice(zone?.[0].length ?? 0)}`;
  if (!zone) return { clock, rest };
  const [, , sign, zoneHours = 0, zoneMinutes = 0] = zone;
  const offset = (Number(zoneHours) * HOUR + Number(zoneMinutes) * MINUTE) * (sign === '-' ? -1 : 1);
  return { clock, offset, rest };
}

/** Months count from 0. */
interface Day {
  readonly year: number;
  readonly month: number;
  readonly date: number;
}

function today(now: Date): Day {
  const clock = wallClock(now.getTime());
  return { year: clock.getUTCFullYear(), month: clock.getUTCMonth(), date: clock.getUTCDate() };
}

function parseDay(text: string, now: Date): Day | undefined {
  const [, y, m, d] = /^(\d{4})([-/.]?)(\d{1,2})\2(\d{1,2})$/.exec(text)?.toSpliced(2, 1) ?? [];
  if (y !== undefined) return validDay(Number(y), Number(m) - 1, Number(d));
  const [, first, second, year] = /^(\d{1,2})[-/.](\d{1,2})[-/.](\d{2}|\d{4})$/.exec(text) ?? [];
  if (year !== undefined) {
    // The month comes first, as in crmsh, unless there is no such month.
    const [month, date] = Number(first) > 12 || text.includes('.') ? [second, first] : [first, second];
    return validDay(fullYear(year), Number(month) - 1, Number(date));
  }
  const separated = '[-\\s,]*';
  const name = '([A-Za-z]{3,9})\\.?';
  const number = '(\\d{1,2})(?:st|nd|rd|th|\\.)?';
  const leading = new RegExp(`^${name}${separated}${number}(?:[-\\s,]+(\\d{4}|\\d{2}))?$`).exec(text);
  const trailing = new RegExp(`^${number}${separated}${name}(?:${separated}(\\d{4}|\\d{2}))?$`).exec(text);
  const [month, date, yearText] = leading
    ? [leading[1], leading[2], leading[3]]
    : trailing
      ? [trailing[2], trailing[1], trailing[3]]
      : [];
  const at = MONTHS.findIndex((each) => month?.toLowerCase().startsWith(each));
  if (at < 0) return undefined;
  if (yearText !== undefined) return validDay(fullYear(yearText), at, Number(date));
  const thisYear = today(now).year;
  const isAhead = fromWallClock(Date.UTC(thisYear, at, Number(date))) > now.getTime();
  return validDay(isAhead ? thisYear - 1 : thisYear, at, Number(date));
}

const fullYear = (text: string): number => (text.length === 2 ? 2000 + Number(text) : Number(text));

function validDay(year: number, month: number, date: number): Day | undefined {
  const day = new Date(Date.UTC(year, month, date));
  return day.getUTCMonth() === month && day.getUTCDate() === date ? { year, month, date } : undefined;
}

/** `2026-11-22 16:00:00`, local. */
export const momentText = (time: number): string => stampText(time / 1000);
