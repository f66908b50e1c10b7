import { addTo } from '../../../cib/order/lists.js';
import { type ObjectChange, renamesAmong } from '../objects/changes.js';
import type { CheckFinding } from './finding.js';

/** The problems that existed before a change, by code and subject. Renamed objects are recorded under their new ids. */
export class KnownProblems {
  /** Old and new ids. A word may be a reference, which follows a rename, or equal an id only by chance. */
  private readonly renamedIds: ReadonlySet<string | undefined>;
  /** An additional occurrence is a new problem. */
  private readonly counts = new Map<string, number>();
  private readonly groups = new Map<string, ReadonlySet<string>[]>();

  constructor(changes: readonly ObjectChange[], findings: readonly CheckFinding[]) {
    const newIds = renamesAmong(changes);
    const renamed = (id: string): string => newIds.get(id) ?? id;
    this.renamedIds = new Set([...newIds].flat());
    for (const found of findings) {
      const { object, resources } = found;
      const key = this.keyOf(found, object && renamed(object));
      if (resources) addTo(this.groups, key, new Set(resources.map(renamed)));
      else this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
    }
  }

  /** @returns whether the finding existed before the change. Each recorded one matches only once. */
  match(found: CheckFinding): boolean {
    const { object, resources } = found;
    const key = this.keyOf(found, object);
    if (resources) return this.groups.get(key)?.some((group) => resources.every((id) => group.has(id))) ?? false;
    const count = this.counts.get(key) ?? 0;
    this.counts.set(key, count - 1);
    return count > 0;
  }

  private keyOf({ code, level, word, after, detail, resources }: CheckFinding, object: string | undefined): string {
    return JSON.stringify([code, level, resources ? '' : object, this.renamedIds.has(word) || word, after, detail]);
  }
}
