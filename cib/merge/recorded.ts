/**
 * A front end's record of facts that a comparison of configurations cannot show: which objects it renamed, and which
 * it really deleted. A record may be incomplete, because other tools keep none; the merge infers the rest.
 */
import type { Version } from '../operations/request.js';

/** An object's id before and after a change. `after` is undefined for a deletion, and `before` for a creation. */
export type Rename = readonly [before: string | undefined, after: string | undefined];

/** The renames of one change. They happen at once, so two objects can swap their ids. */
export type Renames = readonly Rename[];

/** Combines the renames of consecutive changes. */
export function chainRenames(changes: Iterable<Renames>): Renames {
  const firstIds = new Map<string, string | undefined>();
  const vacated = new Set<string>();
  const deleted: Rename[] = [];
  const firstIdOf = (id: string | undefined): string | undefined => {
    if (id === undefined) return undefined;
    const first = firstIds.get(id);
    if (firstIds.delete(id)) return first;
    // If the id's original owner was already renamed or deleted, the id now belongs to a new object.
    return vacated.size < vacated.add(id).size ? id : undefined;
  };
  for (const change of changes) {
    for (const [first, after] of change.map(([before, after]): Rename => [firstIdOf(before), after])) {
      if (after !== undefined) firstIds.set(after, first);
      else if (first !== undefined) deleted.push([first, undefined]);
    }
  }
  const renamed = [...firstIds].map(([after, first]): Rename => [first, after]);
  return [...deleted, ...renamed.filter(([first, after]) => first !== after)];
}

/** The renames of the inverse change. */
export const invertRenames = (renames: Renames): Renames => renames.map(([before, after]) => [after, before]);

/** Maximum length of a stored record. A longer one is omitted. */
export const MAX_RENAMES_LENGTH = 100_000;

/** The stored form: `old>new deleted> >created`. Undefined if there is nothing to store. */
export function formatRenames(renames: Renames = []): string | undefined {
  const text = renames
    .filter((ids) => ids.every((id) => id === undefined || /^[^\s>]+$/.test(id)))
    .map(([before = '', after = '']) => `${before}>${after}`)
    .join(' ');
  return text === '' || text.length > MAX_RENAMES_LENGTH ? undefined : text;
}

/** Parse the stored form, skipping malformed words. */
export function parseRenames(text: unknown): Renames {
  if (typeof text !== 'string') return [];
  return text.split(' ').flatMap((word): Rename[] => {
    const [before, after, ...more] = word.split('>');
    return after === undefined || more.length > 0 || word === '>' ? [] : [[before || undefined, after || undefined]];
  });
}

/** The combined renames of consecutive journal entries. */
export const renamesIn = (entries: readonly { readonly renames?: string | undefined }[]): Renames =>
  chainRenames(entries.map(({ renames }) => parseRenames(renames)));

/** The renames of one change, and the combined renames of all later changes. */
export interface RecordedAround {
  readonly change: Renames;
  readonly later: Renames;
}

/** @returns undefined if the entries of the journal lack the change that led to this version */
export function recordedAround(
  entries: readonly { readonly renames?: string; readonly to: Version }[],
  { adminEpoch, epoch }: Pick<Version, 'adminEpoch' | 'epoch'>,
): RecordedAround | undefined {
  const at = entries.findIndex(({ to }) => to.adminEpoch === adminEpoch && to.epoch === epoch);
  return at < 0 ? undefined : { change: parseRenames(entries[at]?.renames), later: renamesIn(entries.slice(at + 1)) };
}
