import type { Cancel, Clock } from './time/clock.js';

/** What every machine is told when its deadline has come. */
export interface Tick {
  readonly kind: 'tick';
}

/**
 * The logic of a daemon, or a part of it, as a state machine. It touches nothing itself: the same
 * events at the same times give the same effects, so that it can be simulated and replayed.
 */
export interface Machine<Event, Effect> {
  /**
   * Take an event and say what is to be done, in order.
   * @param now milliseconds of the monotonic clock
   */
  step(event: Event | Tick, now: number): readonly Effect[];
  /** When, on the monotonic clock, it wants a tick; undefined if it waits for events only. */
  readonly deadline: number | undefined;
}

/** A machine that runs: events go in here. */
export interface Running<Event> {
  post(event: Event): void;
  /** It gets no more events; what it asked for is no longer waited for. */
  stop(): void;
}

/**
 * Feed a machine with events and ticks, and carry out its effects. An event that an effect gives
 * rise to has its turn after the other effects of its step.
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
