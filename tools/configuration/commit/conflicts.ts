import type { Conflict, Party } from '../../../cib/merge/conflict.js';
import type { Purpose } from '../../../cib/merge/decisions.js';
import type { Merged } from '../../../cib/merge/merge.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { mergeConfigurations } from '../workspace/merge.js';
import { Conflicting, conflictText, describeConflicts, MergeConflict } from '../workspace/merge-conflict.js';

/** A change of the configuration: the differences of `cib` from `base`. */
export interface Edits {
  readonly base: Element;
  readonly cib: Element;
  /** Identifies the state of `cib` for caches, if that element is changed in place. */
  readonly revision?: object;
  readonly purpose?: Purpose;
}

/** How a front end deals with conflicts. */
export interface ConflictPolicy {
  readonly prefer?: Party | undefined;
  /** Ask the user about one conflict; undefined aborts. */
  readonly choose?: ((description: string) => Promise<Party | undefined>) | undefined;
  /** Names of attributes whose values are hidden. */
  readonly secret?: RegExp | undefined;
  /** The first line of the error. */
  readonly problem?: string | undefined;
  /** Its last line: how to resolve the conflicts. */
  readonly advice?: string | undefined;
}

/** Merges edits with the current configuration, as often as that changes, and asks about each conflict once. */
export class Reconciler {
  /** The user's choices, by conflict including its values: a choice does not cover a later change. */
  private readonly choices = new Map<string, Party>();

  constructor(
    private readonly client: CibClient,
    private readonly edits: Edits,
    private readonly policy: ConflictPolicy,
  ) {}

  /** A line for each unresolved conflict. */
  async conflicts(current: Element): Promise<string[]> {
    const result = await this.tryMerge(current);
    return result instanceof MergeConflict ? this.describe(result) : [];
  }

  /** @throws Conflicting, with a line for each unresolved conflict */
  async merge(current: Element): Promise<Merged> {
    const { choose, problem, advice } = this.policy;
    for (;;) {
      const result = await this.tryMerge(current);
      if (!(result instanceof MergeConflict)) return result;
      const lines = await this.describe(result);
      // One at a time, because a choice can settle or reveal other conflicts.
      const winner = await choose?.(lines[0] as string);
      if (!winner) {
        const details = choose ? [] : lines.concat(advice ?? []);
        throw new Conflicting(problem ?? result.message, details);
      }
      this.choices.set(conflictText(result.conflicts[0] as Conflict), winner);
    }
  }

  private describe({ conflicts }: MergeConflict): Promise<string[]> {
    return describeConflicts(this.client, this.edits.base, conflicts, this.policy.secret);
  }

  private async tryMerge(current: Element): Promise<Merged | MergeConflict> {
    const resolution = this.policy.prefer ?? ((conflict: Conflict) => this.choices.get(conflictText(conflict)));
    try {
      return await mergeConfigurations(this.edits.base, this.edits.cib, current, resolution, this.edits.purpose);
    } catch (error) {
      if (error instanceof MergeConflict) return error;
      throw error;
    }
  }
}

/** What the resolution of conflicts discards, a warning each. */
export const discardWarnings = ({ discarded }: Merged): string[] => [
  ...discarded.mine.map((change) => `discarding your change: ${change}`),
  ...discarded.theirs.map((change) => `discarding a change in the cluster: ${change}`),
];
