/** Distinguishes a rename from a deletion. The scheduler sees a rename as a deletion and a creation. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { renamesIn } from '../../../cib/merge/recorded.js';
import { renamesBetween } from '../../editing/objects.js';
import { commitsBetween } from './causes/commits.js';
import type { Fact } from './evidence.js';
import { isScheduledStop, type Outage } from './outages.js';
import type { Replays } from './replay/replays.js';
import type { Transitions } from './transitions.js';

/** The id that a resource got in the change that stopped it, if the inputs around that change show one. */
export async function newIdOf(
  { resource, node, onset }: Outage,
  transitions: Transitions,
  replays: Replays,
  facts: readonly Fact[],
): Promise<string | undefined> {
  if (onset.kind !== 'action' || !isScheduledStop(onset)) return undefined;
  const transition = transitions.of(onset);
  const replay = transition && (await replays.explain({ ...onset, node }, transition));
  if (!replay || 'gap' in replay) return undefined;
  const recorded = renamesIn(commitsBetween(replay, facts));
  return renamesBetween(replay.before.cib, replay.after.cib, recorded).get(withoutInstance(resource));
}
