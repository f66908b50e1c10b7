/** Which side of a split can be the first to fence the others. */
import type { PlayedTransition } from '../../player/play.js';

interface Contender {
  readonly side: { readonly members: readonly string[] };
  readonly fencings: PlayedTransition['fencings'];
}

export interface RaceResult {
  /** The partitions that fence first; more than one if they fence each other simultaneously. */
  readonly first: readonly Contender[];
  /** Set if another result is possible. */
  readonly condition?: string;
  readonly assumption?: string | undefined;
}

/**
 * A partition wins only once its last target is fenced, but its first fencing action can already stop another
 * partition.
 */
const earliest = ({ fencings }: Contender): number => Math.min(...fencings.map(({ min }) => min));
const latest = ({ fencings }: Contender): number => Math.max(...fencings.map(({ max }) => max));

export function firstToFence(all: readonly Contender[]): RaceResult[] {
  const contenders = all.filter(({ fencings }) => fencings.length > 0);
  const possible = contenders.filter((contender) => contenders.every((other) => earliest(contender) <= latest(other)));
  if (possible.length < 2) {
    const assumption =
      contenders.length > 1 ? 'fencing takes less time than the difference between the delays' : undefined;
    return [{ first: possible, assumption }];
  }
  const isRandom = possible.some(({ fencings }) => fencings.some(({ min, max }) => min < max));
  const assumption = isRandom ? 'the random fencing delays differ enough that one side wins' : undefined;
  const wins = possible.map((contender) => ({
    first: [contender],
    condition: `the side of ${contender.side.members.join(', ')} fences first`,
    assumption,
  }));
  return isRandom ? wins : [...wins, { first: possible, condition: 'the sides fence each other at the same time' }];
}
