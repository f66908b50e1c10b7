/**
 * What a rollback must leave. In the terms of a merge, `base` is the configuration with the trial, `mine` the one
 * before the trial, and `theirs` the one after the later changes. There are no conflicts: the later change stays.
 */
import { comparable } from './comparable.js';
import { AND_ALSO, differences, edits, type Fact, type Facts, objectsOf } from './facts.js';
import { allFacts, type Compared, explain, familyOf, isAmbiguous, valuesOf } from './settings.js';
import type { Versions } from './state.js';

const LABELS = ['trial', 'before', 'later', 'result'];
const CONTAINERS = new Set(['group', 'clone', 'master', 'tag']);

/** What a fencing level, a permission or a mapping applies to. */
const placeOf = (entry: string): string => entry.replace(/\b(?:devices|kind|internal-port|options)=\S+ /g, '');

/** The later version of each fact that was changed later, and the version before the trial of all others. */
function expectedFacts({ base, mine, theirs }: Compared): Facts {
  const expected = new Map(mine);
  for (const key of edits(base, theirs)) {
    const fact = theirs.get(key);
    if (fact) expected.set(key, fact);
    else expected.delete(key);
  }
  return expected;
}

/** Whether an object has lost what it needs: all its members, its template, or an object that it constrains. */
function cannotExist(object: string, expected: Facts, lost: ReadonlySet<string>): boolean {
  const needs = [`${object} agent`, `${object} says`].flatMap((key) => expected.get(key)?.mentions ?? []);
  if (needs.some((id) => lost.has(id))) return true;
  if (!CONTAINERS.has(expected.get(object)?.value ?? '')) return false;
  const isMember = (id: string): boolean =>
    expected.get(`${id} parent`)?.value === object || expected.has(`${object} has ${id}`);
  return ![...objectsOf(expected)].some((id) => isMember(id) && !lost.has(id));
}

/** The objects that must go, and those that may go because they depend on them. */
function lostObjects(versions: Compared, expected: Facts): { removed: Set<string>; lost: Set<string> } {
  const removed = new Set([...objectsOf(versions.base)].filter((id) => !expected.has(id)));
  const lost = new Set(removed);
  for (let size = -1; size !== lost.size; ) {
    size = lost.size;
    for (const object of objectsOf(expected)) if (cannotExist(object, expected, lost)) lost.add(object);
    for (const [key, { value }] of allFacts(versions)) {
      if (key.endsWith(' is in') && (lost.has(value) || !expected.has(key))) lost.add(key.slice(0, 2));
    }
  }
  return { removed, lost };
}

/**
 * Entries that the trial added or removed, where a later change edited or removed one of the trial's entries, or put
 * another in the same place. Such an entry can count as the trial's or as later work, so either outcome is accepted.
 */
function contestedEntries(versions: Compared, states: Versions): Set<string> {
  const { base, mine, theirs } = versions;
  const all = allFacts(versions);
  const isEntry = (key: string): boolean => all.get(key)?.entry === key;
  const family = (key: string): string => familyOf(all.get(key) as Fact);
  const ofTrial = differences(base, mine).filter(isEntry);
  const editedLater = new Set(edits(base, theirs).map((key) => all.get(key)?.entry));
  const families = new Set(ofTrial.filter((key) => editedLater.has(key)).map(family));
  const editedByTrial = differences(base, mine).map((key) => all.get(key)?.entry);
  const removedLater = editedByTrial.filter((key) => key !== undefined && base.has(key) && !theirs.has(key));
  const placesTaken = new Set(differences(base, theirs).filter(isEntry).map(placeOf));
  // An entry cannot return if what it refers to was deleted later.
  for (const [key, { entry, mentions }] of states.mine.facts) {
    const cannotReturn = key === entry && mentions.some((id) => base.has(id) && !theirs.has(id));
    if (cannotReturn) placesTaken.add(placeOf(key));
  }
  const isContested = (key: string): boolean => families.has(family(key)) || placesTaken.has(placeOf(key));
  return new Set([...ofTrial.filter(isContested), ...(removedLater as string[])]);
}

