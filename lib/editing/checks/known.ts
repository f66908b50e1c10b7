import { type ObjectChange, renamesAmong } from '../objects/changes.js';
import type { CheckFinding } from './finding.js';

/** The problems that existed before a change. Renamed objects are recorded under their new ids. */
export class KnownProblems {
  private readonly newIds: ReadonlyMap<string, string>;
  /** Occurrences per message. Some messages name no object, so an additional occurrence is a new problem. */
  private readonly counts = new Map<string, number>();
  private readonly groups: ReadonlySet<string>[] = [];

  constructor(changes: readonly ObjectChange[], findings: readonly CheckFinding[]) {
    this.newIds = renamesAmong(changes);

    const renamed = (id: string): string => this.newIds.get(id) ?? id;
    for (const { text, resources } of findings) {
      const key = text.replaceAll(/[\p{L}\p{N}_.-]+/gu, renamed);
      if (resources) this.groups.push(new Set(resources.map(renamed)));
      else this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
    }
  }

  /** @returns whether the finding existed before the change. Each recorded message matches only once. */
  match({ text, resources }: CheckFinding): boolean {
    if (resources) return this.groups.some((group) => resources.every((id) => group.has(id)));
    const count = this.counts.get(text) ?? 0;
    this.counts.set(text, count - 1);
    return count > 0;
  }
}
