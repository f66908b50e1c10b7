/**
 * The confidence of an uncertain match, which may really be a deletion plus an unrelated creation. `likely`: most
 * evidence supports the match. `possible`: the match cannot be ruled out.
 */
import { groupBy } from '../order/lists.js';

export type Doubt = 'likely' | 'possible';

export interface Match<T> {
  readonly earlier: T;
  readonly doubt?: Doubt | undefined;
}

/** @param isUnique each version has exactly one unmatched item with this key */
export type DoubtOf<T> = (isUnique: boolean, earlier: T) => Doubt | undefined;

type Key<T> = (item: T) => string | undefined;

/** Pairs the items of two versions in steps, from the strongest evidence to the weakest. */
export class Pairing<T> {
  /** Keyed by the later item. */
  readonly matches = new Map<T, Match<T>>();
  private readonly matched = new Set<T>();
  private excluded: ReadonlySet<T> = new Set();

  constructor(
    private readonly earlier: readonly T[],
    private readonly later: readonly T[],
  ) {}

  get removed(): T[] {
    return this.earlier.filter((item) => !this.matched.has(item) && !this.excluded.has(item));
  }

  get added(): T[] {
    return this.later.filter((item) => !this.matches.has(item) && !this.excluded.has(item));
  }

  /** No further pair is possible. */
  get isDone(): boolean {
    return this.matches.size === Math.min(this.earlier.length, this.later.length);
  }

  pair(earlier: T, later: T, doubt?: Doubt): void {
    this.matches.set(later, { earlier, doubt });
    this.matched.add(earlier);
  }

  /** Later steps leave these items unpaired. */
  exclude(items: ReadonlySet<T>): void {
    this.excluded = items;
  }

  /** Make `later` unpaired again, and leave its partner unpaired too. */
  unpair(later: T): void {
    const match = this.matches.get(later);
    if (match) this.matched.delete(match.earlier);
    this.matches.delete(later);
  }

  /** Pair the items that both lists begin and end with, without computing keys. Must be the first step. */
  atBothEnds(isSame: (earlier: T, later: T) => boolean): void {
    const { earlier, later } = this;
    const tryPair = (a: T, b: T): boolean => {
      if (isSame(a, b)) this.pair(a, b);
      return this.matches.has(b);
    };
    for (let at = 0; !this.isDone && tryPair(earlier[at] as T, later[at] as T); ) at++;
    for (let at = -1; !this.isDone && tryPair(earlier.at(at) as T, later.at(at) as T); ) at--;
  }

  /**
   * Pair the remaining items that have equal keys, in their order. An item without a key stays unpaired.
   */
  by(earlierKey: Key<T>, laterKey: Key<T>, doubt?: DoubtOf<T>): void {
    if (this.isDone) return;
    const candidates = groupBy(this.removed, earlierKey);
    if (candidates.size === 0) return;
    for (const [key, items] of groupBy(this.added, laterKey)) {
      const partners = candidates.get(key) ?? [];
      const isUnique = items.length === 1 && partners.length === 1;
      for (const [at, item] of items.slice(0, partners.length).entries()) {
        const partner = partners[at] as T;
        this.pair(partner, item, doubt?.(isUnique, partner));
      }
    }
  }
}
