/** The geometry of an incident's timeline. */

import { secondsText } from '../../lib/history/incidents/format.js';
import type { Incident, Step } from '../../lib/history/incidents/incident.js';

export interface Axis {
  /** Labelled with the time since the first resource went down. */
  readonly ticks: readonly { readonly time: number; readonly label: string }[];
  /** The position of a time on the axis, from 0 to 100. */
  percent(time: number): number;
}

const MIN_LENGTH_MS = 500;
const MAX_TICKS = 6;
const TICKS_MS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600].map((seconds) => 1000 * seconds);
/** The maximum fraction of the axis that precedes the first interruption. */
const MAX_LEAD = 0.25;

export function axisOf({ start, cause, steps, interruptions }: Incident): Axis {
  const zero = Date.parse(start);
  const ends = [...steps, ...interruptions].map((each) => Date.parse(each.end ?? each.start));
  const length = 1.03 * Math.max(MIN_LENGTH_MS, ends.reduce((a, b) => Math.max(a, b), zero) - zero);
  const detection = interruptions.reduce((most, { downtime }) => Math.max(most, downtime?.detection ?? 0), 0);
  const wanted = Math.max(1000 * detection, zero - Date.parse(cause.time));
  const lead = Math.min(wanted + 0.02 * length, (length * MAX_LEAD) / (1 - MAX_LEAD));
  const step = TICKS_MS.find((each) => length / each <= MAX_TICKS) ?? length / MAX_TICKS;
  const ticks = Array.from({ length: Math.ceil((0.95 * length) / step) }, (_, index) => ({
    time: zero + index * step,
    label: secondsText((index * step) / 1000).replace(/\.0(?=s)|(?<=m)0s$|(?<=h)0m$/, ''),
  }));
  return { ticks, percent: (time) => Math.min(100, Math.max(0, (100 * (time - zero + lead)) / (length + lead))) };
}

const MAX_ROWS = 5;

/** A node's steps in rows without overlaps. Fencing, failures and long steps get a place first. */
export function laneOf(steps: readonly Step[]): { readonly rows: readonly Step[][]; readonly hidden: number } {
  const weight = ({ kind, failed, start, end }: Step): number =>
    failed || kind === 'fencing' ? Number.MAX_SAFE_INTEGER : Date.parse(end) - Date.parse(start);
  const rows: Step[][] = [];
  let hidden = 0;
  for (const step of steps.toSorted((a, b) => weight(b) - weight(a))) {
    const free = rows.find((row) => row.every(({ start, end }) => end <= step.start || start >= step.end));
    if (free) free.push(step);
    else if (rows.length < MAX_ROWS) rows.push([step]);
    else hidden++;
  }
  return { rows, hidden };
}
