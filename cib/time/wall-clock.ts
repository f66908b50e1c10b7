/** Local time in milliseconds. Use this instead of the local methods of `Date`, which ignore a POSIX `TZ`. */
import { SECONDS_IN_DAY } from './date.js';
import { localOffset } from './local.js';

const DAY_MS = 1000 * SECONDS_IN_DAY;
const HAS_ZONE = /:\d\d(?:\.\d+)?(?: [AP]M)? ?(?:Z|[A-Z]{3}|[+-]\d)/;

const offsetAt = (time: number): number =>
  Number.isNaN(new Date(time).getTime()) ? 0 : 1000 * localOffset(Math.floor(time / 1000));

/** A date whose UTC fields show the local time. */
export const wallClock = (time: number): Date => new Date(time + offsetAt(time));

/** The inverse of `wallClock`. A time that a change of the clocks repeats or skips has the earlier offset. */
export function fromWallClock(clock: number): number {
  const before = offsetAt(clock - DAY_MS);
  const after = offsetAt(clock + DAY_MS);
  return clock - ([before, after].find((offset) => offsetAt(clock - offset) === offset) ?? before);
}

/** As `Date.parse`. A text without a zone is in local time. */
export function parseLocalTime(text: string): number {
  if (HAS_ZONE.test(text)) return Date.parse(text);
  return fromWallClock(Date.parse(/\dT\d/.test(text) ? `${text}Z` : `${text} UTC`));
}
