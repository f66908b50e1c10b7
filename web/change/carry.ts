/** Carries an edit from the configuration that it was made on to a later one. */
import type { Purpose } from '../../cib/merge/decisions.js';
import { chainRenames, invertRenames, type Renames } from '../../cib/merge/recorded.js';
import type { Element } from '../../cib/xml/element.js';
import { mergeConfigurations, type Resolution } from '../../lib/editing/workspace.js';
import type { ValueEdit } from './request.js';

/** A draft at one moment. */
export interface DraftVersion {
  readonly cib: Element;
  /** Since the draft's base. */
  readonly renames?: Renames | undefined;
  /** The value of a form, or the lines of pcs, that have led to it. */
  readonly origin?: ValueEdit | readonly string[] | undefined;
}

/** @param inCluster those between the bases of the two */
export const renamesBetween = (from: DraftVersion, to: DraftVersion, inCluster: Renames = []): Renames =>
  chainRenames([invertRenames(from.renames ?? []), inCluster, to.renames ?? []]);

/**
 * `onto`, with the edit that leads from `before` to `after`.
 * `inCluster` has the renames between the bases of `before` and `onto`.
 * @throws MergeConflict
 */
export async function carried(
  [before, after]: readonly [DraftVersion, DraftVersion],
  onto: DraftVersion,
  resolution: Resolution,
  { inCluster, purpose = 'merge' }: { readonly inCluster?: Renames | undefined; readonly purpose?: Purpose } = {},
): Promise<DraftVersion> {
  const edit = { base: before.cib, cib: after.cib, renames: renamesBetween(before, after), purpose };
  const theirs = { cib: onto.cib, renames: renamesBetween(before, onto, inCluster) };
  const { cib, renames } = await mergeConfigurations(edit, theirs, resolution);
  return { cib, renames: chainRenames([onto.renames ?? [], renames]), origin: after.origin };
}
