import type { Discarded } from '../../../cib/merge/discarded.js';
import type { Merged } from '../../../cib/merge/merge.js';
import type { Version } from '../../../cib/operations/request.js';
import type { CibClient, Stops } from '../../clients/cib/client.js';
import { finding } from '../checks/finding.js';
import type { Verification } from '../checks/verify.js';
import { isSameVersion, prefetchStatus, type StatusReader } from '../impact/edits.js';
import { type Impact, impactText } from '../impact/impact.js';
import type { Diff } from '../plan/diff.js';
import { admit } from '../plan/plan.js';
import type { Forecast } from '../plan/safeguards.js';
import type { Edits } from '../workspace/merge.js';
import { removedIds } from '../workspace/removed-ids.js';
import { discardWarnings } from './conflicts.js';
import { isRefused, verdictOn, verificationFailed } from './findings.js';
import type { Forecaster } from './forecast.js';
import type { TransactionSettings } from './settings.js';

/** The edits as they apply to the current configuration. */
interface MergedEdits {
  readonly edits: Edits;
  readonly diff: Diff;
  /** Those that were lost in conflicts. */
  readonly discarded: readonly Discarded[];
  /** The concurrent changes that lost a conflict. */
  readonly overridden: readonly Discarded[];
}

/** Sees the parts of the plan as a commit computes them. Each callback may throw a CibError to cancel the commit. */
export interface Reviewer {
  /** Precedes the verification. */
  merged?: ((merged: MergedEdits) => Promise<void> | void) | undefined;
  /**
   * Called if there are findings.
   * @returns true to commit although they refuse the change, unless one is a harm
   */
  verified?(verdict: Verification): Promise<unknown> | unknown;
  /**
   * Gets each new impact that the safeguards have passed. Without it and them, the impact is not calculated.
   * @returns true if it has waited for an answer
   */
  planned?: ((impact: Impact, edits: Edits) => Promise<unknown> | unknown) | undefined;
  /** The review is over, and the first stop or the write comes next. */
  approved?(edits: Edits, impact: Impact | undefined): Promise<void> | void;
  written?(version: Version): void;
}

const stopsOf = ({ removal }: TransactionSettings): Stops | undefined =>
  removal ? (removal.leavesNoOrphan ? 'all' : removal.sparesRemaining ? 'sparing' : undefined) : 'none';

/** Verifies edits of the current configuration, and holds their plan to the safeguards. A repeat reports only what is new. */
export class Review {
  private readonly seen = new Set<string>();
  readonly isGuarded: boolean;
  readonly plans: boolean;
  private status: StatusReader | undefined;
  private admitted: Forecast | undefined;
  /** The commit has stopped resources, and so carried out a part of the admitted plan. */
  hasBegun = false;

  constructor(
    private readonly client: CibClient,
    private readonly forecaster: Forecaster,
    private readonly settings: TransactionSettings,
    private readonly reviewer: Reviewer,
    /** A plan goes on after a refusal, to show what the change would do. */
    private readonly isPlan: boolean,
  ) {
    this.isGuarded = settings.ifPlan !== undefined || settings.noInterrupt === true;
    this.plans = this.isGuarded || reviewer.planned !== undefined;
  }

  /** Prefetch the status for the impact calculation, while the caller merges. */
  prepare(): void {
    const { client, settings, reviewer } = this;
    if (reviewer.planned && !settings.impactOf && client.backend === 'live') this.status = prefetchStatus(client);
  }

  /**
   * For edits that turn out to change nothing.
   * @param sent if they are sent all the same
   */
  async admitUnchanged(sent?: Edits): Promise<void> {
    if (this.isGuarded && !this.hasBegun) admit((await import('../plan/safeguards.js')).emptyPlan(this.settings));
    if (sent) await this.reviewer.approved?.(sent, undefined);
  }

  /**
   * @param version that of the edits' base
   * @param merge its warnings precede the findings
   * @returns true if the CIB has changed during a question, so that the plan has to be made again
   */
  async run(merged: Edits, version: Version, merge?: Merged): Promise<boolean> {
    const { client, forecaster, settings, reviewer } = this;
    const edits = { ...merged, stops: stopsOf(settings) };
    if (client.noteStops && removedIds(edits).length > 0) client.noteStops(edits.stops);
    const { mine = [], theirs = [] } = merge?.discarded ?? {};
    await reviewer.merged?.({ edits, diff: forecaster.diff(edits), discarded: mine, overridden: theirs });
    const verdict = await this.verify(edits, merge ? discardWarnings(merge) : []);
    await settings.test?.(edits.cib, client);
    const impact = this.plans ? await forecaster.impact(edits, this.status) : undefined;
    if (this.isGuarded) await this.guard(edits, verdict, impact);
    // The end of a running action does not change the plan.
    const isNew = impact && this.isNew([impactText({ ...impact, awaited: undefined })]);
    if (isNew && (await reviewer.planned?.(impact, edits)) === true) {
      const now = await client.call({ operation: 'query', options: { noChildren: true } });
      if (!isSameVersion(version, now.version)) return true;
    }
    await reviewer.approved?.(edits, impact);
    return false;
  }

  private async verify(edits: Edits, discarded: readonly string[]): Promise<Verification> {
    const { client, settings, reviewer } = this;
    const found = await verdictOn(client, edits, settings);
    const findings = [...discarded.map((text) => finding('discarded-edit', text)), ...found.findings];
    const verdict = { ...found, findings };
    if (!this.isNew([...verdict.violations, ...findings].map(({ text }) => text))) return verdict;
    const isAnswered = (await reviewer.verified?.(verdict)) === true;
    if (!this.isPlan && isRefused(verdict, isAnswered || settings.acceptsErrors)) throw verificationFailed(verdict);
    return verdict;
  }

  /** @throws PlanRefused */
  private async guard(edits: Edits, verdict: Verification, impact: Impact | undefined): Promise<void> {
    const { forecaster, settings, admitted } = this;
    const { isRestOf, objectionTo } = await import('../plan/safeguards.js');
    const forecast = await forecaster.forecast(edits, impact);
    if (admitted && this.hasBegun && isRestOf(admitted, forecast)) return;
    const objection = objectionTo(forecast, settings);
    if (objection) {
      const { id } = forecast.identity.planId();
      admit({ diff: forecaster.diff(edits), verdict, warnings: [], impact, id, objection });
    }
    this.admitted = forecast;
  }

  private isNew(texts: readonly string[]): boolean {
    const before = this.seen.size;
    for (const text of texts) this.seen.add(text);
    return this.seen.size > before;
  }
}
