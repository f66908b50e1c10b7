/** How every front end verifies, previews and commits a change. See docs/design/transaction.md. */

import type { Request, Version } from '../../cib/operations/request.js';
import { isChange } from '../../cib/operations/table.js';
import { CibError } from '../../cib/result/error.js';
import type { CibClient, Reply } from '../clients/cib/client.js';
import { withCall } from '../clients/cib/forced.js';
import type { PreviewClient } from '../clients/cib/preview.js';
import { type Verification, verify } from './checks/verify.js';
import { undoAdvice } from './files/reverts.js';
import type { Plan } from './plan/plan.js';
import { byRequest, type Change, changeBy, changeOfPreview } from './transaction/change.js';
import { routeFor } from './transaction/choose-route.js';
import { commit } from './transaction/execute.js';
import { NO_FINDINGS, verdictOn } from './transaction/findings.js';
import { changeOfRequest } from './transaction/request.js';
import { Review, type Reviewer } from './transaction/review.js';
import type { Safeguards, TransactionSettings } from './transaction/settings.js';
import type { Edits } from './workspace/merge.js';
import type { Workspace } from './workspace/workspace.js';

export { Diff, type SecretChange, secretChangeText } from './plan/diff.js';
export { admit, EMPTY_PLAN_ID, errorOf, type Objection, type Plan, PlanRefused } from './plan/plan.js';
export { checkPreconditions, type Preconditions, revisionText } from './plan/preconditions.js';
export { statusChanges } from './plan/status.js';
export { diffLines, planIdText } from './plan/text.js';
export { isRefused, verificationFailed } from './transaction/findings.js';
export { exposuresFor } from './transaction/forecast.js';
export type { RemovalPolicy } from './transaction/removal.js';
export { watchingTrials } from './trial/watch.js';
export type { Change, Reviewer, Safeguards, TransactionSettings };
export { byRequest, changeBy };

export interface Committed {
  /** The version after the write; undefined if there was nothing to write. */
  readonly version: Version | undefined;
  readonly changesStatus: boolean;
  readonly warnings: readonly string[];
}

/** A change of the live CIB, a shadow copy or a file. Only `commit` writes. */
export class Transaction<Staged extends Edits = Edits> {
  private readonly change: Change<Staged>;
  private readonly settings: TransactionSettings;

  /** @param source edits of any earlier version of the configuration are merged with the changes since */
  constructor(
    readonly client: CibClient,
    source: Staged | Change<Staged>,
    settings: TransactionSettings,
  ) {
    this.change = 'edits' in source ? source : { edits: source };
    this.settings = this.change.adapt?.(settings) ?? settings;
  }

  get edits(): Staged {
    return this.change.edits;
  }

  /** The problems that the edits add to their base. */
  verify(): Promise<Verification> {
    return verdictOn(this.client, this.edits, this.settings);
  }

  /** The problems of the whole edited configuration. */
  async verifyAll(this: Transaction<Workspace>): Promise<Verification> {
    const { checks, now } = this.settings;
    return checks === 'none' ? NO_FINDINGS : verify(this.edits, this.client, checks, now());
  }

  /** What `commit` would do now. It asks no question, and returns a refusal instead of throwing it. */
  async plan(): Promise<Plan> {
    return (await import('./transaction/plan.js')).planOf(this.client, this.change, this.settings);
  }

  /** @throws CibError with nothing changed: a refusal, `Conflicting`, `PlanRefused`, or what the reviewer throws */
  async commit(reviewer: Reviewer = {}): Promise<Committed> {
    const { client, change, settings } = this;
    const writer = settings.leases?.covering(client) ?? client;
    const review = new Review(writer, change, settings, reviewer);
    const fail = async (error: unknown): Promise<never> => {
      await change.failed?.();
      throw error;
    };
    const route = await routeFor(writer, change, settings, review).catch(fail);
    const version = await commit(route, review, settings.removal?.waiter).catch(fail);
    if (version) reviewer.written?.(version);
    const warnings = (await change.committed?.(version, settings)) ?? [];
    const reverts = version && client.backend === 'live' && change.edits.claims?.some((claim) => claim.reverts);
    const advice = reverts ? [undoAdvice(version)] : [];
    return { version, changesStatus: route.changesStatus, warnings: [...warnings, ...advice] };
  }
}

/** The plan of all that a dry run has committed to its copy. Its commands have verified their edits. */
export const planOfPreview = (copy: PreviewClient, settings: Omit<TransactionSettings, 'checks'>): Promise<Plan> =>
  new Transaction(copy.original, changeOfPreview(copy), { ...settings, checks: 'none' }).plan();

/** The plan of a command that has found nothing to write. */
export const emptyPlan = async (safeguards: Safeguards): Promise<Plan> =>
  (await import('./plan/safeguards.js')).emptyPlan(safeguards);

/** A client that commits each request as a transaction, for code that sends Pacemaker's own requests. */
export function committingClient(client: CibClient, commit: (request: Request) => Promise<Committed>): CibClient {
  const call = async (request: Request): Promise<Reply> => {
    if (!isChange(request.operation) || request.options?.dryRun) return client.call(request);
    const { version } = await commit(request);
    return version ? { version } : client.call({ operation: 'noop' });
  };
  return withCall(client, call, { verifies: true });
}

/**
 * Commits a request of a low-level tool. It is sent once and as it is, unless resources have to stop first.
 * @throws CibError of the reviewer or the CIB manager
 */
export async function commitRequest(
  client: CibClient,
  request: Request,
  settings: TransactionSettings,
  reviewer: Reviewer,
): Promise<Reply> {
  const change = await changeOfRequest(client, request, settings.now);
  if (!change) return client.call(request);
  let sent: Promise<Reply> | undefined;
  // Its failure goes to the caller, and does not make the transaction try again.
  const send = (): Promise<unknown> => (sent = client.call(request)).catch(() => undefined);
  try {
    const { version } = await new Transaction(
      client,
      { ...change, direct: { ...change.direct, send } },
      settings,
    ).commit(reviewer);
    return sent ?? { version: version ?? change.direct.version };
  } catch (error) {
    // ACLs may allow the request, but not the stop before it.
    if (error instanceof CibError && error.code === 'EACCES') return client.call(request);
    throw error;
  }
}

/** Writes a change by a client that leads each request through the gate. */
export function commitThroughGate(client: CibClient, change: Change, now: () => Date): Promise<Committed> {
  if (!client.verifies) throw new Error('the client does not verify its requests');
  return new Transaction(client, change, { now, checks: 'none' }).commit();
}