export function rollbackFaults(states: Versions): { lost: string[]; dropped: string[]; kept: string[] } {
  const versions = comparable(states);
  const expected = expectedFacts(versions);
  const { removed, lost } = lostObjects(versions, expected);
  const contested = contestedEntries(versions, states);
  const isRight = (key: string, { owner, form, entry }: Fact): boolean => {
    const wanted = expected.get(key);
    const found = versions.result.get(key);
    if (removed.has(owner)) return found === undefined;
    if (form === 'order') return !wanted || !found || wanted.value === found.value || isOrderContested(owner, versions);
    if (lost.has(owner)) return key !== owner || found !== undefined || !existsOnItsOwn(owner, versions.mine, lost);
    if (wanted?.mentions.some((id) => lost.has(id)) || (entry !== undefined && contested.has(entry))) return true;
    if (isHeld(key, removed, versions) || isRedefined(key, versions)) return true;
    // Deleting a member is a later change to a constraint, which may then stay as it is.
    const [trial, later, result] = [states.base, states.theirs, states.result].map(
      ({ facts }) => facts.get(key)?.value,
    );
    // A later value hides the trial's definition, which goes if the trial had moved it to another set.
    if (later === [result, trial].join(AND_ALSO)) return true;
    return wanted?.value === found?.value || (later !== trial && result === later) || isAmbiguous(key, versions);
  };
  const faults = { lost: [] as string[], dropped: [] as string[], kept: [] as string[] };
  for (const [key, fact] of allFacts(versions)) {
    if (isRight(key, fact)) continue;
    const [trial, before, later, result] = valuesOf(key, versions);
    const isLost = key === fact.owner && before !== undefined && later !== undefined && result === undefined;
    faults[isLost ? 'lost' : later === trial ? 'kept' : 'dropped'].push(explain(key, versions, LABELS));
  }
  return faults;
}

/** A setting that was defined later in another set of its object does not return: it could hide the later value. */
function isRedefined(key: string, { base, theirs, result }: Compared): boolean {
  const setting = (each: string): string => each.replace(/#\S+/, '');
  const isRival = (other: string): boolean => other !== key && theirs.has(other) && setting(other) === setting(key);
  return !theirs.has(key) && !result.has(key) && differences(base, theirs).some(isRival);
}

/** A resource that was stopped or unmanaged through one of the trial's containers stays so without it. */
function isHeld(key: string, removed: ReadonlySet<string>, { theirs, result }: Compared): boolean {
  const [, object = '', setting] = /^(\w+) (meta_attributes (?:target-role|is-managed|maintenance))$/.exec(key) ?? [];
  for (let at = theirs.get(`${object} parent`)?.value; at && removed.has(at); at = theirs.get(`${at} parent`)?.value) {
    if (result.has(key) && theirs.get(`${at} ${setting}`)?.value === result.get(key)?.value) return true;
  }
  return false;
}

/** A constraint that was made to depend on the trial's objects can still return to its earlier form. */
function existsOnItsOwn(object: string, before: Facts, lost: ReadonlySet<string>): boolean {
  return before.get(`${object} says`)?.mentions.every((id) => !lost.has(id)) ?? false;
}

/**
 * When both rearranged the members of an object, no order may satisfy both. Where a tag names a member twice, the facts
 * know only its first place, so they cannot tell who rearranged what.
 */
function isOrderContested(object: string, { base, mine, theirs }: Compared): boolean {
  const repeatsMember = (facts: Facts): boolean =>
    [...facts].some(([key, { definitions }]) => key.startsWith(`${object} has `) && definitions !== undefined);
  const rearranges = (side: Facts): boolean =>
    differences(base, side).some((key) => side.get(key)?.form === 'order' && side.get(key)?.owner === object);
  return [base, mine, theirs].some(repeatsMember) || [mine, theirs].every(rearranges);
}
