/** Cancels a timer. */
export type Cancel = () => void;

/** The system's clock, or a simulated one. */
export interface Clock {
  /** Milliseconds since 1970-01-01 UTC; may be set forward and back. */
  now(): number;
  /** Monotonic milliseconds, for measuring durations. */
  monotonic(): number;
  /** Call once after this many milliseconds. */
  after(delay: number, callback: () => void): Cancel;
}

/** With a longer delay, `setTimeout` fires at once. */
const MAX_TIMER_MS = 0x7fff_ffff;

export const systemClock: Clock = {
  now: Date.now,
  monotonic: () => performance.now(),
  after(delay, callback) {
    let timer: ReturnType<typeof setTimeout>;
    const wait = (left: number): void => {
      if (left > MAX_TIMER_MS) timer = setTimeout(() => wait(left - MAX_TIMER_MS), MAX_TIMER_MS);
      else timer = setTimeout(callback, Math.max(left, 0));
    };
    wait(delay);
    return () => clearTimeout(timer);
  },
};
