import type { Element } from '../../cib/xml/element.js';
import { snapshotAgents } from '../../lib/agents/snapshot.js';
import { glob } from '../../lib/command/glob.js';
import { keepMasks, type PlacedDraft } from '../../lib/editing/objects.js';
import { obscuredNames } from '../input-mask.js';
import type { Session } from '../session.js';

/**
 * A pattern for the names of attributes to mask. Uses the `given` globs if there are any, otherwise the built-in
 * names plus `core.obscure_pattern`. Undefined if no globs are given and that option is empty.
 */
export async function secretNames(session: Session, given: readonly string[] = []): Promise<RegExp | undefined> {
  if (given.length === 0) return obscuredNames((await session.preferences()).get('core.obscure_pattern'));
  const patterns = given.filter((pattern) => pattern !== '');
  if (patterns.length === 0) return undefined;
  return new RegExp(patterns.map((pattern) => glob(pattern).source).join('|'));
}

/** A snapshot's passwords are masked, so mask them in the drafts too. Otherwise they would appear as changes. */
export async function maskAsInSnapshot({ env }: Session, cib: Element, drafts: readonly PlacedDraft[]): Promise<void> {
  if (!snapshotAgents(env)) return;
  keepMasks(
    cib,
    drafts.map(({ element }) => element),
  );
}
