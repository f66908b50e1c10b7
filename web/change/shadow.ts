/** A user's draft: an ordinary shadow copy, which the shell on this node can continue. */
import { existsSync } from 'node:fs';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { validateMerge } from '../../lib/editing/checks.js';
import { withStatus } from '../../lib/editing/impact.js';
import { Branch, createShadow, type Shadow, ShadowStore } from '../../lib/editing/shadow.js';
import { Conflicting, type Edits } from '../../lib/editing/workspace.js';
import { readCib } from '../access.js';
import type { DraftVersion } from './carry.js';
import { conflictLine, isRestricted, mergeDraft } from './conflicts.js';
import type { Choices, DraftConflict } from './request.js';
import { digestOf, type Requester } from './review.js';
import { parseRecord, recordOf, type Step, stepsFrom, stepsOf, withoutStep } from './steps.js';

/** @param user undefined for this process's own rights */
export const shadowNameOf = (user: string | undefined): string =>
  user === undefined ? 'web-ui' : `web-ui-${encodeURIComponent(user)}`;

/** The files of the drafts that this server is committing. */
const committing = new Set<string>();

function refuseWhileCommitting({ file }: ShadowStore): void {
  if (committing.has(file)) throw new CibError('EBUSY', 'The draft is being committed. Wait until that has ended.');
}

export const isCommitting = (user: string | undefined): boolean => committing.has(storeOf(user).file);

/** Until the commit has ended, the page can neither change nor discard the draft. */
export async function whileCommitting<T>(user: string | undefined, commit: () => Promise<T>): Promise<T> {
  const store = storeOf(user);
  refuseWhileCommitting(store);
  committing.add(store.file);
  try {
    return await commit();
  } finally {
    committing.delete(store.file);
  }
}

export class UserShadow {
  private constructor(
    private readonly client: CibClient,
    private readonly store: ShadowStore,
    private readonly branch: Branch | undefined,
  ) {}

  /** @throws CibError if the copy exists, but cannot be merged */
  static async open(client: CibClient, user: string | undefined): Promise<UserShadow> {
    const store = storeOf(user);
    const branch = existsSync(store.file) ? await Branch.require(await store.read(), client) : undefined;
    return new UserShadow(client, store, branch);
  }

  /** The edits as they were staged, if there are any. */
  get staged(): Edits | undefined {
    return this.branch?.hasEdits ? this.branch.edits : undefined;
  }

  /**
   * The staged edits on the CIB as the user may read it now, and the conflicts for which there is no choice. The copy
   * itself can hold more, if root has rebased it.
   */
  async merged(choices: Choices = {}): Promise<{ edits: Edits; conflicts: readonly DraftConflict[] }> {
    const base = await readCib(this.client);
    if (!this.branch?.hasEdits) return { edits: { base, cib: base }, conflicts: [] };
    const { merged, conflicts } = await mergeDraft(this.branch, base, choices);
    const cib = withStatus(merged.cib, base.child('status'));
    return { edits: { base, cib, renames: merged.renames, shadow: this.store.name }, conflicts };
  }

  /**
   * Like `merged`, for edits that are continued or committed.
   * @throws Conflicting
   */
  async rebased(): Promise<Edits> {
    const { edits, conflicts } = await this.merged();
    if (conflicts.length > 0) throw this.errorFor(conflicts);
    return edits;
  }

  errorFor(conflicts: readonly DraftConflict[]): Conflicting {
    const advice = `Choose a side in the draft's bar, or run as root on this node: crm cib rebase ${this.store.name}`;
    return new Conflicting('The draft conflicts with the cluster.', [...conflicts.map(conflictLine), advice]);
  }

  /**
   * Rebases the copy, if the choices leave no conflict.
   * @throws CibError if the result is invalid
   */
  async resolve(choices: Choices, now: Date): Promise<void> {
    const { edits, conflicts } = await this.merged(choices);
    if (!this.staged || conflicts.length > 0) return;
    await validateMerge(edits.base, edits.cib);
    await this.write(edits, await this.stepsOf(edits), now);
  }

  /** The user's changes that lead to these edits, which are the draft on any base. */
  async stepsOf(draft: Edits): Promise<readonly Step[]> {
    const { branch, store, client } = this;
    if (!branch?.hasEdits) return [];
    const record = parseRecord(store.readSteps(), branch.base.created);
    return stepsOf(client, record, draft, digestOf([branch.shadow.texts.copy, record?.digest]));
  }

  /**
   * Adds changes.
   * @param draft as `rebased` has given it
   * @param versions the draft after each change
   */
  async add(draft: Edits, versions: readonly DraftVersion[], now: Date): Promise<void> {
    const steps = [...(await this.stepsOf(draft)), ...(await stepsFrom(draft, versions))];
    await this.write({ ...draft, ...versions.at(-1) }, steps, now);
  }

  /**
   * Takes back one change with its side effects. Conflicts over others remain.
   * @throws CibError with the draft unchanged
   */
  async drop(id: string, requester: Requester): Promise<void> {
    const { branch } = this;
    if (!branch?.hasEdits) return;
    const { edits: merged, conflicts } = await this.merged();
    // Only the copy's own base keeps a conflict, but it may hold what ACLs hide.
    if (conflicts.length > 0 && (await isRestricted(branch))) throw this.errorFor(conflicts);
    const draft = conflicts.length > 0 ? branch.edits : merged;
    const { edits, steps } = await withoutStep(draft, await this.stepsOf(draft), id, requester);
    const cib = withStatus(edits.cib, merged.cib.child('status'));
    await this.write({ ...edits, cib }, steps, new Date(requester.now()));
  }

  /** @throws CibError `EAGAIN` if the copy has changed since it was opened */
  private async write(edits: Edits, steps: readonly Step[], now: Date): Promise<void> {
    const { base, cib, renames } = edits;
    refuseWhileCommitting(this.store);
    if (!this.branch) await createShadow(this.store, this.client, base, now);
    const { shadow, base: record } = this.branch ?? (await Branch.require(await this.store.read(), this.client));
    await this.store.write(
      serializePretty(cib),
      { ...record, cib: base, renames, wasEdited: true, committed: undefined, trial: undefined },
      shadow,
    );
    // The edits are staged even without their record.
    await this.store.writeSteps(JSON.stringify(recordOf(edits, record.created, steps))).catch(ignoreCibError);
  }

  /** After the commit. Edits that were added meanwhile stay staged. */
  async close(): Promise<void> {
    if (!this.branch) return;
    const isUnchanged = ({ texts }: Shadow): boolean => texts.copy === this.branch?.shadow.texts.copy;
    try {
      if (isUnchanged(await this.store.read())) await this.store.delete();
      else await this.branch.markCommitted();
    } catch (error) {
      // The commit stands, and committing the same edits again changes nothing.
      if (!(error instanceof CibError)) throw error;
    }
  }
}

const storeOf = (user: string | undefined): ShadowStore => new ShadowStore(shadowNameOf(user), process.env);

export async function discardShadow(user: string | undefined): Promise<void> {
  const store = storeOf(user);
  refuseWhileCommitting(store);
  await store.delete();
}
