import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Conflict, Party } from '../../../cib/merge/conflict.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { changedObjects } from '../changes.js';
import { changesSince, revisionIn, revisionOf } from '../journal/past.js';
import { mergeConfigurations } from '../workspace/merge.js';
import { conflictText, describeConflicts, MergeConflict } from '../workspace/merge-conflict.js';
import { Workspace } from '../workspace/workspace.js';
import type { Base } from './base.js';
import type { Shadow, ShadowStore } from './store.js';

/** How a front end deals with conflicts. */
export interface ConflictPolicy {
  readonly prefer?: Party | undefined;
  /** Ask the user about one conflict; undefined aborts. */
  readonly choose?: ((description: string) => Promise<Party | undefined>) | undefined;
  /** Names of attributes whose values are hidden. */
  readonly secret?: RegExp | undefined;
  /** The last line of the error: how to resolve the conflicts. */
  readonly advice: string;
}

const sourceOf = ({ backend }: CibClient): Base['source'] => (backend === 'live' ? 'cluster' : 'file');

/** Create or reset a shadow copy from a CIB that was read through `client`. */
export function createShadow(store: ShadowStore, client: CibClient, cib: Element, now: Date): Promise<void> {
  const base = { cib, created: now.toISOString(), source: sourceOf(client), wasEdited: false };
  return store.write(serializePretty(cib), base);
}

/** A shadow copy that has a base, and the cluster that it is merged with. */
export class Branch {
  /** The copy's configuration and schema. Other attributes of its root, such as a simulated quorum, are not edits. */
  readonly mine: Element;
  readonly hasEdits: boolean;
  /** The user's choices, by conflict including its values: a choice does not cover a later change. */
  private readonly choices = new Map<string, Party>();

  private constructor(
    readonly shadow: Shadow,
    readonly base: Base,
    readonly client: CibClient,
  ) {
    const configuration = shadow.cib.child('configuration');
    if (!configuration) throw new CibError('EINVAL', 'no configuration section', { file: shadow.store.file });
    const schema = shadow.cib.get('validate-with');
    this.mine = base.cib.cloneShallow();
    if (schema !== undefined) this.mine.set('validate-with', schema);
    this.mine.children.push(configuration, new Element('status'));
    this.hasEdits = !isSameConfiguration(base.cib, this.mine);
  }

  /** @returns undefined if the copy has no base @throws CibError if its base is damaged */
  static async open(shadow: Shadow, client: CibClient): Promise<Branch | undefined> {
    const { base, damage, store } = shadow;
    if (damage) {
      const message = `the base of shadow copy '${store.name}' is damaged; reset the copy, or commit it with 'replace'`;
      throw new CibError('cib_corrupt', message, {}, [damage.located]);
    }
    // For a cluster, a copy of a file is an import: its edits are not all that the user means to commit.
    if (!base || (base.source === 'file' && client.backend === 'live')) return undefined;
    const { trial } = base;
    const isReverted = trial && (await wasRolledBack(client, base.cib, trial));
    return new Branch(shadow, isReverted ? { ...base, cib: trial.previous, trial: undefined } : base, client);
  }

  /** @throws CibError if the copy has no usable base */
  static async require(shadow: Shadow, client: CibClient): Promise<Branch> {
    const branch = await Branch.open(shadow, client);
    if (branch) return branch;
    const reason = 'it was created empty, imported, or made by an older release';
    throw new CibError('EINVAL', `shadow copy '${shadow.store.name}' has no base to merge from: ${reason}`);
  }

  /** It never had edits of its own, so committing it means restoring it. */
  get isSnapshot(): boolean {
    return !this.hasEdits && !this.base.wasEdited;
  }

  /** Descriptions of the conflicts with the cluster's CIB. */
  async conflicts(current: Element, secret?: RegExp): Promise<string[]> {
    const result = await this.tryMerge(current);
    return result instanceof Element ? [] : describeConflicts(this.client, this.base.cib, result, secret);
  }

  /** The cluster's configuration with the copy's edits. @throws CibError `old_data` if conflicts stay unresolved */
  async merge(current: Element, { prefer, choose, secret, advice }: ConflictPolicy): Promise<Element> {
    for (;;) {
      const result = await this.tryMerge(current, prefer);
      if (result instanceof Element) return result;
      const lines = await describeConflicts(this.client, this.base.cib, result, secret);
      // One at a time, because a choice can settle or reveal other conflicts.
      const winner = await choose?.(lines[0] as string);
      if (!winner) {
        const message = `shadow copy '${this.shadow.store.name}' conflicts with the cluster; nothing was changed`;
        throw new CibError('old_data', message, {}, choose ? [] : [...lines, advice]);
      }
      this.choices.set(conflictText(result[0] as Conflict), winner);
    }
  }

  private async tryMerge(current: Element, prefer?: Party): Promise<Element | readonly Conflict[]> {
    try {
      const resolution = prefer ?? ((conflict: Conflict) => this.choices.get(conflictText(conflict)));
      return (await mergeConfigurations(this.base.cib, this.mine, current, resolution)).cib;
    } catch (error) {
      if (error instanceof MergeConflict) return error.conflicts;
      throw error;
    }
  }

  /**
   * Make the committed edits part of the base, so that the next commit does not repeat them.
   * @param trialRevision the revision of a commit that needs confirmation
   * @returns a warning if that cannot be recorded; the commit itself stands
   */
  async markCommitted(trialRevision?: string): Promise<string[]> {
    if (!this.hasEdits) return [];
    const { shadow, base, mine } = this;
    const trial = trialRevision === undefined ? undefined : { revision: trialRevision, previous: base.cib };
    try {
      await shadow.store.writeBase({ ...base, cib: mine, wasEdited: true, trial }, shadow);
      return [];
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return [`committed, but could not update the base (${error.located}); rebase the copy before editing it again`];
    }
  }
}

async function wasRolledBack(
  client: CibClient,
  committed: Element,
  { revision, previous }: NonNullable<Base['trial']>,
): Promise<boolean> {
  const journal = await changesSince(client, revisionIn(previous));
  if (journal.some(({ to }) => revisionOf(to) === revision)) {
    return journal.some((entry) => entry.client === 'rollback' && entry.command?.split(' ').includes(revision));
  }
  // Without the journal: it was rolled back if reverting it would change nothing.
  const current = (await Workspace.open(client)).base;
  const { revertChange } = await import('../../../cib/merge/revert.js');
  return changedObjects(current, revertChange(previous, committed, current).cib).length === 0;
}
