/** Checks that compare the result with both sides fact by fact, without running a command. */
import { differences, edits, type Fact, type Facts, factsOf, objectsOf } from './facts.js';
import type { Versions } from './state.js';

export type Compared = Readonly<Record<keyof Versions, Facts>>;

/** The facts of all versions, without the members of resource sets and fencing levels that a side deleted. */
export function withoutDeletedMembers({ base, mine, theirs, result }: Versions): Compared {
  const gone = new Set(
    [...objectsOf(base.facts)].filter((id) => !result.facts.has(id) && !(mine.facts.has(id) && theirs.facts.has(id))),
  );
  const read = ({ cib, facts }: Versions['base']): Facts => (gone.size === 0 ? facts : factsOf(cib, gone));
  return { base: read(base), mine: read(mine), theirs: read(theirs), result: read(result) };
}

export const valuesOf = (key: string, { base, mine, theirs, result }: Compared): (string | undefined)[] =>
  [base, mine, theirs, result].map((facts) => facts.get(key)?.value);

export function explain(key: string, versions: Compared, labels = ['base', 'mine', 'theirs', 'result']): string {
  const values = valuesOf(key, versions).map((value, at) => `${labels[at]} ${value ?? '-'}`);
  return `${key}: ${values.join(' | ')}`;
}

export function allFacts({ base, mine, theirs, result }: Compared): Map<string, Fact> {
  return new Map([...result, ...theirs, ...mine, ...base]);
}

/** Constraints, rules, permissions, mappings and fencing levels of the result that neither side has. */
export function unwritten(versions: Compared): string[] {
  const isWritten = (key: string, value: string): boolean =>
    [versions.mine, versions.theirs].some((side) => side.get(key)?.value === value);
  return [...versions.result]
    .filter(([key, { form, value }]) => form === 'whole' && !isWritten(key, value))
    .map(([key]) => explain(key, versions));
}

/** Where a setting or entry is defined twice, each side may have edited another definition. */
export function isAmbiguous(key: string, { base, mine, theirs }: Compared): boolean {
  // All unconditional sets count as one, which has no single position if both sides added some.
  const isPooledOrder = / first of \w+_\w+, /.test(key) && !base.has(key);
  if (!isPooledOrder && [base, mine, theirs].every((facts) => facts.get(key)?.definitions === undefined)) return false;
  return [mine, theirs].every((side) => edits(base, side).includes(key));
}

/** Facts to which the sides gave different new values. Either order of their commands would lose one silently. */
export function overwritten(versions: Compared): string[] {
  return differences(versions.base, versions.mine)
    .filter((key) => {
      const [base, mine, theirs] = valuesOf(key, versions);
      if (mine === undefined || theirs === undefined || isAmbiguous(key, versions)) return false;
      return theirs !== base && theirs !== mine;
    })
    .map((key) => explain(key, versions));
}

export const familyOf = ({ owner, kind }: Fact): string => `${owner} ${kind}`;

/**
 * Where a side removed one entry and added another, it may have changed what identifies the entry: the interval of
 * an operation, the address of a recipient or the rule of a set. A merge may follow that, and the canonical form
 * cannot, so the settings within those entries are not compared.
 */
export function reidentified(base: Facts, side: Facts): Set<string> {
  const entriesOnlyIn = (one: Facts, other: Facts) =>
    [...one].filter(([key, { entry }]) => key === entry && !other.has(key));
  const [removed, added] = [entriesOnlyIn(base, side), entriesOnlyIn(side, base)];
  const paired = (some: typeof added, others: typeof added) =>
    some.filter(([, fact]) => others.some(([, other]) => familyOf(other) === familyOf(fact)));
  return new Set([...paired(removed, added), ...paired(added, removed)].map(([key]) => key));
}

/** Facts of the result that are not what the one side that changed them made of them. */
export function misplaced(versions: Compared): string[] {
  const unsure = new Set([versions.mine, versions.theirs].flatMap((side) => [...reidentified(versions.base, side)]));
  const isRight = (key: string, { form, entry }: Fact): boolean => {
    const [base, mine, theirs, result] = valuesOf(key, versions);
    const changed = [mine, theirs].filter((value) => value !== base && (form !== 'order' || value !== undefined));
    if (form === 'order' && (result === undefined || (base === undefined && changed.length === 0))) return true;
    if (entry !== undefined && entry !== key && unsure.has(entry)) return true;
    if (isAmbiguous(key, versions)) return true;
    return changed.length === 0 ? result === base : changed.every((value) => value === result);
  };
  return [...allFacts(versions)].filter(([key, fact]) => !isRight(key, fact)).map(([key]) => explain(key, versions));
}
