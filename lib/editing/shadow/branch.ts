import { createHash } from 'node:crypto';
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { chainRenames } from '../../../cib/merge/recorded.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import { rolledBackBy } from '../../clients/cib/trial.js';
import { clusterNode } from '../../os/cluster-node.js';
import { type Claim, claimOf, claimsIn } from '../files/claims.js';
import { COMMAND } from '../files/origins.js';
import { type Reload, reloadOf } from '../files/reload.js';
import { changesSince, readJournal, revisionIn, revisionOf } from '../journal/past.js';
import { changedObjects } from '../objects/changes.js';
import { type ConflictPolicy, Reconciler } from '../transaction/conflicts.js';
import type { Edits } from '../workspace/merge.js';
import { Workspace } from '../workspace/workspace.js';
import type { Base, UnconfirmedBase } from './base.js';
import type { Shadow, ShadowStore } from './store.js';

const sourceOf = ({ backend }: CibClient): Base['source'] => (backend === 'live' ? 'cluster' : 'file');

/** Create or reset a shadow copy from a CIB that was read through `client`. */
export function createShadow(store: ShadowStore, client: CibClient, cib: Element, now: Date): Promise<void> {
  const author = clusterNode.userName();
  const caller = store.env.SUDO_USER?.replace(/\p{C}/gu, '');
  const sudoUser = caller === author ? undefined : caller;
  const base = { cib, author, sudoUser, created: now.toISOString(), source: sourceOf(client), wasEdited: false };
  return store.write(serializePretty(cib), base);
}

/** A shadow copy that has a base, and the cluster that it is merged with. */
export class Branch {
  /** The copy's configuration and schema. Other attributes of its root, such as a simulated quorum, are not edits. */
  readonly mine: Element;
  readonly hasEdits: boolean;

  private constructor(
    readonly shadow: Shadow,
    readonly base: Base,
    readonly client: CibClient,
    private readonly reload?: Reload,
  ) {
    const configuration = shadow.cib.child('configuration');
    if (!configuration) throw new CibError('EINVAL', 'no configuration section', { file: shadow.store.file });
    const schema = shadow.cib.get('validate-with');
    this.mine = base.cib.cloneShallow();
    if (schema !== undefined) this.mine.set('validate-with', schema);
    this.mine.children.push(configuration, new Element('status'));
    this.hasEdits = !isSameConfiguration(base.cib, this.mine);
  }

  /**
   * @returns undefined if the copy has no base
   * @throws CibError if its base is damaged
   */
  static async open(shadow: Shadow, client: CibClient): Promise<Branch | undefined> {
    const { base, damage, store } = shadow;
    if (damage) {
      const message = `the base of shadow copy '${store.name}' is damaged; reset the copy, or commit it with 'replace'`;
      throw new CibError('cib_corrupt', message, {}, [damage.located]);
    }
    // Committing a copy of a file to a cluster is an import: the user wants all of it, not only the edits.
    if (!base || (base.source === 'file' && liveSource(client))) return undefined;
    const standing = await withoutRolledBack(base, client);
    const range = { configuration: true, since: revisionIn(base.cib) };
    const journal = base.committed && (await readJournal(client, range).catch(ignoreCibError));
    if (!journal) return new Branch(shadow, standing, client);
    const id = idOf(shadow);
    const reload = await reloadOf(journal, standing.cib, { hasBase: ({ copy }) => copy === id, isHere: () => true });
    return new Branch(shadow, { ...standing, cib: reload.base }, client, reload);
  }

  /** @throws CibError if the copy has no usable base */
  static async require(shadow: Shadow, client: CibClient): Promise<Branch> {
    const branch = await Branch.open(shadow, client);
    if (branch) return branch;
    const reason = 'it was created empty, imported, or made by an older release';
    throw new CibError('EINVAL', `shadow copy '${shadow.store.name}' has no base to merge from: ${reason}`);
  }

  /** No edit was ever made or attempted, so committing it means restoring it. */
  get isBackup(): boolean {
    const { shadow, base } = this;
    return !this.hasEdits && !base.wasEdited && !shadow.isMarked && shadow.cib.get('epoch') === base.cib.get('epoch');
  }

  get edits(): Edits {
    const { base, mine, shadow, reload } = this;
    return {
      base: base.cib,
      cib: mine,
      renames: base.renames,
      shadow: shadow.store.name,
      ruling: reload?.ruling(mine),
    };
  }

  /** For its commit. Each edit keeps its writer, and is marked as this copy's. */
  get claims(): Claim[] {
    const { base, mine, shadow, reload } = this;
    const copy = idOf(shadow);
    const claims = [claimOf(COMMAND, base.cib, mine), ...(base.claims ?? [])];
    return claims.map((claim) => ({ ...(reload?.renamed(claim) ?? claim), origin: { ...claim.origin, copy } }));
  }

  /** A policy whose error names this copy. */
  naming<Policy extends ConflictPolicy>(policy: Policy): Policy {
    const problem = `shadow copy '${this.shadow.store.name}' conflicts with the cluster; nothing was changed`;
    return { ...policy, problem };
  }

  reconciler(policy: ConflictPolicy): Reconciler {
    return new Reconciler(this.client, this.edits, this.naming(policy));
  }

  /**
   * Make the committed edits part of the base, so that the next commit does not repeat them.
   * @param revision that of the commit, if it has written
   * @param isTrial the commit needs confirmation
   * @returns a warning if that cannot be recorded; the commit itself stands
   */
  async markCommitted(revision?: string, isTrial = false): Promise<string[]> {
    if (!this.hasEdits || this.client.backend === 'preview') return [];
    const { shadow, base, mine } = this;
    const earlier = { previous: base.cib, committed: base.committed, renames: base.renames };
    const trial = isTrial && revision !== undefined ? { revision, ...earlier } : undefined;
    const committed = revision ?? base.committed;
    try {
      const record = { renames: [], claims: claimsIn(base.claims ?? [], mine), trial };
      await shadow.store.writeBase({ ...base, cib: mine, wasEdited: true, committed, ...record }, shadow);
      return [];
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return [`committed, but could not update the base (${error.located}); rebase the copy before editing it again`];
    }
  }
}

/** An exported copy that is imported elsewhere is another copy. */
const idOf = ({ store, base }: Shadow): string =>
  createHash('sha256').update(`${base?.created} ${store.place}`).digest('hex').slice(0, 16);

/** This also works if the journal has no origins, or lacks the commit. */
async function withoutRolledBack(base: Base, client: CibClient): Promise<Base> {
  const { trial } = base;
  if (!trial || !(await wasRolledBack(client, base.cib, trial))) return base;
  const renames = chainRenames([trial.renames ?? [], base.renames ?? []]);
  return { ...base, cib: trial.previous, committed: trial.committed, renames, trial: undefined };
}

export async function wasRolledBack(
  client: CibClient,
  committed: Element,
  { revision, previous }: UnconfirmedBase,
): Promise<boolean> {
  const journal = await changesSince(client, revisionIn(previous));
  if (journal.some(({ to }) => revisionOf(to) === revision)) {
    return journal.some((entry) => rolledBackBy(entry) === revision);
  }
  // The journal lacks the commit. Assume that it was rolled back if reverting it would change nothing.
  const current = (await Workspace.open(client)).base;
  const { revertChange } = await import('../../../cib/merge/revert.js');
  return changedObjects(current, revertChange(previous, committed, current).cib).length === 0;
}
