/**
 * Runs both sides' commands one after the other, in every order that keeps each side's own.
 *
 * - A command calls each object by the name that it has at that point, so it follows the other side's renames. An id
 *   that the user looked up (`{{XPATH}}`) is looked up again.
 * - A command that failed or changed nothing on its own side is left out: a merge cannot know of it.
 * - A command that fails in the replay ends that order, unless its effect is there already, as when both sides
 *   create the same object.
 * - A command is not repeated if the other side has reached exactly its result: a second deletion of a setting would
 *   hit the next definition.
 * - Some sides cannot be replayed (`isReplayable`). Their merges are checked fact by fact instead.
 */
import type { Command } from '../run/command.js';
import { differences, edits, hidesOthers } from './facts.js';
import { namesIn, translate } from './names.js';
import type { State, Step } from './state.js';

/** Run a command on a CIB; undefined if it fails. */
export type Apply = (state: State, command: Command) => Promise<State | undefined>;

/** A side that reverts its own edit leaves no trace of it, as with a command that changes nothing. */
export function revertsItself(steps: readonly Step[]): boolean {
  const first = steps[0];
  const last = steps.at(-1);
  if (!first || !last) return false;
  const net = new Set(edits(first.before.facts, last.after.facts));
  // A second definition makes a net edit of a setting whose first one was deleted and then restored.
  const isUndone = ({ after }: Step, key: string): boolean =>
    !net.has(key) ||
    (!after.facts.has(key) && hidesOthers(last.after.facts.get(key), first.before.facts.get(key)?.value));
  return steps.some((step) => edits(step.before.facts, step.after.facts).some((key) => isUndone(step, key)));
}

/** Adding a member after the last one leaves the same group as appending it, but not in a replay. */
function appendsAfter({ command, before }: Step): boolean {
  const anchor = /after (\w+)/.exec(command.line)?.[1];
  return (
    anchor !== undefined &&
    before.cib.some((group) => group.name === 'group' && group.elements('primitive').at(-1)?.id === anchor)
  );
}

/** An upgrade splits a constraint into several with ids of its own, which a replay cannot follow through a rename. */
const namesUpgradedPart = ({ command }: Step): boolean => command.line.includes('pcmk__');

/** A replaced statement means only its differences, but running it would also revert the other side's edits. */
export const isReplayable = (steps: readonly Step[]): boolean =>
  !steps.some((step) => step.command.replaces || appendsAfter(step) || namesUpgradedPart(step)) &&
  !revertsItself(steps);

export async function replayStep(apply: Apply, state: State, step: Step): Promise<State | undefined> {
  const { command, before, after } = step;
  if (state === before) return after;
  if (edits(state.facts, after.facts).length === 0) return state;
  const names = namesIn(state.cib);
  const input = command.input === undefined ? {} : { input: translate(command.input, names) };
  const next = await apply(state, { ...command, line: translate(command.line, names), ...input });
  if (next) return next;
  const effects = differences(before.facts, after.facts).filter((key) => after.facts.get(key)?.form !== 'order');
  const isThere = (key: string): boolean => {
    const found = state.facts.get(key);
    const wanted = after.facts.get(key)?.value;
    return found?.value === wanted || hidesOthers(found, wanted);
  };
  return effects.every(isThere) ? state : undefined;
}

/** The outcome of every order that can be run, starting with all of `one` before `other`. */
export async function* outcomes(
  apply: Apply,
  state: State,
  one: readonly Step[],
  other: readonly Step[],
): AsyncGenerator<State> {
  if (one.length + other.length === 0) yield state;
  const afterOne = one[0] && (await replayStep(apply, state, one[0]));
  if (afterOne) yield* outcomes(apply, afterOne, one.slice(1), other);
  const afterOther = other[0] && (await replayStep(apply, state, other[0]));
  if (afterOther) yield* outcomes(apply, afterOther, one, other.slice(1));
}
