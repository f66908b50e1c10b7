/** A state machine reached a state that its design rules out: a bug, never bad input. */
export class InvariantViolation extends Error {
  override readonly name = 'InvariantViolation';
}

/**
 * Assert an invariant of a state machine. The violation propagates out of the current step, so none of that step's
 * effects is carried out. It fails a simulation run; a daemon logs it and exits, and the launcher respawns it.
 *
 * @param claim what must hold; a function if the text is costly to build
 */
export function invariant(holds: unknown, claim: string | (() => string)): asserts holds {
  if (holds) return;
  throw new InvariantViolation(`Invariant violated: ${typeof claim === 'string' ? claim : claim()}`);
}
