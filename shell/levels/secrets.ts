import type { Element } from '../../cib/xml/element.js';
import { snapshotAgents } from '../../daemon/agents/snapshot.js';
import { glob } from '../../tools/configuration/glob.js';
import type { PlacedDraft } from '../../tools/configuration/objects.js';
import type { Session } from '../session.js';

/**
 * Names of attributes whose values are not shown: those that a command names, otherwise those of the
 * user's options. Undefined if there are none.
 */
export async function secretNames(session: Session, given: readonly string[] = []): Promise<RegExp | undefined> {
  const usual = (await session.preferences()).get('core.obscure_pattern').split(/[\s|]+/);
  const patterns = (given.length > 0 ? given : usual).filter((pattern) => pattern !== '');
  return patterns.length === 0 ? undefined : new RegExp(patterns.map((pattern) => glob(pattern).source).join('|'));
}

/** On a snapshot, the passwords in a file count as the masked ones. */
export async function maskAsInSnapshot({ env }: Session, cib: Element, drafts: readonly PlacedDraft[]): Promise<void> {
  if (!snapshotAgents(env)) return;
  const { keepMasks } = await import('../../tools/prediction/masking.js');
  keepMasks(
    cib,
    drafts.map(({ element }) => element),
  );
}
