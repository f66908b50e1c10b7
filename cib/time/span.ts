import { CibError, tryOrUndefined } from '../result/error.js';
import { durationSeconds, parseDuration } from './duration.js';

/** Any beginning of a unit's name will do, so `m` is a minute. */
const UNITS = Object.entries({
  seconds: 1000,
  secs: 1000,
  minutes: 60_000,
  mins: 60_000,
  msec: 1,
  hours: 3_600_000,
  hrs: 3_600_000,
  days: 86_400_000,
  weeks: 604_800_000,
});

const PART = /(\d+(?:\.\d+)?) ?([a-z]+) ?/gy;

/**
 * A length of time with units, as people write it and as `formatInterval` prints it: `30min`, `2 hours`, `1d2h3m`.
 * @returns milliseconds; undefined for any other text
 */
export function parseSpan(text: string): number | undefined {
  const parts = [...text.toLowerCase().matchAll(PART)];
  if (text === '' || parts.map(([part]) => part).join('').length < text.length) return undefined;
  const sizeOf = (name: string): number => UNITS.find(([unit]) => unit.startsWith(name))?.[1] ?? Number.NaN;
  const total = parts.reduce((sum, [, count, name = '']) => sum + Number(count) * sizeOf(name), 0);
  return Number.isFinite(total) ? Math.round(total) : undefined;
}

/**
 * A duration that a user gives to a command: a span, an ISO 8601 duration, or a number.
 * @param unit of a number without one
 * @returns milliseconds
 * @throws CibError `EINVAL`
 */
export function parseGivenDuration(text: string, unit: 'seconds' | 'minutes'): number {
  const milliseconds = text.startsWith('P')
    ? tryOrUndefined(() => 1000 * durationSeconds(parseDuration(text)))
    : parseSpan(/^[\d.]+$/.test(text) ? `${text}${unit}` : text);
  if (milliseconds !== undefined && milliseconds >= 0) return milliseconds;
  throw new CibError(
    'EINVAL',
    `invalid duration '${text}': expected one such as 30s, 5min or 1h, or a number of ${unit}`,
  );
}
