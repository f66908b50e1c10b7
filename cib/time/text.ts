/** Local times as commands print them. */
import { twoDigits } from './date.js';
import { wallClock } from './wall-clock.js';

/** `2019-03-22`, local. */
export function dateText(seconds: number): string {
  const date = wallClock(seconds * 1000);
  return `${date.getUTCFullYear()}-${twoDigits(date.getUTCMonth() + 1)}-${twoDigits(date.getUTCDate())}`;
}

/** `15:07:37`, local. */
export function clockText(seconds: number): string {
  const date = wallClock(seconds * 1000);
  return [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()].map(twoDigits).join(':');
}

export const clockTextOf = (date: Date): string => clockText(date.getTime() / 1000);

export const stampText = (seconds: number): string => `${dateText(seconds)} ${clockText(seconds)}`;

/** The time of day, with the date unless that is today's. Both times are milliseconds since 1970. */
export const recentTimeText = (time: number, now: number): string =>
  dateText(time / 1000) === dateText(now / 1000) ? clockText(time / 1000) : stampText(time / 1000);
