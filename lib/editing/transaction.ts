/** How every front end verifies, previews and commits a change. See docs/design/transaction.md. */
import type { Request, Version } from '../../cib/operations/request.js';
import type { CibClient, Reply } from '../clients/cib/client.js';
import { withCall } from '../clients/cib/forced.js';
import type { PreviewClient } from '../clients/cib/preview.js';
import { type Verdict, verify } from './checks/verify.js';
import { predictEdits } from './impact/edits.js';
import type { Branch } from './shadow/branch.js';
import type { Shadow } from './shadow/store.js';
import { type Change, changeByRequest, changeOfPreview, mayChangeConfiguration } from './transaction/change.js';
import { Execution } from './transaction/execute.js';
import { type Describe, type Plan, planOf } from './transaction/plan.js';
import { NO_FINDINGS, type Reviewer, verdictOn } from './transaction/review.js';
import type { TransactionSettings } from './transaction/settings.js';
import type { Edits } from './workspace/merge.js';
import { Workspace } from './workspace/workspace.js';

export { errorOf, type Plan } from './transaction/plan.js';
export type { RemovalPolicy } from './transaction/removal.js';
export { watchingTrials } from './trial/watch.js';
export type { Reviewer, TransactionSettings };

export interface Committed {
  /** The version after the write; undefined if there was nothing to write. */
  readonly version: Version | undefined;
  readonly warnings: readonly string[];
}

/** A change of the live CIB, a shadow copy or a file. Only `commit` writes. */
export class Transaction<Staged extends Edits = Edits> {
  private readonly settings: TransactionSettings;

  private constructor(
    readonly client: CibClient,
    private readonly change: Change<Staged>,
    settings: TransactionSettings,
  ) {
    this.settings = { ...settings, ...change.settings };
  }

  /** A transaction without edits yet. Make them in `edits`. */
  static async open(client: CibClient, settings: TransactionSettings): Promise<Transaction<Workspace>> {
    return Transaction.of(client, await Workspace.open(client), settings);
  }

  /** Edits of any earlier version of the configuration, which are merged with the changes since. */
  static of<Staged extends Edits>(
    client: CibClient,
    edits: Staged,
    settings: TransactionSettings,
  ): Transaction<Staged> {
    return new Transaction(client, { edits }, settings);
  }

  /** Merges the edits of a shadow copy into its cluster. */
  static async merging(branch: Branch, settings: TransactionSettings): Promise<Transaction> {
    const { mergeOf } = await import('./shadow/transfer.js');
    return new Transaction(branch.client, mergeOf(branch, settings), settings);
  }

  /** Replaces the configuration with that of a shadow copy. @param isWhole replace the status too */
  static async replacing(
    client: CibClient,
    shadow: Shadow,
    settings: TransactionSettings,
    isWhole = false,
  ): Promise<Transaction> {
    const { replacementBy } = await import('./shadow/transfer.js');
    return new Transaction(client, await replacementBy(shadow, client, settings, isWhole), settings);
  }

  /** The plan of all that a dry run has committed to its copy, for the CIB that the copy was made from. */
  static planPreview<Diff>(
    copy: PreviewClient,
    settings: Pick<TransactionSettings, 'now' | 'findExposures' | 'impactOf'>,
    describe: Describe<Diff>,
  ): Promise<Plan<Diff>> {
    const change = changeOfPreview(copy);
    const { edits } = change;
    const impactOf = async () =>
      (await settings.impactOf?.(edits)) ?? predictEdits(edits, copy, settings.now().getTime(), settings.findExposures);
    return new Transaction(copy.original, change, { ...settings, checks: 'none', impactOf }).plan(() =>
      describe(edits),
    );
  }

  /** A client that commits each change of the configuration as a transaction, for a command that runs a tool. */
  static perRequest(client: CibClient, settings: TransactionSettings, reviewer: Reviewer): CibClient {
    const call = async (request: Request): Promise<Reply> => {
      const change = mayChangeConfiguration(request) && (await changeByRequest(client, request, settings.now()));
      if (!change) return client.call(request);
      const { version } = await new Transaction(client, change, settings).commit(reviewer);
      return version ? { version } : client.call({ operation: 'noop' });
    };
    return withCall(client, call, { verifies: true });
  }

  get edits(): Staged {
    return this.change.edits;
  }

  /** The problems that the edits add to their base. */
  verify(): Promise<Verdict> {
    return verdictOn(this.client, this.edits, this.settings);
  }

  /** The problems of the whole edited configuration. */
  async verifyAll(this: Transaction<Workspace>): Promise<Verdict> {
    const { checks, now } = this.settings;
    return checks === 'none' ? NO_FINDINGS : verify(this.edits, this.client, checks, now());
  }

  /** What `commit` would do now. It asks no question, and returns a refusal instead of throwing it. */
  plan<Diff>(describe: Describe<Diff>): Promise<Plan<Diff>> {
    return planOf(this.client, this.change, { ...this.settings, chooser: undefined }, describe);
  }

  /** @throws CibError with nothing changed: a refusal, `Conflicting`, or what the reviewer throws */
  async commit(reviewer: Reviewer = {}): Promise<Committed> {
    const { client, change, settings } = this;
    const version = await new Execution(client, settings, reviewer, false).run(change).catch(async (error: unknown) => {
      await change.failed?.();
      throw error;
    });
    if (version) reviewer.written?.(version);
    return { version, warnings: (await change.committed?.(version)) ?? [] };
  }
}
