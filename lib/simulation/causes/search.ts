/**
 * A cause is a difference between two scheduler inputs whose removal changes the decision. This finds the causes of
 * the later input's decisions by running the scheduler without some of the differences.
 */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { configurationDifferences } from './configuration.js';
import { type Difference, type Input, without } from './difference.js';
import { statusDifferences } from './status.js';
import { scheduleObservingTime } from './timed-run.js';

/**
 * An AND of ORs: every inner list is necessary for the decision. Any one difference in an inner list is sufficient, so
 * the decision changes only if that whole list is undone.
 */
export type Causes = readonly (readonly Difference[])[];

/** The limit on jointly necessary conditions for one decision. */
const MAX_CONDITIONS = 4;
const MAX_SINGLE_REPLAYS = 20;

class ReplayLimitError extends Error {}

export function differencesBetween(before: Input, after: Input): Difference[] {
  const undo: Difference['undo'] = (copy) => {
    copy.now = before.now;
  };
  return [
    ...configurationDifferences(before.cib, after.cib),
    ...statusDifferences(before.cib, after.cib),
    ...(before.now === after.now ? [] : [{ kind: 'time', undo } as const]),
  ];
}

/** All decisions of one input share their replays. */
export class CauseSearch {
  private readonly indexes: ReadonlyMap<Difference, number>;
  private readonly replays = new Map<string, ReadonlySet<string>>();
  /** The replays that did not read the time, by the other differences that they undid. */
  private readonly timeless = new Map<string, ReadonlySet<string>>();

  /**
   * @param decisionsOf names the decisions of a scheduler run
   * @param maxReplays limits the scheduler runs of all searches together
   */
  constructor(
    private readonly input: Input,
    private readonly differences: readonly Difference[],
    private readonly decisionsOf: (cluster: Cluster) => ReadonlySet<string>,
    private readonly maxReplays: number,
  ) {
    this.indexes = new Map(differences.map((difference, index) => [difference, index]));
  }

  /** Caches the decisions that result from undoing all differences, which saves a replay. */
  cacheBaseline(decisions: ReadonlySet<string>): void {
    this.replays.set(this.keyOf(this.differences), decisions);
  }

  /**
   * Results of the cluster's own actions count only if there is no other cause: a start is a precondition of every
   * later stop, but does not explain it.
   * @returns an empty list if the decision is the same without the differences, or the replay limit is reached
   */
  causesOf(decision: string): Causes {
    const isChanged = (undone: readonly Difference[]): boolean => !this.replay(undone).has(decision);
    const external = this.differences.filter(({ kind }) => kind !== 'progress');
    const progress = this.differences.filter(({ kind }) => kind === 'progress');
    const found: Difference[][] = [];
    try {
      let rest = external;
      while (found.length < MAX_CONDITIONS && rest.length > 0 && isChanged(rest)) {
        const condition = minimalSubset(rest, isChanged);
        found.push(condition);
        rest = rest.filter((difference) => !condition.includes(difference));
      }
      // Undoing all differences may produce the same action for another reason, so try each one separately.
      for (const difference of found.length === 0 ? external.slice(0, MAX_SINGLE_REPLAYS) : []) {
        if (isChanged([difference])) found.push([difference]);
      }
      const all = [...progress, ...external];
      if (found.length === 0 && progress.length > 0 && isChanged(all)) found.push(minimalSubset(all, isChanged));
    } catch (error) {
      if (!(error instanceof ReplayLimitError)) throw error;
    }
    return found;
  }

  private keyOf(undone: readonly Difference[]): string {
    return undone
      .map((difference) => this.indexes.get(difference))
      .sort()
      .join();
  }

  private replay(undone: readonly Difference[]): ReadonlySet<string> {
    const key = this.keyOf(undone);
    let decisions = this.replays.get(key);
    if (!decisions) {
      if (this.replays.size >= this.maxReplays) throw new ReplayLimitError();
      decisions = this.decide(undone);
      this.replays.set(key, decisions);
    }
    return decisions;
  }

  private decide(undone: readonly Difference[]): ReadonlySet<string> {
    const key = this.keyOf(undone.filter(({ kind }) => kind !== 'time'));
    const known = this.timeless.get(key);
    if (known) return known;
    const { cluster, hasReadTime } = scheduleObservingTime(without(this.input, undone));
    const decisions = this.decisionsOf(cluster);
    if (!hasReadTime) this.timeless.set(key, decisions);
    return decisions;
  }
}

/**
 * Bisects to a minimal subset that passes a test (Junker's QuickXplain).
 * @param items together with `kept`, they pass the test
 */
function minimalSubset<Item>(
  items: readonly Item[],
  passes: (subset: readonly Item[]) => boolean,
  kept: readonly Item[] = [],
): Item[] {
  if (items.length <= 1) return [...items];
  const first = items.slice(0, items.length >> 1);
  const second = items.slice(items.length >> 1);
  if (passes([...kept, ...first])) return minimalSubset(first, passes, kept);
  if (passes([...kept, ...second])) return minimalSubset(second, passes, kept);
  const ofSecond = minimalSubset(second, passes, [...kept, ...first]);
  return [...minimalSubset(first, passes, [...kept, ...ofSecond]), ...ofSecond];
}
