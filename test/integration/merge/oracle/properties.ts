/** The promises of merge, undo and rollback. Each function returns those that a result breaks. */
import { gainedAccess } from './access.js';
import { comparable } from './comparable.js';
import { differences, type Facts, hidesOthers, objectsOf } from './facts.js';
import { type Apply, isReplayable, outcomes, replayStep } from './replay.js';
import { rollbackFaults } from './rollback.js';
import { allFacts, isAmbiguous, lostInResolution, misplaced, overwritten, unwritten } from './settings.js';
import { type State, type Step, type Versions, type Violation, violations } from './state.js';
import { invalidities } from './validity.js';

export interface Replayer {
  readonly apply: Apply;
  /** The same configuration in the schema of the versions. */
  normalize(state: State): Promise<State>;
}

function mismatches(expected: Facts, found: Facts): string[] {
  return differences(expected, found).map(
    (key) => `${key}: expected ${expected.get(key)?.value ?? '-'} | result ${found.get(key)?.value ?? '-'}`,
  );
}

/** What any result must be, even that of a resolved conflict. */
async function checkWritten(versions: Versions, prefix = ''): Promise<Violation[]> {
  const { mine, theirs, result } = versions;
  return [
    ...violations(`${prefix}the result is valid`, await invalidities(result, [mine, theirs])),
    ...violations(`${prefix}a side wrote every constraint, rule and permission`, unwritten(comparable(versions))),
  ];
}

/** @param output of the command that resolved all conflicts for one side */
export async function checkResolved(versions: Versions, output: string, prefix: string): Promise<Violation[]> {
  return [
    ...(await checkWritten(versions, prefix)),
    ...violations(`${prefix}no user gains access`, gainedAccess(versions)),
    ...violations(`${prefix}no change is lost without a warning`, lostInResolution(comparable(versions), output)),
  ];
}

/** How the result differs from the closest order of the commands; nothing if it equals one. */
async function unlikeAnyOrder(replayer: Replayer, all: AsyncIterable<State>, result: State): Promise<string[]> {
  let closest: string[] | undefined;
  for await (const outcome of all) {
    const found = mismatches((await replayer.normalize(outcome)).facts, result.facts);
    if (found.length === 0) return [];
    if (!closest || found.length < closest.length) closest = found;
  }
  return closest ?? ['the commands cannot be run in any order'];
}

export async function checkMerge(
  replayer: Replayer,
  versions: Versions,
  start: State,
  mine: readonly Step[],
  theirs: readonly Step[],
): Promise<Violation[]> {
  const compared = comparable(versions);
  const found = [
    ...(await checkWritten(versions)),
    ...violations('no user gains access', gainedAccess(versions)),
    ...violations('different changes to one setting conflict', overwritten(compared)),
  ];
  if (!isReplayable(mine) || !isReplayable(theirs)) {
    return [...found, ...violations("a merge keeps each side's changes", misplaced(compared))];
  }
  const all = outcomes(replayer.apply, start, theirs, mine);
  return [...found, ...violations('a merge equals some order', await unlikeAnyOrder(replayer, all, versions.result))];
}

/**
 * Undefined also if the command changes something there that it did not change originally, or does nothing. Grouping a resource
 * redirects its constraints, but not one that an undo brings back afterwards.
 */
async function replayAlike(apply: Apply, state: State, step: Step): Promise<State | undefined> {
  const next = await replayStep(apply, state, step);
  const original = new Set(differences(step.before.facts, step.after.facts));
  const isAlike = (key: string): boolean =>
    original.has(key) || (state.facts.get(key) ?? next?.facts.get(key))?.form === 'order';
  const isIgnored =
    next?.means(state) &&
    ![...original].every((key) => state.facts.get(key)?.value === step.after.facts.get(key)?.value);
  return next && !isIgnored && differences(state.facts, next.facts).every(isAlike) ? next : undefined;
}

/**
 * Which set a tool writes to depends on the sets that exist. So a later command can leave a hidden second definition
 * of a setting that it would not have left without the undone change. The undo keeps it, behind the same value.
 */
function withLaterDefinitions(alone: Facts, { base, theirs }: Versions): Facts {
  const later = new Map([...theirs.facts].filter(([key, { value }]) => base.facts.get(key)?.value !== value));
  return new Map(
    [...alone].map(([key, fact]) => [key, (hidesOthers(later.get(key), fact.value) && later.get(key)) || fact]),
  );
}

/** @param versions `base` has the change, `mine` is from before it, and `theirs` has the later changes too */
export async function checkUndo(
  replayer: Replayer,
  versions: Versions,
  start: State,
  later: readonly Step[],
): Promise<Violation[]> {
  const found = [
    ...(await checkWritten(versions, 'undo: ')),
    ...violations('undo: no user gains access', gainedAccess(versions)),
  ];
  const inputs = comparable(versions);
  const isUnclear = [...allFacts(inputs).keys()].some((key) => isAmbiguous(key, inputs));
  let alone = isReplayable(later) && !isUnclear ? start : undefined;
  for (const step of later) alone &&= await replayAlike(replayer.apply, alone, step);
  if (alone) {
    const expected = withLaterDefinitions((await replayer.normalize(alone)).facts, versions);
    const details = mismatches(expected, versions.result.facts);
    return [...found, ...violations('undo equals the later commands alone', details)];
  }
  // A change to an object that was deleted later needs no undoing.
  const compared = comparable(versions);
  const deleted = [...objectsOf(compared.base)].filter((id) => !compared.theirs.has(id));
  const mine = new Map([...compared.mine].filter(([, { owner }]) => !deleted.includes(owner)));
  return [...found, ...violations('undo keeps the later changes', misplaced({ ...compared, mine }))];
}

/** @param versions as for an undo */
export async function checkRollback(versions: Versions): Promise<Violation[]> {
  const { lost, dropped, kept } = rollbackFaults(versions);
  return [
    ...(await checkWritten(versions, 'rollback: ')),
    ...violations('rollback: no user gains access', gainedAccess(versions, true)),
    ...violations('rollback loses no earlier object', lost),
    ...violations('rollback keeps the later changes', dropped),
    ...violations('rollback reverts the trial', kept),
  ];
}
