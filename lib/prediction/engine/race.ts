/** Which side of a split can be the first to fence the others. */
import type { PlayedTransition } from './play.js';

interface Attack {
  readonly side: { readonly members: readonly string[] };
  readonly fencings: PlayedTransition['fencings'];
}

export interface RaceResult {
  /** Several if they hit each other at the same time. */
  readonly first: readonly Attack[];
  /** Set if another result is possible. */
  readonly condition?: string;
  readonly assumption?: string | undefined;
}

/** A side has won only when its last target is hit, but can be a threat as soon as its first one is. */
const earliest = ({ fencings }: Attack): number => Math.min(...fencings.map(({ min }) => min));
const latest = ({ fencings }: Attack): number => Math.max(...fencings.map(({ max }) => max));

export function firstToFence(all: readonly Attack[]): RaceResult[] {
  const attacks = all.filter(({ fencings }) => fencings.length > 0);
  const possible = attacks.filter((attack) => attacks.every((other) => earliest(attack) <= latest(other)));
  if (possible.length < 2) {
    const assumption =
      attacks.length > 1 ? 'fencing takes less time than the difference between the delays' : undefined;
    return [{ first: possible, assumption }];
  }
  const isRandom = possible.some(({ fencings }) => fencings.some(({ min, max }) => min < max));
  const assumption = isRandom ? 'the random fencing delays differ enough that one side wins' : undefined;
  const wins = possible.map((attack) => ({
    first: [attack],
    condition: `the side of ${attack.side.members.join(', ')} fences first`,
    assumption,
  }));
  return isRandom ? wins : [...wins, { first: possible, condition: 'the sides fence each other at the same time' }];
}
