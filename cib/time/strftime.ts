import { secondsSinceYearOne } from './arithmetic.js';
import { DAYS, MONTHS } from './ctime.js';
import { calendarDate, type DateTime, hoursMinutesSeconds, twoDigits, weekDate } from './date.js';
import { localAbbreviation } from './local.js';

export const DAY_NAMES = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
export const MONTH_NAMES = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];

/** Composite conversion specifiers, in the C locale. */
const COMPOSED: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
};

const EPOCH_SECONDS = 62_135_596_800n;
const MAX_WIDTH = 128;

/**
 * Formats a time like strftime(3). As in Pacemaker, `%3N` gives that many fractional digits (at most six), and `%N`
 * gives none.
 */
export function strftime(format: string, date: DateTime, microseconds = 0): string {
  return format.replace(/%([-_0^#]*)(\d*)[EO]?([a-zA-Z%])/g, (whole, flags: string, width: string, letter: string) => {
    if (letter === 'N')
      return String(microseconds)
        .padStart(6, '0')
        .slice(0, Math.min(Number(width), 6));
    const composed = COMPOSED[letter];
    const text =
      composed === undefined ? (convert(letter, date) ?? convertWeekOrZone(letter, date)) : strftime(composed, date);
    return text === undefined ? whole : pad(changeCase(text, flags, letter), flags, Number(width));
  });
}

function changeCase(text: string, flags: string, letter: string): string {
  if (letter === 'P' || (flags.includes('#') && 'pZ'.includes(letter))) return text.toLowerCase();
  return flags.includes('^') || (flags.includes('#') && 'aAbBh'.includes(letter)) ? text.toUpperCase() : text;
}

/** The flags of glibc: `-` removes a number's padding, `_` pads with spaces and `0` with zeros. */
function pad(text: string, flags: string, width: number): string {
  const flag = flags.replace(/[#^]/g, '').at(-1);
  const length = Math.min(width, MAX_WIDTH);
  if (!/^ ?\d+$/.test(text)) return text.padStart(length, flag === '0' ? '0' : ' ');
  const hasZeros = flag === undefined ? !text.startsWith(' ') : flag === '0';
  return String(Number(text)).padStart(flag === '-' ? length : Math.max(length, text.length), hasZeros ? '0' : ' ');
}

function convertWeekOrZone(letter: string, date: DateTime): string | undefined {
  if (letter === 'Z') return localAbbreviation(date.offset) ?? (date.offset === 0 ? 'UTC' : zone(date.offset));
  if (letter !== 'U' && letter !== 'W') return undefined;
  const { day } = weekDate(date);
  return twoDigits(Math.floor((date.day + 6 - (letter === 'U' ? day % 7 : day - 1)) / 7));
}

function convert(letter: string, date: DateTime): string | undefined {
  const { year, month, day } = calendarDate(date);
  const { hour, minute, second } = hoursMinutesSeconds(date.second);
  const week = weekDate(date);
  const weekday = week.day % 7;
  switch (letter) {
    case 'a':
      return DAYS[weekday];
    case 'A':
      return DAY_NAMES[weekday];
    case 'b':
    case 'h':
      return MONTHS[month - 1];
    case 'B':
      return MONTH_NAMES[month - 1];
    case 'C':
      return twoDigits(Math.trunc(year / 100));
    case 'd':
      return twoDigits(day);
    case 'e':
      return String(day).padStart(2);
    case 'g':
      return twoDigits(week.year % 100);
    case 'G':
      return String(week.year);
    case 'H':
      return twoDigits(hour);
    case 'I':
      return twoDigits(hour % 12 || 12);
    case 'j':
      return String(date.day).padStart(3, '0');
    case 'k':
      return String(hour).padStart(2);
    case 'l':
      return String(hour % 12 || 12).padStart(2);
    case 'm':
      return twoDigits(month);
    case 'M':
      return twoDigits(minute);
    case 'n':
      return '\n';
    case 'p':
      return hour < 12 ? 'AM' : 'PM';
    case 'P':
      return hour < 12 ? 'am' : 'pm';
    case 's':
      return String(BigInt(secondsSinceYearOne(date)) - EPOCH_SECONDS);
    case 'S':
      return twoDigits(second);
    case 't':
      return '\t';
    case 'u':
      return String(week.day);
    case 'V':
      return twoDigits(week.week);
    case 'w':
      return String(weekday);
    case 'y':
      return twoDigits(year % 100);
    case 'Y':
      return String(year);
    case 'z':
      return zone(date.offset);
    case '%':
      return '%';
    default:
      return undefined;
  }
}

function zone(offset: number): string {
  const { hour, minute } = hoursMinutesSeconds(Math.abs(offset));
  return `${offset < 0 ? '-' : '+'}${twoDigits(hour)}${twoDigits(minute)}`;
}
