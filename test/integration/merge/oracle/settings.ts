/** Checks that compare the result with both sides fact by fact, without running a command. */
import { differences, edits, type Fact, type Facts } from './facts.js';
import type { Versions } from './state.js';

export type Compared = Readonly<Record<keyof Versions, Facts>>;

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

/** Facts of the result that are not what the one side that changed them made of them. */
export function misplaced(versions: Compared): string[] {
  const isRight = (key: string, { form }: Fact): boolean => {
    const [base, mine, theirs, result] = valuesOf(key, versions);
    const changed = [mine, theirs].filter((value) => value !== base && (form !== 'order' || value !== undefined));
    if (form === 'order' && (result === undefined || (base === undefined && changed.length === 0))) return true;
    if (isAmbiguous(key, versions)) return true;
    return changed.length === 0 ? result === base : changed.every((value) => value === result);
  };
  return [...allFacts(versions)].filter(([key, fact]) => !isRight(key, fact)).map(([key]) => explain(key, versions));
}

/**
 * The changes that a resolved conflict lost unnoticed: the warnings name neither their object nor one that they
 * refer to.
 */
export function lostInResolution(versions: Compared, output: string): string[] {
  const { base, result } = versions;
  const all = allFacts(versions);
  const warnings = output.split('\n').filter((line) => line.includes('discarding'));
  const isNamed = (object: string): boolean =>
    warnings.some((line) => !/^[a-z]{2}$/.test(object) || new RegExp(`\\b${object}\\d?\\b`).test(line));
  const lostOf = (side: Facts): string[] =>
    differences(base, side).filter((key) => {
      const wanted = side.get(key)?.value;
      const found = result.get(key)?.value;
      const isMootOrder = all.get(key)?.form === 'order' && (wanted === undefined || found === undefined);
      return wanted !== found && !isMootOrder && !isAmbiguous(key, versions);
    });
  const isReported = (key: string): boolean => {
    const { owner, mentions } = all.get(key) as Fact;
    return [owner, ...mentions].some(isNamed);
  };
  return [...lostOf(versions.mine), ...lostOf(versions.theirs)]
    .filter((key) => !isReported(key))
    .map((key) => explain(key, versions));
}
