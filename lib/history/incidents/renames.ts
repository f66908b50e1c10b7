/** To the scheduler, a renamed resource is deleted and another one created. This tells the two cases apart. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { renamesBetween } from '../../editing/changes.js';
import { isOrdered, type Outage } from './outages.js';
import type { Replays } from './replay/replays.js';
import type { Transitions } from './transitions.js';

/** The id that a resource got in the change that stopped it, if the inputs around that change show one. */
export async function newIdOf(
  { resource, node, onset }: Outage,
  transitions: Transitions,
  replays: Replays,
): Promise<string | undefined> {
  if (onset.kind !== 'action' || !isOrdered(onset)) return undefined;
  const transition = transitions.of(onset);
  const verdict = transition && (await replays.explain({ ...onset, node }, transition));
  if (!verdict || 'gap' in verdict) return undefined;
  return renamesBetween(verdict.before.cib, verdict.after.cib).get(withoutInstance(resource));
}
