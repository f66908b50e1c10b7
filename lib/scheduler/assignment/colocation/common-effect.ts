import type { Candidates } from '../../../../cib/cluster/model/candidates.js';
import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { cloneOf, isClone } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../../cib/number/score.js';
import type { ScoreTable } from '../score-table.js';

/**
 * The total score that a colocated resource and its transitive dependents add to each node.
 * All instances of a clone have the same colocations,
 * so this is calculated once for the clone.
 */
export class CommonEffect {
  isCommon = true;
  readonly nodes: readonly Node[];
  /** Indexed like `nodes`: the sum of the finite additions, and its running minimum and maximum. */
  private readonly sums: number[];
  private readonly lowest: number[];
  private readonly highest: number[];
  /** -1 if -INFINITY was added, otherwise 1 if INFINITY was added, otherwise 0. */
  private readonly infinite: number[];

  constructor(private readonly candidates: Candidates) {
    const zeros = candidates.nodes.map(() => 0);
    this.nodes = candidates.nodes;
    this.sums = zeros;
    this.lowest = [...zeros];
    this.highest = [...zeros];
    this.infinite = [...zeros];
  }

  /** Marks the effect as differing between instances. */
  differ(): void {
    this.isCommon = false;
  }

  /** A clone instance's scores can change as other instances are assigned, so its effect cannot be shared. */
  noteSource(source: Resource): void {
    if (isInsideClone(source)) this.differ();
  }

  add(additions: readonly number[]): void {
    const { sums, lowest, highest, infinite } = this;
    for (let i = 0; i < sums.length; i++) {
      const addition = additions[i] as number;
      if (addition <= -INFINITY_SCORE) infinite[i] = -1;
      else if (addition >= INFINITY_SCORE) infinite[i] ||= 1;
      else if (addition !== 0) {
        const sum = (sums[i] as number) + addition;
        sums[i] = sum;
        if (sum < (lowest[i] as number)) lowest[i] = sum;
        if (sum > (highest[i] as number)) highest[i] = sum;
      }
    }
  }

  /**
   * Applies the effect to a table's scores. Returns undefined if the additions must be applied one by one,
   * because an intermediate sum would saturate, or a step that leaves no node would be rolled back.
   */
  addedTo({ nodes, up, scores }: ScoreTable): number[] | undefined {
    const { sums, lowest, highest, infinite } = this;
    const results: number[] = [];
    let isAnyLeft = false;
    for (let i = 0; i < scores.length; i++) {
      const score = scores[i] as number;
      const index = nodes === this.nodes ? i : this.candidates.placeOf(nodes[i] as Node);
      if (index === undefined) return undefined;
      const limit = infinite[index] as number;
      if (score <= -INFINITY_SCORE || limit < 0) {
        results.push(-INFINITY_SCORE);
        continue;
      }
      const least = score + (lowest[index] as number);
      if (least <= -INFINITY_SCORE) return undefined;
      if (least >= 0 && up[i]) isAnyLeft = true;
      const isUnlimited = limit > 0 || score + (highest[index] as number) >= INFINITY_SCORE;
      results.push(isUnlimited ? INFINITY_SCORE : score + (sums[index] as number));
    }
    return isAnyLeft ? results : undefined;
  }
}

interface CacheEntry {
  /** The value of `cluster.placements` when this was cached. */
  readonly at: number;
  readonly effects: Map<Colocation, CommonEffect>;
}

const cache = new WeakMap<Resource, CacheEntry>();

/**
 * The cached effect of a clone's colocation on an instance or one of its members.
 * @param record calculates the effect on a cache miss
 */
export function commonEffect(
  instance: Resource,
  colocation: Colocation,
  record: (effect: CommonEffect) => void,
): CommonEffect | undefined {
  const clone = cloneOf(instance);
  if (!clone || clone === instance) return undefined;
  if (colocation.primary !== clone && colocation.dependent !== clone) return undefined;
  // During this update, colocations that lead back to the clone are skipped, so the effect differs.
  if (clone.updatingCandidates) return undefined;
  const { placements } = clone.cluster;
  let entry = cache.get(clone);
  if (entry?.at !== placements) {
    entry = { at: placements, effects: new Map() };
    cache.set(clone, entry);
  }
  let effect = entry.effects.get(colocation);
  if (effect?.nodes !== instance.candidates.nodes) {
    effect = new CommonEffect(instance.candidates);
    record(effect);
    entry.effects.set(colocation, effect);
  }
  return effect.isCommon ? effect : undefined;
}

/** Invalidates cached effects when the assignment of a resource outside a clone begins or ends. */
export function notePlacement(resource: Resource): void {
  if (!isInsideClone(resource)) resource.cluster.placements++;
}

const isInsideClone = (resource: Resource): boolean => !isClone(resource) && cloneOf(resource) !== undefined;
