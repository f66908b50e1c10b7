import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Conflict, Party } from '../../../cib/merge/conflict.js';
import type { Purpose } from '../../../cib/merge/decisions.js';
import type { Merged } from '../../../cib/merge/merge.js';
import type { Element } from '../../../cib/xml/element.js';
import { MergeConflict } from './merge-conflict.js';

/** The side that wins all conflicts, or a choice for each. Undefined leaves a conflict unresolved. */
export type Resolution = Party | ((conflict: Conflict) => Party | undefined) | undefined;

/**
 * Apply the edits between `base` and `mine` to `theirs`. Only the root and the configuration are merged.
 * @returns a CIB that may be `mine` itself
 * @throws MergeConflict with the unresolved conflicts
 */
export async function mergeConfigurations(
  base: Element,
  mine: Element,
  theirs: Element,
  resolution?: Resolution,
  purpose?: Purpose,
): Promise<Merged> {
  if (isSameConfiguration(base, theirs)) return { cib: mine, conflicts: [], discarded: { mine: [], theirs: [] } };
  const { mergeThreeWay } = await import('../../../cib/merge/merge.js');
  const unresolved: Conflict[] = [];
  const resolve = (conflict: Conflict): Party => {
    const winner = typeof resolution === 'function' ? resolution(conflict) : resolution;
    if (!winner) unresolved.push(conflict);
    return winner ?? 'mine';
  };
  const merged = mergeThreeWay({ base, mine, theirs }, { resolve, purpose });
  if (unresolved.length > 0) throw new MergeConflict(unresolved);
  return merged;
}
