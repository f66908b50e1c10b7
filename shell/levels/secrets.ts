import { firstOf } from '../../cib/order/lists.js';
import type { Element } from '../../cib/xml/element.js';
import { snapshotAgents } from '../../lib/agents/snapshot.js';
import { obscuredNames } from '../../lib/command/crm-conf.js';
import { glob } from '../../lib/command/glob.js';
import { keepMasks, type PlacedDraft } from '../../lib/editing/objects.js';
import type { Session } from '../session.js';

const MAX_NAMED_OBJECTS = 5;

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
export async function maskAsInSnapshot(session: Session, cib: Element, drafts: readonly PlacedDraft[]): Promise<void> {
  if (!snapshotAgents(session.env)) return;
  const owners = keepMasks(
    cib,
    drafts.map(({ element }) => element),
  );
  if (owners.length === 0) return;
  const assumption = `this assumes that the secrets of ${firstOf(owners, MAX_NAMED_OBJECTS)} are unchanged`;
  session.say('warning', `${assumption}: the snapshot masks them, and a new value can restart a resource`);
}
