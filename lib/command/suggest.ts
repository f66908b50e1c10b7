import type { OptionTable } from '../os/arguments/option.js';
import { OptionError, type UsageError } from '../os/arguments/parse.js';

/** A hint such as ` (did you mean --update?)` for an unknown option, or ''. */
export function suggest(error: UsageError, table: OptionTable): string {
  if (!(error instanceof OptionError) || error.fault !== 'unknown' || !error.isLong) return '';
  const near = nearest(error.option.slice(2), Object.keys(table));
  return near ? ` (did you mean --${near}?)` : '';
}

/** The closest candidate, ignoring case, if the word could be a typo of it. */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  let best: string | undefined;
  // At least one letter must match.
  let least = Math.min(word.length, Math.max(1, Math.floor(word.length / 3)) + 1);
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - word.length) >= least) continue;
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    if (distance < least) {
      best = candidate;
      least = distance;
    }
  }
  return best;
}

/** Whether a word can only be a typo of a name. `nearest` also suggests names that merely look alike. */
export function isNearMiss(word: string, name: string): boolean {
  const distance = editDistance(word.toLowerCase().replaceAll('_', '-'), name.toLowerCase().replaceAll('_', '-'));
  return distance <= Math.min(2, Math.floor(name.length / 7));
}

/** For example `unknown resource or node 'wbe' (did you mean web?)`. */
export function unknownIdText(kinds: readonly string[], id: string, known: readonly string[]): string {
  const near = nearest(
    id,
    known.filter((each) => each !== id),
  );
  const kind = kinds.join(', ').replace(/, (?=\w+$)/, ' or ');
  return `unknown ${kind} '${id}'${near === undefined ? '' : ` (did you mean ${near}?)`}`;
}

/** Like `nearest`, for names such as `ocf:heartbeat:IPaddr2`. The shared prefix does not count as similarity. */
export function nearestQualified(word: string, candidates: readonly string[]): string | undefined {
  const prefix = word.slice(0, word.lastIndexOf(':') + 1);
  const names = candidates.filter((each) => each.startsWith(prefix)).map((each) => each.slice(prefix.length));
  const near = nearest(word.slice(prefix.length), names);
  return near === undefined ? undefined : prefix + near;
}

/** Optimal string alignment: insertions, deletions, substitutions and swaps of neighbours. */
export function editDistance(a: string, b: string): number {
  const row = (length: number) => new Array<number>(length).fill(0);
  let before = row(b.length + 1);
  let previous = Array.from({ length: b.length + 1 }, (_, j) => j);
  let current = row(b.length + 1);
  for (let i = 1; i <= a.length; i++) {
    current[0] = i;
    for (let j = 1; j <= b.length; j++) {
      const cost = a[i - 1] === b[j - 1] ? 0 : 1;
      let least = Math.min(previous[j]! + 1, current[j - 1]! + 1, previous[j - 1]! + cost);
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) least = Math.min(least, before[j - 2]! + 1);
      current[j] = least;
    }
    [before, previous, current] = [previous, current, before];
  }
  return previous[b.length]!;
}
