import type { Element } from '../xml/element.js';
import { applyPatch } from './apply.js';
import { diff } from './diff.js';
import { type PatchChange, type Patchset, VERSION_ATTRIBUTES } from './patchset.js';

/** Root attributes that are updated automatically, and so are not part of a user's change. */
export const BOOKKEEPING: ReadonlySet<string> = new Set([
  ...VERSION_ATTRIBUTES,
  'cib-last-written',
  'update-origin',
  'update-client',
  'update-user',
]);

/**
 * Recompute a patchset for the current version of a CIB.
 * @throws CibError `diff_failed` if the patchset no longer applies
 */
export function rebase(current: Element, { changes }: Patchset): Patchset {
  const rootChanges = changes.filter(modifiesRoot);
  const otherChanges = changes.filter((change) => !modifiesRoot(change));
  const wanted = applyPatch(current.clone(), { changes: otherChanges });
  for (const { name, value } of rootChanges.flatMap((change) =>
    change.operation === 'modify' ? change.attributes : [],
  )) {
    if (BOOKKEEPING.has(name)) continue;
    if (value === undefined) wanted.unset(name);
    else wanted.set(name, value);
  }
  // A versioned patchset must have a newer target. Performing it then increments the epoch.
  wanted.set('num_updates', String(Number(current.get('num_updates') ?? 0) + 1));
  return diff(current, wanted, { exact: true });
}

const modifiesRoot = ({ operation, path }: PatchChange): boolean => operation === 'modify' && path === '/cib';

/** Whether a change affects only the root's version and last writer. */
export const isBookkeeping = (change: PatchChange): boolean =>
  change.operation === 'modify' &&
  change.path === '/cib' &&
  change.attributes.every(({ name }) => BOOKKEEPING.has(name));
