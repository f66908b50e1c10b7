import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Element } from '../../../cib/xml/element.js';
import type { InstalledScheduler } from '../../clients/cib/capabilities.js';
import { heldCopy } from '../live/held.js';
import { resourcesToStop } from '../live/removed.js';
import type { Effect, Impact } from './impact.js';
import { predict } from './predict.js';

interface Removal {
  /** The resources that the change deletes or renames. */
  readonly ids: readonly string[];
  readonly before: Element;
  readonly after: Element;
}

/** Adds the effects of stopping the removed resources before the commit: their dependants restart. */
export async function withOrderedStops(
  impact: Impact,
  { ids, before, after }: Removal,
  now: number,
  installed: InstalledScheduler | undefined,
): Promise<Impact> {
  const stopped = await resourcesToStop(ids, before, after, now);
  if (stopped.length === 0) return impact;
  const { effects } = await predict(before, heldCopy(before, stopped), now, installed);
  const known = new Set(
    impact.effects.filter(({ interrupts }) => interrupts).map(({ subject }) => withoutInstance(subject)),
  );
  const cause = `${stopped.join(', ')} must stop before the change`;
  const further = effects
    .filter(({ subject, interrupts, blocked }) => interrupts && !blocked && !known.has(withoutInstance(subject)))
    .map((effect): Effect => ({ ...effect, what: effect.what === 'Stop' ? 'Restart' : effect.what, cause }));
  return further.length === 0 ? impact : { ...impact, effects: [...impact.effects, ...further], interrupts: true };
}
