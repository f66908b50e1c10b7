import type { Conflict, Party } from '../../../cib/merge/conflict.js';
import type { Purpose } from '../../../cib/merge/decisions.js';
import type { Discarded } from '../../../cib/merge/discarded.js';
import type { Merged } from '../../../cib/merge/merge.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { enclosingObject, objectName } from '../objects.js';
import { mergeConfigurations, type Resolution } from '../workspace/merge.js';
import {
  type AttributedConflict,
  attributeConflicts,
  CONFLICT_MESSAGE,
  Conflicting,
  conflictText,
  MergeConflict,
  withAuthor,
} from '../workspace/merge-conflict.js';

/** A change of the configuration: the differences of `cib` from `base`. */
export interface Edits {
  readonly base: Element;
  readonly cib: Element;
  /** Identifies the state of `cib` for caches, if that element is changed in place. */
  readonly revision?: object;
  readonly purpose?: Purpose;
}

export interface Question extends AttributedConflict {
  /** The other side's changes that are lost if a side is kept, a line each. */
  readonly discards: Readonly<Record<Party, readonly string[]>>;
}

/** Somebody who resolves conflicts one by one. */
export interface Chooser {
  /** @returns undefined to abort */
  choose(question: Question): Promise<Party | 'edit' | undefined>;
  /** Let the user write the objects of these conflicts anew. @returns the CIB with them, or undefined to abort */
  edit(merged: Element, conflicts: readonly Conflict[]): Promise<Element | undefined>;
}

/** How a front end deals with conflicts. */
export interface ConflictPolicy {
  readonly prefer?: Party | undefined;
  readonly chooser?: Chooser | undefined;
  /** The lines of the error for one conflict; by default, one line. */
  readonly describe?: ((conflict: AttributedConflict) => Promise<readonly string[]>) | undefined;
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
  /** Names of the objects that the user resolves in an editor. */
  private readonly edited = new Set<string>();

  constructor(
    private readonly client: CibClient,
    private readonly edits: Edits,
    private readonly policy: ConflictPolicy,
  ) {}

  /** The lines that describe the unresolved conflicts. */
  async conflicts(current: Element): Promise<string[]> {
    const result = await this.tryMerge(current);
    return result instanceof MergeConflict ? this.describe(result) : [];
  }

  /** @throws Conflicting, with a description of each unresolved conflict */
  async merge(current: Element): Promise<Merged> {
    const { chooser, problem, advice } = this.policy;
    for (;;) {
      const result = await this.tryMerge(current);
      if (!(result instanceof MergeConflict)) return chooser ? this.withEdits(result, chooser) : result;
      if (!chooser)
        throw new Conflicting(problem ?? result.message, (await this.describe(result)).concat(advice ?? []));
      // One at a time, because a choice can settle or reveal other conflicts.
      const conflict = result.conflicts[0] as Conflict;
      const answer = await chooser.choose(await this.questionOn(conflict, current));
      if (!answer) throw this.aborted();
      if (answer === 'edit') this.edited.add(ownerName(conflict));
      else this.choices.set(conflictText(conflict), answer);
    }
  }

  private aborted(): Conflicting {
    return new Conflicting(this.policy.problem ?? CONFLICT_MESSAGE);
  }

  /** An object that the user will edit starts from my version, if I have one. */
  private choiceOn(conflict: Conflict): Party | undefined {
    if (this.edited.has(ownerName(conflict))) return conflict.owners.mine ? 'mine' : 'theirs';
    return this.choices.get(conflictText(conflict));
  }

  private async questionOn(conflict: Conflict, current: Element): Promise<Question> {
    const lostWith = async (winner: Party): Promise<Record<Party, string[]>> => {
      const isAsked = (each: Conflict): boolean => conflictText(each) === conflictText(conflict);
      const merged = await this.mergeWith(current, (each) =>
        isAsked(each) ? winner : (this.choiceOn(each) ?? 'mine'),
      );
      const { mine, theirs } = merged.discarded;
      return { mine: mine.map(({ text }) => text), theirs: theirs.map(({ text }) => text) };
    };
    const [mine, theirs] = [await lostWith('mine'), await lostWith('theirs')];
    const discards = {
      mine: mine.theirs.filter((line) => !theirs.theirs.includes(line)),
      theirs: theirs.mine.filter((line) => !mine.mine.includes(line)),
    };
    const [attributed] = await attributeConflicts(this.client, this.edits.base, [conflict]);
    return { ...(attributed as AttributedConflict), discards };
  }

  private async withEdits(merged: Merged, chooser: Chooser): Promise<Merged> {
    const conflicts = merged.conflicts.filter((conflict) => this.edited.has(ownerName(conflict)));
    if (conflicts.length === 0) return merged;
    const cib = await chooser.edit(merged.cib, conflicts);
    if (!cib) throw this.aborted();
    const isElsewhere = ({ object }: Discarded): boolean => object === undefined || !this.edited.has(object);
    const { mine, theirs } = merged.discarded;
    return { ...merged, cib, discarded: { mine: mine.filter(isElsewhere), theirs: theirs.filter(isElsewhere) } };
  }

  private async describe({ conflicts }: MergeConflict): Promise<string[]> {
    const { describe, secret } = this.policy;
    const attributed = await attributeConflicts(this.client, this.edits.base, conflicts);
    const oneLine = ({ conflict, author }: AttributedConflict) => withAuthor(conflictText(conflict, secret), author);
    return describe ? (await Promise.all(attributed.map(describe))).flat() : attributed.map(oneLine);
  }

  private mergeWith(current: Element, resolution: Resolution): Promise<Merged> {
    const { base, cib, purpose } = this.edits;
    return mergeConfigurations(base, cib, current, resolution, purpose);
  }

  private async tryMerge(current: Element): Promise<Merged | MergeConflict> {
    try {
      return await this.mergeWith(current, this.policy.prefer ?? ((conflict) => this.choiceOn(conflict)));
    } catch (error) {
      if (error instanceof MergeConflict) return error;
      throw error;
    }
  }
}

function ownerName({ element, path }: Conflict): string {
  const object = enclosingObject(element);
  return object ? objectName(object) : path;
}

/** What the resolution of conflicts discards, a warning each. */
export const discardWarnings = ({ discarded }: Merged): string[] => [
  ...discarded.mine.map(({ text }) => `discarding your change: ${text}`),
  ...discarded.theirs.map(({ text }) => `discarding a change in the cluster: ${text}`),
];
