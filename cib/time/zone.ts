/**
 * Time zones as the C library reads them: zoneinfo files (RFC 9636) and POSIX TZ strings (POSIX.1, 8.3). Every program
 * in a cluster must evaluate a time-based rule alike, and the runtime supports only named zones.
 */
import { daysBeforeYear, daysInMonth, isLeapYear, ordinalDay } from './calendar.js';

/** Maps a time in seconds since 1970 to the offset in seconds east of UTC. */
export interface Zone {
  (time: number): number;
  /** Abbreviations such as `CEST`, by UTC offset, under the zone's current rules. */
  readonly abbreviations?: ReadonlyMap<number, string> | undefined;
}

const DAY = 86_400;
const EPOCH_DAYS = 719_162;

/** The time of a daylight saving transition: seconds after January 1st, in the local time before the transition. */
type Transition = (year: number) => number;

const NAME = '(?:[A-Za-z]{3,}|<[A-Za-z0-9+-]+>)';
const TIME = String.raw`([+-]?\d{1,3}(?::\d{1,2}){0,2})`;
const POSIX = new RegExp(`^(${NAME})${TIME}(?:(${NAME})${TIME}?(?:,([^,]+),([^,]+))?)?$`);
const TRANSITION = new RegExp(String.raw`^(?:M(\d{1,2})\.(\d)\.(\d)|(J?)(\d{1,3}))(?:/${TIME})?$`);
/** The transitions for a TZ string that has no rules. */
const DEFAULT_TRANSITIONS = ['M3.2.0', 'M11.1.0'] as const;

/** Parses a TZ string such as `JST-9` or `CET-1CEST,M3.5.0,M10.5.0/3`; undefined if it is invalid. */
export function parsePosixZone(text: string): Zone | undefined {
  const [, name = '', west, summerName, summerWest, from = DEFAULT_TRANSITIONS[0], to = DEFAULT_TRANSITIONS[1]] =
    POSIX.exec(text) ?? [];
  if (west === undefined) return undefined;
  const standard = -seconds(west);
  const abbreviations = new Map([[standard, unquoted(name)]]);
  if (summerName === undefined) return Object.assign(() => standard, { abbreviations });
  const summer = summerWest === undefined ? standard + 3600 : -seconds(summerWest);
  const begins = parseTransition(from);
  const ends = parseTransition(to);
  if (!begins || !ends) return undefined;
  abbreviations.set(summer, unquoted(summerName));
  const offsetAt: Zone = (time) => {
    const year = yearOf(time + standard);
    const inYear = time - (daysBeforeYear(year) - EPOCH_DAYS) * DAY;
    const start = begins(year) - standard;
    const end = ends(year) - summer;
    const isSummer = start < end ? inYear >= start && inYear < end : inYear >= start || inYear < end;
    return isSummer ? summer : standard;
  };
  return Object.assign(offsetAt, { abbreviations });
}

const unquoted = (name: string): string => name.replace(/[<>]/g, '');

/** `h`, `h:mm` or `h:mm:ss`, with or without a sign. */
function seconds(text: string): number {
  const [hours = 0, minutes = 0, rest = 0] = text.replace(/^[+-]/, '').split(':').map(Number);
  const size = hours * 3600 + minutes * 60 + rest;
  return text.startsWith('-') ? -size : size;
}

function parseTransition(text: string): Transition | undefined {
  const [whole, month, week, weekday, julian, day, at] = TRANSITION.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const time = at === undefined ? 7200 : seconds(at);
  if (month !== undefined) {
    const inMonth = Number(month);
    const nth = Number(week);
    const on = Number(weekday);
    if (inMonth < 1 || inMonth > 12 || nth < 1 || nth > 5 || on > 6) return undefined;
    return (year) => nthWeekday(year, inMonth, nth, on) * DAY + time;
  }
  // `n` counts days from 0. `Jn` counts from 1 and skips February 29th.
  if (julian === '') return () => Number(day) * DAY + time;
  return (year) => (Number(day) - (isLeapYear(year) && Number(day) >= 60 ? 0 : 1)) * DAY + time;
}

