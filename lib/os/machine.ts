import type { Cancel, Clock } from './time/clock.js';

/** The event that a machine gets at its deadline. */
export interface Tick {
  readonly kind: 'tick';
}

/** A daemon's logic as a deterministic state machine without I/O, so that it can be simulated and replayed. */
export interface Machine<Event, Effect> {
  /**
   * Handles an event, and returns the effects to perform, in order.
   * @param now monotonic milliseconds
   */
  step(event: Event | Tick, now: number): readonly Effect[];
  /** The monotonic time of its next tick, if it needs one. */
  readonly deadline: number | undefined;
}

/** The handle of a running machine. */
export interface Running<Event> {
  post(event: Event): void;
  /** Cancels its timer, and drops all further events. */
  stop(): void;
}

/**
 * Feeds a machine with events and ticks, and performs its effects. An event that an effect posts is queued until the
 * other effects of that step are done.
 */
export function runMachine<Event, Effect>(
  machine: Machine<Event, Effect>,
  clock: Clock,
  execute: (effect: Effect) => void,
): Running<Event> {
  const waiting: (Event | Tick)[] = [];
  let stepping = false;
  let stopped = false;
  let armed: { readonly at: number; readonly cancel: Cancel } | undefined;

  const arm = () => {
    const { deadline } = machine;
    if (armed?.at === deadline) return;
    armed?.cancel();
    armed = undefined;
    if (deadline === undefined || stopped) return;
    const cancel = clock.after(deadline - clock.monotonic(), () => {
      armed = undefined;
      // Timers of the system fire up to a millisecond early.
      if (clock.monotonic() < deadline) arm();
      else post({ kind: 'tick' });
    });
    armed = { at: deadline, cancel };
  };

  const post = (event: Event | Tick) => {
    if (stopped) return;
    waiting.push(event);
    if (stepping) return;
    stepping = true;
    try {
      for (let next = waiting.shift(); next !== undefined && !stopped; next = waiting.shift())
        for (const effect of machine.step(next, clock.monotonic())) execute(effect);
    } finally {
      stepping = false;
    }
    arm();
  };

  arm();
  return {
    post,
    stop() {
      stopped = true;
      armed?.cancel();
    },
  };
}

/** The first of several deadlines; undefined if none is set. */
export function earliest(...deadlines: readonly (number | undefined)[]): number | undefined {
  let first: number | undefined;
  for (const at of deadlines) if (at !== undefined && (first === undefined || at < first)) first = at;
  return first;
}
