import type { Random } from '../random.js';

/** How long things take in a simulated cluster, in milliseconds. */
export interface Timings {
  /** Corosync's `token`. Without one, a loss is detected within seconds, as by the embedded engine. */
  readonly token: number | undefined;
  /** The longest boot of a host. */
  readonly boot: number;
  /** The longest start or stop of `a`, if they are slow. */
  readonly slowOperation: number | undefined;
  /** How long any single action may last, if the timeouts allow minutes. */
  readonly longAction?: number | undefined;
}

export const LAB_TIMINGS: Timings = { token: undefined, boot: 2500, slowOperation: undefined };
export const SLOW_RESOURCE = 'a';
/** Detection, an election, a delayed or watchdog fencing, a monitor interval and the recovery itself. */
export const OUTAGE_DEADLINE_MS = 60_000;
/** Corosync's default `consensus`, as a multiple of `token`. */
const CONSENSUS_FACTOR = 1.2;

export function drawTimings(random: Random): Timings {
  return {
    token: random.pick([undefined, 1000, 1000, 3000, 5000, 10_000, 20_000, 30_000, 30_000]),
    boot: random.pick([2500, 2500, 2500, 30_000, 30_000, 180_000]),
    slowOperation: random.chance(0.2) ? random.pick([60_000, 150_000]) : undefined,
    longAction: random.fork().pick([undefined, undefined, undefined, 180_000, 300_000]),
  };
}

/** For how long after the loss of a node Corosync delivers nothing. */
export const stallOf = ({ token = 0 }: Timings): number => token * (1 + CONSENSUS_FACTOR);

/** What these timings add to the recovery from one loss: its detection, and a stop and start. */
export const recoveryDelayOf = (timings: Timings): number => stallOf(timings) + 2 * (timings.slowOperation ?? 0);