/** Day of the year, from 0, of the nth weekday (Sunday = 0) of a month; the fifth is the last. */
function nthWeekday(year: number, month: number, nth: number, weekday: number): number {
  const first = ordinalDay(year, month, 1) - 1;
  // January 1st of the year 1 was a Monday.
  const firstWeekday = (daysBeforeYear(year) + first + 1) % 7;
  const day = ((weekday - firstWeekday + 7) % 7) + (nth - 1) * 7;
  return first + (day < daysInMonth(year, month) ? day : day - 7);
}

function yearOf(time: number): number {
  const days = Math.floor(time / DAY) + EPOCH_DAYS;
  const year = Math.floor(days / 365.2425) + 1;
  if (days < daysBeforeYear(year)) return year - 1;
  return days < daysBeforeYear(year + 1) ? year : year + 1;
}

const HEADER_BYTES = 44;

/** Parses a zoneinfo file; undefined if it is invalid. */
export function parseZoneFile(bytes: Uint8Array): Zone | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const hasHeader = (at: number): boolean => bytes.length >= at + HEADER_BYTES && view.getUint32(at) === 0x545a6966;
  if (!hasHeader(0)) return undefined;
  // After the data for 32-bit times, files of version 2 and later have them again for 64 bits.
  const isWide = (bytes[4] as number) !== 0;
  const start = isWide ? HEADER_BYTES + dataSize(view, 0, 4) : 0;
  if (!hasHeader(start)) return undefined;
  const width = isWide ? 8 : 4;
  const end = start + HEADER_BYTES + dataSize(view, start, width);
  if (end > bytes.length) return undefined;
  const changes = readTransitions(view, start, width);
  const rule = isWide ? new TextDecoder().decode(bytes.subarray(end)).split('\n')[1] : undefined;
  const futureRule = parsePosixZone(rule ?? '');
  const { length } = changes.times;
  const offsetAt: Zone = (time) => {
    if (futureRule && (length === 0 || time >= (changes.times[length - 1] as number))) return futureRule(time);
    const next = changes.times.findIndex((change) => change > time);
    return (next < 0 ? changes.offsets[length - 1] : changes.offsets[next - 1]) ?? changes.first;
  };
  return Object.assign(offsetAt, { abbreviations: futureRule?.abbreviations });
}

/** The header's counts: UT and standard indicators, leap seconds, transitions, time types and name characters. */
const counts = (view: DataView, at: number): number[] =>
  [20, 24, 28, 32, 36, 40].map((place) => view.getUint32(at + place));

function dataSize(view: DataView, at: number, width: number): number {
  const [universal = 0, standard = 0, leaps = 0, changes = 0, kinds = 0, letters = 0] = counts(view, at);
  return changes * (width + 1) + kinds * 6 + letters + leaps * (width + 4) + standard + universal;
}

interface TransitionTable {
  /** Seconds since 1970, ascending. */
  readonly times: readonly number[];
  /** The offset after each transition. */
  readonly offsets: readonly number[];
  /** The offset before the first transition. */
  readonly first: number;
}

function readTransitions(view: DataView, start: number, width: number): TransitionTable {
  const [, , , count = 0] = counts(view, start);
  const typeIndexesStart = start + HEADER_BYTES + count * width;
  const offset = (kind: number): number => view.getInt32(typeIndexesStart + count + kind * 6);
  const all = Array.from({ length: count }, (_, index) => index);
  return {
    times: all.map((index) => {
      const at = start + HEADER_BYTES + index * width;
      return width === 8 ? Number(view.getBigInt64(at)) : view.getInt32(at);
    }),
    offsets: all.map((index) => offset(view.getUint8(typeIndexesStart + index))),
    first: offset(0),
  };
}
