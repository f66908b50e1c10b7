import { secretNamesWith } from '../../cib/options/secrets.js';
import type { Element } from '../../cib/xml/element.js';
import { snapshotAgents } from '../../lib/agents/snapshot.js';
import { glob } from '../../lib/editing/glob.js';
import type { PlacedDraft } from '../../lib/editing/objects.js';
import type { Session } from '../session.js';

/**
 * Names of attributes whose values are not shown: those that a command names, otherwise the built-in ones and those
 * of the user's options. Undefined if that option is empty.
 */
export async function secretNames(session: Session, given: readonly string[] = []): Promise<RegExp | undefined> {
  const usual = (await session.preferences()).get('core.obscure_pattern').split(/[\s|]+/);
  const patterns = (given.length > 0 ? given : usual).filter((pattern) => pattern !== '');
  if (patterns.length === 0) return undefined;
  if (given.length === 0) return secretNamesWith(patterns.map(glob));
  return new RegExp(patterns.map((pattern) => glob(pattern).source).join('|'));
}

/** On a snapshot, the passwords in a file count as the masked ones. */
export async function maskAsInSnapshot({ env }: Session, cib: Element, drafts: readonly PlacedDraft[]): Promise<void> {
  if (!snapshotAgents(env)) return;
  const { keepMasks } = await import('../../lib/editing/masked-cib.js');
  keepMasks(
    cib,
    drafts.map(({ element }) => element),
  );
}
