/** A range of time that filters past things. */
import { stampOf } from './timeline/time.js';

/** Milliseconds since 1970. Both bounds include their whole second, since lists print no fractions. */
export interface TimeRange {
  readonly since?: number | undefined;
  readonly until?: number | undefined;
}

export const isBounded = ({ since, until }: TimeRange): boolean => since !== undefined || until !== undefined;

export const secondOf = (time: number): number => Math.floor(time / 1000);

export const overlaps = (start: number, end: number, { since = -Infinity, until = Infinity }: TimeRange): boolean =>
  secondOf(since) <= secondOf(end) && secondOf(start) <= secondOf(until);

export const isWithin = (time: number, range: TimeRange): boolean => overlaps(time, time, range);

/** A line of a log that has no timestamp inherits that of the previous line. */
export function linesWithin(lines: readonly string[], range: TimeRange, now: Date): readonly string[] {
  if (!isBounded(range)) return lines;
  let seconds = 0;
  return lines.filter((line) => {
    seconds = stampOf(line, now)?.time ?? seconds;
    return isWithin(1000 * seconds, range);
  });
}
