/** Takes back what was to happen later. */
export type Cancel = () => void;

/** Time as daemons see it: the system's, or that of a simulation. */
export interface Clock {
  /** Milliseconds since 1970-01-01 UTC; may be set forward and back. */
  now(): number;
  /** Milliseconds since some moment; never goes back. Periods are measured by this one. */
  monotonic(): number;
  /** Call once after this many milliseconds. */
  after(delay: number, callback: () => void): Cancel;
}

/** `setTimeout` takes no more, and fires at once instead. */
const LONGEST_DELAY = 0x7fff_ffff;

export const systemClock: Clock = {
  now: Date.now,
  monotonic: () => performance.now(),
  after(delay, callback) {
    let timer: ReturnType<typeof setTimeout>;
    const wait = (left: number): void => {
      if (left > LONGEST_DELAY) timer = setTimeout(() => wait(left - LONGEST_DELAY), LONGEST_DELAY);
      else timer = setTimeout(callback, Math.max(left, 0));
    };
    wait(delay);
    return () => clearTimeout(timer);
  },
};
