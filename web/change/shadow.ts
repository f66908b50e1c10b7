/** A user's draft: an ordinary shadow copy, which the shell on this node can continue. */
import { existsSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import { type CibClient, liveSource } from '../../lib/clients/cib/client.js';
import { isSubjectToAcls } from '../../lib/clients/cib/guard.js';
import { withStatus } from '../../lib/editing/impact.js';
import { Branch, createShadow, type Shadow, ShadowStore } from '../../lib/editing/shadow.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { readCib } from '../access.js';

/** @param user undefined for this process's own rights */
export const shadowNameOf = (user: string | undefined): string =>
  user === undefined ? 'web-ui' : `web-ui-${encodeURIComponent(user)}`;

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
   * The staged edits on the CIB as the user may read it now. The copy itself can hold more, if root has rebased it.
   * @throws Conflicting
   */
  async rebased(): Promise<Edits> {
    const base = await readCib(this.client);
    if (!this.branch?.hasEdits) return { base, cib: base };
    const advice = `Discard the draft, or run on this node: crm cib rebase ${this.store.name}`;
    const { cib, renames } = await this.branch
      .reconciler({ advice })
      .merge(base)
      .catch(async (error: unknown) => {
        const live = liveSource(this.client);
        if (!(error instanceof CibError && live && (await isSubjectToAcls(live)))) throw error;
        // A conflict quotes the copy.
        const remedy = `Discard it, or ask root on this node to run: crm cib commit ${this.store.name}`;
        throw new CibError(error.code, 'The draft conflicts with the configuration that you may read.', {}, [remedy]);
      });
    return { base, cib: withStatus(cib, base.child('status')), renames, shadow: this.store.name };
  }

  /**
   * Replaces the staged edits.
   * @throws CibError `EAGAIN` if the copy has changed since it was opened
   */
  async write({ base, cib, renames }: Edits, now: Date): Promise<void> {
    if (!this.branch) await createShadow(this.store, this.client, base, now);
    const { shadow, base: record } = this.branch ?? (await Branch.require(await this.store.read(), this.client));
    await this.store.write(
      serializePretty(cib),
      { ...record, cib: base, renames, wasEdited: true, committed: undefined, trial: undefined },
      shadow,
    );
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

export const discardShadow = (user: string | undefined): Promise<void> => storeOf(user).delete();
